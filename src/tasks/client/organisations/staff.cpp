// SPDX-License-Identifier: Apache-2.0
#include "client/organisations/staff.hpp"

#include <algorithm>
#include <utility>

#include "api/access/join_code.hpp"
#include "base/loose_json.hpp"
#include "base/nearest.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/wallets/members.hpp"
#include "client/wallets/wallet_files.hpp"
#include "contract/contract.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "registers/access/role_guards.hpp"

namespace client {

using base::Json;

namespace {

std::string sign_consent(jose::Signer& signer, const std::string& name,
                         const base::NetworkId& network, const std::string& subject,
                         base::Time time) {
    auto payload =
        *base::parse_json(make_wallet_payload(signer.key(), name, &network, nullptr, time));
    payload.set("sub", subject);
    return jose::sign_token(signer, jose::Typ::wallet, base::write_json(payload));
}

}  // namespace

void check_organisation_id(const std::string& id) {
    if (!contract::is_name(id))
        throw UsageError{base::quote_json(id) +
                         " cannot be the id of an organisation. Use at most 64 lowercase letters, "
                         "digits and underscores, and begin with a letter."};
}

bool has_version_2(const Node& node) {
    const auto network = node.get("/v1/network");
    return network.find("protocol_version") && number_of(network, "protocol_version") >= 2;
}

void require_version_2(const Node& node, const std::string& what) {
    if (!has_version_2(node))
        throw RefusedError{what + " needs protocol version 2. The admins switch to it with "
                                  "`jotchain network params --protocol-version 2`. It applies 64 "
                                  "blocks after their approval."};
}

Json request_organisation(const Node& node, const std::string& id) {
    check_organisation_id(id);
    if (auto found = node.find("/v1/organisations/" + id)) return std::move(*found);
    const auto all = node.find("/v1/state/roles/organisations");
    const auto meant =
        base::closest_match(id, all ? texts_of(*all, "ids") : std::vector<std::string>{});
    throw UsageError{"There is no organisation " + id + '.' +
                     (meant.empty() ? " `jotchain organisation list` shows all."
                                    : " Did you mean " + meant + '?')};
}

Json request_own_wallet(const Node& node, const jose::Signer& signer) {
    return node.get("/v1/wallets/" + base::text(signer.key().id()));
}

std::string organisation_of(const Json& answer) {
    return answer.find("organisation") ? text_of(answer, "organisation") : "";
}

bool is_admin(const Json& wallet) {
    return std::ranges::contains(texts_of(wallet, "roles"), "admin");
}

bool is_manager_of(const std::string& organisation, const Json& wallet) {
    return organisation_of(wallet) == organisation && flag_of(wallet, "manager");
}

void require_manager(const Node& node, const jose::Signer& signer,
                     const std::string& organisation) {
    if (!is_manager_of(organisation, request_own_wallet(node, signer)))
        throw RefusedError{"Only a manager of " + organisation +
                           " can do this, and admins cannot. `jotchain organisation show " +
                           organisation + "` lists its managers."};
}

bool is_own_staff(const Node& node, const jose::Signer& signer, const std::string& wallet) {
    const auto organisation = organisation_of(node.get("/v1/wallets/" + wallet));
    if (!organisation.empty()) require_manager(node, signer, organisation);
    return !organisation.empty();
}

std::string describe_post(const std::string& organisation, ledger::Post post) {
    switch (post) {
        case ledger::Post::staff: return "staff of " + organisation;
        case ledger::Post::first_manager: return "the first manager of " + organisation;
        case ledger::Post::manager:
            return "a manager of " + organisation + " whom the admins appoint";
    }
    std::unreachable();
}

std::string write_request_command(const std::string& organisation, ledger::Post post) {
    return "jotchain wallet token --send --organisation " + organisation +
           (post == ledger::Post::staff ? "" : std::string{" --as "} + api::name_of(post));
}

std::string sign_staff_token(jose::Signer& signer, const std::string& name,
                             const base::NetworkId& network, const std::string& organisation,
                             ledger::Post post, base::Time time) {
    check_organisation_id(organisation);
    return sign_consent(signer, name, network, ledger::staff_subject(organisation, post), time);
}

std::string sign_resume_token(jose::Signer& signer, const std::string& name,
                              const base::NetworkId& network, const std::string& organisation,
                              std::int64_t left_at) {
    check_organisation_id(organisation);
    return sign_consent(signer, name, network, ledger::resume_subject(organisation, left_at),
                        now());
}

Json request_appointment(const Node& node, const std::string& organisation, std::int64_t number) {
    const auto all = list_of(request_organisation(node, organisation), "appointments");
    if (number < 1 || number > std::ssize(all))
        throw UsageError{"There is no such appointment. `jotchain organisation show " +
                         organisation + "` lists them."};
    return all.at(static_cast<std::size_t>(number - 1));
}

Json::Array create_organisation_actions(const Node& node, const std::string& id,
                                        const std::string& name,
                                        const std::vector<std::string>& roles,
                                        const std::string& token) {
    check_name(name);
    if (std::ranges::any_of(roles, ledger::is_network_role))
        throw UsageError{"An organisation cannot give admin, miner or witness. Leave them out, and "
                         "then give them to a wallet with `jotchain roles`."};
    const auto existing = node.get("/v1/organisations");
    for (const Json& other : list_of(existing, "organisations"))
        if (text_of(other, "name") == name && text_of(other, "id") != id)
            throw UsageError{"The organisation " + text_of(other, "id") +
                             " has this name already. Choose another one. It cannot be changed."};
    Json::Array actions(1, Json::object({{"action", "organisation.create"},
                                         {"id", id},
                                         {"name", name},
                                         {"roles", ledger::strings_to_json(roles)},
                                         {"token", token}}));
    auto unguarded = base::loose::list_texts(node.get("/v1/network"), "unguarded_roles");
    std::erase_if(unguarded, [&](const auto& role) { return std::ranges::contains(roles, role); });
    if (!unguarded.empty()) actions.push_back(registers::make_role_guard(id, unguarded));
    return actions;
}

}  // namespace client
