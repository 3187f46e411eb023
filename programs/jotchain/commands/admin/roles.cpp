// SPDX-License-Identifier: Apache-2.0
#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/contract_source.hpp"
#include "client/errors.hpp"
#include "client/organisations/role_changes.hpp"
#include "client/wallets/members.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/list_options.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct RolesOptions {
    cli::CommonOptions common;
    std::string wallet;
    // Each item is ROLE or ROLE,…
    std::vector<std::string> roles;
    std::vector<std::string> more_roles;  // from --role
    std::vector<std::string> give;
    std::vector<std::string> take;
    bool none = false;
    bool new_role = false;
    bool manager = false;
    bool no_manager = false;
};

RoleSet read_roles(const std::vector<std::string>& lists) {
    const auto roles = split_lists(lists);
    return {roles.begin(), roles.end()};
}

RoleRequest read_role_request(const RolesOptions& options) {
    RoleRequest request{read_roles(options.roles),
                        read_roles(options.give),
                        read_roles(options.take),
                        !options.take.empty(),
                        options.none,
                        options.manager,
                        options.no_manager};
    request.roles.merge(read_roles(options.more_roles));
    return request;
}

void set_roles(const RolesOptions& options) {
    const auto& common = options.common;
    const auto& node = common.node();
    const auto id = find_wallet_id(node, options.wallet);
    const auto wallet = node.get("/v1/wallets/" + id);
    // The record also has the roles that an organisation is not granted.
    const auto present = texts_of(node.get("/v1/state/wallets/" + id), "roles");
    const auto request = read_role_request(options);
    if (!options.new_role) check_typed_roles(request, node, {present.begin(), present.end()});
    auto difference = find_role_difference(request, {present.begin(), present.end()});
    std::unique_ptr<jose::Signer> signer;
    Json::Array staff_actions;
    if (wallet.find("organisation")) {
        signer = open_wallet(common);
        staff_actions = plan_staff_actions(request, node, wallet, *signer, difference);
    } else if (options.manager || options.no_manager) {
        throw UsageError{options.wallet +
                         " belongs to no organisation, so it cannot be a manager."};
    }
    if (difference.empty() && staff_actions.empty()) {
        if (common.json) return print_json(Json::object({{"changed", false}}));
        return print("This changes nothing. The roles of " + options.wallet +
                     " are: " + (present.empty() ? "none" : join(present, ",")));
    }
    if (!signer) signer = open_wallet(common);
    // A proposal cannot contain the actions of a manager.
    if (!staff_actions.empty()) submit_actions(common, *signer, std::move(staff_actions));
    if (difference.empty()) return;
    const bool is_applied =
        submit_actions(common, *signer, {make_roles_action("set_roles", id, difference)});
    if (is_applied && difference.take.contains("witness"))
        print_error(options.wallet + " no longer has the role witness. " + kLeavingWitnessNote);
}

}  // namespace

void add_roles(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "roles",
         .summary = "Change the roles of a wallet.",
         .details =
             "Admins do this. For staff, they decide only about admin, miner and witness, and a "
             "manager about the other roles. With a list of roles, the wallet loses all roles "
             "that are not in the list. With --give and --take, it keeps the others.",
         .example = "jotchain roles bob miner,witness"});
    auto& options = command.make_options<RolesOptions>();
    command
        .add_text("wallet", options.wallet,
                  "wallet whose roles are changed: its id, or its name if no other wallet has "
                  "that name")
        .required();
    command.add_list(
        "roles", options.roles,
        "all new roles, separated by commas: admin, miner, witness, or roles that a contract "
        "uses");
    command.add_list("--role ROLE", options.more_roles, "another new role");
    command.add_flag("--none", options.none, "remove all roles");
    command.add_list("--give ROLES", options.give,
                     "give the wallet these roles, separated by commas");
    command.add_list("--take ROLES", options.take, "take these roles from the wallet");
    const auto manager =
        command.add_flag("--manager", options.manager, "make this member of staff a manager");
    command.add_flag("--no-manager", options.no_manager, "let this manager be ordinary staff")
        .excludes(manager);
    command.add_flag("--new-role", options.new_role, "allow roles that no function uses yet");
    add_force_option(command, options.common);
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { set_roles(options); });
}

}  // namespace programs
