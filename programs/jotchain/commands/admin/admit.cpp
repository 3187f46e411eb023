// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <set>

#include "api/access/join_code.hpp"
#include "base/loose_json.hpp"
#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/node.hpp"
#include "client/organisations/join_tokens.hpp"
#include "client/organisations/staff.hpp"
#include "client/organisations/staff_admission.hpp"
#include "client/sign_in.hpp"
#include "client/wallets/members.hpp"
#include "client/wallets/wallet_files.hpp"
#include "ledger/organisations/organisation.hpp"
#include "ledger/tx.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/list_options.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"
#include "text/saved_text.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct AdmitOptions {
    cli::CommonOptions common;
    std::string request;  // a code or a file
    std::vector<std::string> declined;
    std::vector<std::string> roles;
    std::string name;  // of a new organisation
    bool new_role = false;
    bool manager = false;
};

std::string describe_request(const JoinToken& request) {
    const auto& applicant = request.applicant;
    auto text = base::quote_json(applicant.name);
    if (!applicant.organisation.empty())
        text += " as " + describe_post(applicant.organisation, applicant.post);
    if (applicant.is_held) text += ", with a key that a node holds";
    if (const auto& whole = request.organisation)
        text += " (" + base::quote_json(whole->name) + "), with the node " +
                base::quote_json(whole->node.name);
    return text;
}

void print_join_requests(const cli::CommonOptions& common) {
    const auto answer = common.node().get("/v1/join-requests");
    if (common.json) return print_json(answer);
    const auto& requests = list_of(answer, "join_requests");
    if (requests.empty())
        return print(
            "No requests to join are pending on this node. The owner of a wallet sends one with "
            "`jotchain wallet token --send`.");
    for (const auto& request : requests)
        if (const auto listed = read_listed_request(request))
            print(listed->applicant.code + "  " + describe_request(*listed) +
                  (request.find("registered")
                       ? "  is registered as " +
                             base::quote_json(text_of(member_of(request, "registered"), "name"))
                       : ""));
    print("Anyone can send a request under any name. Ask the person for the code, and then run "
          "`jotchain admit CODE --role ROLE`.");
}

void send_declined_codes(const AdmitOptions& options) {
    base::Json::Array codes;
    for (const auto& given : options.declined) {
        const auto code = api::parse_join_code(text::unwrap_token(given));
        if (!code) throw UsageError{given + " is not a code. `jotchain admit` lists the codes."};
        codes.emplace_back(*code);
    }
    const auto answer =
        sign_in(options.common.node(), "sessions")
            .post("/v1/join-requests/decline", base::Json::object({{"codes", codes}}));
    if (options.common.json) return print_json(answer);
    const auto count = number_of(answer, "declined");
    print("Declined " + std::to_string(count) + (count == 1 ? " request." : " requests."));
}

void admit_staff(const AdmitOptions& options, const JoinToken& request, const Json& organisation) {
    const auto& node = options.common.node();
    const auto roles =
        options.roles.empty() ? std::nullopt : std::optional{split_lists(options.roles)};
    auto actions = plan_staff_admission(node, request, organisation, roles, options.manager);
    const auto signer = open_wallet(options.common);
    require_manager(node, *signer, request.applicant.organisation);
    submit_actions(options.common, *signer, std::move(actions));
}

void admit_without_organisation(const AdmitOptions& options, const std::string& token) {
    const auto signer = open_wallet(options.common);
    const auto own = options.common.node().find("/v1/wallets/" + base::text(signer->key().id()));
    if (options.manager || (own && own->find("organisation") && !is_admin(*own)))
        throw RefusedError{
            "This request names no organisation, so only an admin can grant it. Staff ask "
            "with the link from `jotchain organisation invite`."};
    const auto roles = split_lists(options.roles);
    submit_actions(options.common, *signer,
                   {ledger::register_wallet_action(token, {roles.begin(), roles.end()})});
}

/// Returns true if two nodes would go on mining and voting without the founder's.
bool has_spare_nodes(const Node& node) {
    const auto status = node.get("/v1/status");
    const auto gaps =
        base::loose::list_texts(base::loose::member_or_null(status, "survival"), "gaps");
    return std::ranges::none_of(
        gaps, [](const std::string& gap) { return gap == "mining" || gap == "finality"; });
}

/// The roles miner and witness go to the node.  Its manager adds it to the staff afterwards.
void admit_with_node(const AdmitOptions& options, const api::OrganisationRequest& request) {
    const auto& node = options.common.node();
    const auto& id = request.manager.organisation;
    if (!options.name.empty() && options.name != request.name)
        throw UsageError{"This request has the name of its organisation. Leave out --name."};
    if (node.find("/v1/organisations/" + id))
        throw RefusedError{"An organisation has the id " + id + " already. Run `jotchain admit " +
                           "--decline " + request.manager.code + "`, and ask for another id."};
    std::set<std::string> of_node;
    std::vector<std::string> granted;
    for (const auto& role : split_lists(options.roles))
        if (role == "miner" || role == "witness")
            of_node.insert(role);
        else
            granted.push_back(role);
    auto actions =
        create_organisation_actions(node, id, request.name, granted, request.manager_token);
    actions.insert(actions.begin() + 1,
                   ledger::register_wallet_action(request.node_token, of_node));
    if (!of_node.empty() && !has_spare_nodes(node))
        print_error("warning: Until three nodes mine and vote, the network can stop whenever this "
                    "new node is offline. `jotchain status` says when these roles are safe.");
    submit_actions(options.common, std::move(actions));
}

void admit(const AdmitOptions& options) {
    if (!options.declined.empty()) return send_declined_codes(options);
    if (options.request.empty() && !options.roles.empty())
        throw UsageError{"Pass the code of a request to join, or a file with a wallet token."};
    if (options.request.empty()) return print_join_requests(options.common);
    const auto from_file = read_join_token_file(options.request);
    const auto& node = options.common.node();
    const auto request = from_file ? *from_file : find_join_token(node, options.request);
    const auto& id = request.applicant.organisation;
    if (request.is_from_node && !options.common.json)
        print("The request is from " + describe_request(request) + '.');
    if (!id.empty()) require_version_2(node, "An organisation");
    if (!options.new_role) check_roles(node, split_lists(options.roles));
    if (request.organisation) return admit_with_node(options, *request.organisation);
    const auto post = request.applicant.post;
    if (!id.empty() && post != ledger::Post::first_manager && !node.find("/v1/organisations/" + id))
        throw UsageError{
            "There is no organisation " + id +
            ". A server must ask again with the whole link of `jotchain organisation invite ID "
            "--server`. To found it, a person asks again with --as first_manager."};
    if (post != ledger::Post::first_manager && !options.name.empty())
        throw UsageError{
            "--name is only for a request that creates an organisation. Leave it out."};
    if (id.empty()) return admit_without_organisation(options, request.token);
    if (post == ledger::Post::staff)
        return admit_staff(options, request, request_organisation(node, id));
    if (post == ledger::Post::manager)
        throw UsageError{
            "This request asks the admins for a manager of " + id +
            ". If its managers have lost their keys, run `jotchain organisation appoint " + id +
            ' ' + options.request + "`."};
    if (options.name.empty())
        throw UsageError{"This request creates the organisation " + id +
                         ". Pass its full name with --name."};
    submit_actions(options.common,
                   create_organisation_actions(node, id, options.name, split_lists(options.roles),
                                               request.token));
}

}  // namespace

void add_admit(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "admit",
         .summary = "Register a wallet, or list the requests to join.",
         .details =
             "Admins register wallets and organisations, and managers their staff. The owner of "
             "the wallet runs `jotchain wallet token --send` and "
             "tells you the code, or gives you the output of `jotchain wallet token` as a file.",
         .example = "jotchain admit 7K3M-Q9TD-0XWB-52HC --role registrar"});
    auto& options = command.make_options<AdmitOptions>();
    const auto request = command.add_text(
        "request", options.request,
        "code of a request to join, or file with a wallet token (default: list the requests)");
    command
        .add_list("--decline CODE", options.declined,
                  "remove this request from the node. Repeat the option for each request.")
        .excludes(request);
    command.add_list("--role ROLE", options.roles,
                     "role of the wallet: admin, miner, witness, or a role that a contract uses. "
                     "Repeat the option for each role. A new organisation may give these roles, "
                     "but miner and witness go to its node.");
    command.add_text("--name NAME", options.name,
                     "full name of a new organisation, if its request has no node");
    command.add_flag("--manager", options.manager, "make the new member of staff a manager");
    command.add_flag("--new-role", options.new_role, "allow roles that no function uses yet");
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { admit(options); });
}

}  // namespace programs
