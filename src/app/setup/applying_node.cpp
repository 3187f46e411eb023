// SPDX-License-Identifier: Apache-2.0
#include "setup/applying_node.hpp"

#include <cstddef>
#include <string_view>
#include <utility>

#include "api/access/join_requests.hpp"
#include "base/loose_json.hpp"
#include "base/torrent.hpp"
#include "client/client.hpp"
#include "client/clock.hpp"
#include "client/errors.hpp"
#include "client/node.hpp"
#include "client/node_reply.hpp"
#include "client/organisations/staff.hpp"
#include "client/sign_in.hpp"
#include "client/wallets/wallet_files.hpp"
#include "http/http_client.hpp"
#include "setup/setup_request.hpp"
#include "store/file_names.hpp"

namespace setup {

using namespace client;
using base::Json;

namespace {

constexpr std::size_t kJoiningBytesMax = 1 << 20;
constexpr int kPollTimeoutSeconds = 10;

bool is_unknown_wallet(const RefusedError& error) {
    return std::string_view{error.what()}.contains(base::rule(base::Fault::unknown_wallet).name);
}

http::HttpReply poll_inviter(const std::string& url) {
    return http::http_request("GET", url, {}, kPollTimeoutSeconds);
}

http::HttpReply get_as_member(const Invitation& invitation, const std::string& path,
                              const std::string& access_token) {
    return Node{invitation.url}.send_with_retries("GET", path, {{}, {}, access_token});
}

}  // namespace

ApplyingNode::ApplyingNode(Invitation invitation, jose::Signer& signer, std::string name,
                           const store::DataDir& dir)
    : invitation_{std::move(invitation)}, signer_{signer}, name_{std::move(name)}, dir_{dir} {
    http::follow_proxy_variables();
    const auto saved = base::parse_json(dir.read_file(kJoiningFile, kJoiningBytesMax).value_or(""))
                           .value_or(Json{});
    if (base::loose::text_or_empty(saved, "network") != invitation_.network.hex()) return;
    if (is_further_server()) {
        const auto server = api::read_applicant(base::loose::text_or_empty(saved, "token"));
        if (server && server->key == signer.key().id() &&
            server->organisation == invitation_.organisation)
            code_ = server->code;
    } else if (const auto request =
                   api::read_organisation_request(base::loose::member_or_null(saved, "request"));
               request && request->node.key == signer.key().id()) {
        request_ = request;
        code_ = request->manager.code;
    }
}

Json ApplyingNode::describe() const {
    const char* state = is_declined_ ? "declined" : "waiting";
    if (is_admitted_) state = "admitted";
    return Json::object({{"code", code_},
                         {"key_bits_max", welcome_.key_bits},
                         {"name", welcome_.name},
                         {"network", invitation_.network.hex()},
                         {"node", base::text(signer_.key().id())},
                         {"organisation", invitation_.organisation},
                         {"problem", problem_},
                         {"state", code_.empty() ? "new" : state},
                         {"url", invitation_.url}});
}

std::string ApplyingNode::describe_wait() const {
    if (code_.empty()) return {};
    if (is_admitted_) return "The network has admitted this node.";
    const auto problem = problem_.empty() ? "" : " " + problem_;
    const auto decider = is_further_server() ? "a manager of " + invitation_.organisation
                                             : "an admin of " + invitation_.url;
    if (is_declined_)
        return "The request to join was declined, or has expired. Talk to " + decider +
               ". To ask again, use the page of `jotchain setup --join`." + problem;
    return "The request to join has the code " + code_ + ". Tell it to " + decider +
           ". The node starts by itself after the admission." + problem;
}

void ApplyingNode::send(const std::string& body) {
    if (!code_.empty() && !is_declined_)
        throw UsageError{"A request to join is waiting. It must be answered first."};
    const auto json = base::parse_json(body).value_or(Json{});
    const auto name = base::loose::text_or_empty(json, "name");
    check_name(name);
    if (is_further_server())
        send_as_server(name);
    else
        send_as_organisation(name, base::loose::text_or_empty(json, "token"));
    is_declined_ = false;
}

void ApplyingNode::send_as_organisation(const std::string& name, const std::string& manager_token) {
    const auto request = api::read_organisation_request(
        api::to_json({name, manager_token,
                      sign_wallet_token(signer_, name_.empty() ? name_node_of(name) : name_,
                                        &invitation_.network)}));
    if (!request) throw UsageError{"The member token must be the wallet token of a first manager."};
    // A closed network does not tell outsiders.  Its admin then declines the request.
    const auto& id = request->manager.organisation;
    if (poll_inviter(invitation_.url + "/v1/organisations/" + id).status == 200)
        throw UsageError{"An organisation has the id " + id + " already. Choose another one."};
    save_request("request", api::to_json(*request));
    Node{invitation_.url}.post(api::kOrganisationRequestsPath,
                               base::write_json(api::to_json(*request)));
    request_ = request;
    code_ = request->manager.code;
}

void ApplyingNode::send_as_server(const std::string& name) {
    const auto token = sign_staff_token(signer_, name, invitation_.network,
                                        invitation_.organisation, ledger::Post::staff);
    save_request("token", token);
    Node{invitation_.url}.post("/v1/join-requests", token, "application/jwt");
    code_ = api::read_applicant(token).value().code;
}

void ApplyingNode::save_request(const char* member, Json request) const {
    const auto saved =
        Json::object({{"network", invitation_.network.hex()}, {member, std::move(request)}});
    dir_.write_file(kJoiningFile, base::write_json(saved), 0600);
}

std::optional<wire::Magnet> ApplyingNode::check() {
    try {
        auto magnet = ask_inviter();
        problem_.clear();
        return magnet;
    } catch (const RefusedError& error) {
        problem_ = error.what();
    } catch (const http::ConnectionError& error) {
        problem_ = error.what();
    }
    return std::nullopt;
}

std::optional<wire::Magnet> ApplyingNode::ask_inviter() {
    if (welcome_.name.empty()) welcome_ = request_welcome(invitation_);
    if (code_.empty()) return std::nullopt;
    const auto path = api::kOrganisationRequestsPath + ('/' + code_);
    if (!flag_of(read_reply(poll_inviter(invitation_.url + path)), "waiting")) return enter();
    is_declined_ = false;
    return std::nullopt;
}

// A request ends when it is granted or declined.  Only a login tells an outsider which it was.
std::optional<wire::Magnet> ApplyingNode::enter() {
    std::string token;
    try {
        token = text_of(log_in(signer_, Node{invitation_.url}, {"sessions"}), "access_token");
    } catch (const RefusedError& error) {
        is_declined_ = is_unknown_wallet(error);
        if (!is_declined_) throw;
        return std::nullopt;
    }
    is_declined_ = false;
    auto magnet = check_magnet(
        text_of(read_reply(get_as_member(invitation_, "/v1/network", token)), "magnet"));
    if (request_) leave_request_for_manager(token);
    is_admitted_ = true;
    return magnet;
}

void ApplyingNode::leave_request_for_manager(const std::string& access_token) const {
    const auto& request = request_.value();
    // The admins could have created an organisation with this id for a manager of their own.
    const auto& id = request.manager.organisation;
    const auto manager =
        get_as_member(invitation_, "/v1/wallets/" + base::text(request.manager.key), access_token);
    if (is_absent(manager) || !is_manager_of(id, read_reply(manager))) return;
    const auto token =
        sign_staff_token(signer_, request.node.name, invitation_.network, id, ledger::Post::staff);
    dir_.write_file(api::kJoinRequestsFile, api::JoinRequests::write_list(token, now()), 0600);
}

/// Only the id in the invitation is trusted.  It is the hash of the first line of the genesis file.
wire::Magnet ApplyingNode::check_magnet(const std::string& text) const {
    const auto magnet = wire::parse_magnet(text);
    const auto genesis = poll_inviter(invitation_.url + "/v1/files/" + store::kGenesisFile).body;
    if (!magnet ||
        base::sha256(genesis.substr(0, genesis.find('\n'))) != invitation_.network.hash ||
        base::torrent_v2(store::kGenesisFile, genesis).id != magnet->id)
        throw RefusedError{invitation_.url + " does not serve the first block of this network."};
    if (wire::works_only_locally(*magnet) && !invitation_.url.contains("://127."))
        throw RefusedError{"The node at " + invitation_.url + " accepts no peers from other " +
                           "machines. Its operator must start it with --listen 0.0.0.0, or with an "
                           "--api-origin that begins with https://."};
    return *magnet;
}

}  // namespace setup
