// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <functional>
#include <iterator>
#include <set>

#include "client/client.hpp"
#include "client/contract_source.hpp"
#include "client/errors.hpp"
#include "client/organisations/staff.hpp"
#include "client/transactions.hpp"
#include "client/wallets/members.hpp"
#include "client/wallets/wallet_files.hpp"
#include "ledger/organisations/organisation.hpp"
#include "programs/jotchain/cli/common_options.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/list_options.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

using Roles = std::set<std::string>;

struct RolesOptions {
    CommonOptions common;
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

Roles read_roles(const std::vector<std::string>& lists) {
    const auto roles = split_lists(lists);
    return {roles.begin(), roles.end()};
}

/// The difference between the roles that a wallet has and those that it should have.
struct Difference {
    Roles give;
    Roles take;

    [[nodiscard]] bool empty() const { return give.empty() && take.empty(); }
};

Difference find_difference(const RolesOptions& options, const Roles& present) {
    auto roles = read_roles(options.roles);
    roles.merge(read_roles(options.more_roles));
    auto give = read_roles(options.give);
    auto take = read_roles(options.take);
    const bool changes_some = !give.empty() || !take.empty();
    if (!roles.empty() && options.none) throw UsageError{"Pass either roles or --none, not both."};
    if ((!roles.empty() || options.none) && changes_some)
        throw UsageError{
            "Pass either all roles that the wallet should have, or the differences with --give and "
            "--take."};
    if (changes_some) {
        std::erase_if(give, [&](const auto& role) { return present.contains(role); });
        std::erase_if(take, [&](const auto& role) { return !present.contains(role); });
        return {give, take};
    }
    if (roles.empty() && !options.none && (options.manager || options.no_manager)) return {};
    if (roles.empty() && !options.none)
        throw UsageError{
            "No roles given. List all roles that the wallet should have, pass --none to remove "
            "them, or pass --give or --take."};
    Difference difference;
    std::ranges::set_difference(roles, present,
                                std::inserter(difference.give, difference.give.end()));
    std::ranges::set_difference(present, roles,
                                std::inserter(difference.take, difference.take.end()));
    return difference;
}

/// Finds mistyped roles.  The wallet may have one that no function uses any more.
void check_typed_roles(const RolesOptions& options, const std::string& url, const Roles& present) {
    Roles typed;
    for (const auto* lists : {&options.roles, &options.more_roles, &options.give, &options.take})
        typed.merge(read_roles(*lists));
    std::erase_if(typed, [&](const auto& role) { return present.contains(role); });
    check_roles(url, {typed.begin(), typed.end()});
}

Json make_roles_action(const char* name, const std::string& wallet, const Difference& difference) {
    const auto& [give, take] = difference;
    return Json::object({{"action", name},
                         {"give", Json::Array(give.begin(), give.end())},
                         {"take", Json::Array(take.begin(), take.end())},
                         {"wallet", wallet}});
}

/// Removes the roles from `all` that only a manager gives and takes, and returns them.
Difference extract_staff_roles(Difference& all) {
    auto staff = all;
    for (auto* roles : {&staff.give, &staff.take}) std::erase_if(*roles, ledger::is_network_role);
    for (auto* roles : {&all.give, &all.take})
        std::erase_if(*roles, std::not_fn(ledger::is_network_role));
    return staff;
}

/// Returns the actions of a manager, and leaves those of the admins in `difference`.
Json::Array plan_staff_actions(const RolesOptions& options, const Json& wallet,
                               const jose::Signer& signer, Difference& difference) {
    const auto url = node_url(options.common);
    const auto id = text_of(wallet, "id");
    const auto organisation = organisation_of(wallet);
    const auto own = request_own_wallet(url, signer);
    auto staff = extract_staff_roles(difference);
    // A list of all roles means those about which the user decides.
    if (options.take.empty() && !is_admin(own)) difference.take.clear();
    if (options.take.empty() && is_admin(own) && !is_manager_of(organisation, own))
        staff.take.clear();
    if (!difference.empty() && !is_admin(own))
        throw RefusedError{"Only the admins give and take the roles admin, miner and witness."};
    Json::Array actions;
    if (!staff.empty()) actions.push_back(make_roles_action("staff.set_roles", id, staff));
    if (flag_of(wallet, "manager") ? options.no_manager : options.manager)
        actions.push_back(Json::object(
            {{"action", "staff.set_manager"}, {"manager", options.manager}, {"wallet", id}}));
    if (!actions.empty()) require_manager(url, signer, organisation);
    return actions;
}

void set_roles(const RolesOptions& options) {
    const auto& common = options.common;
    const auto url = node_url(common);
    const auto id = find_wallet_id(url, options.wallet);
    const auto wallet = get(url, "/v1/wallets/" + id);
    // The record also has the roles that an organisation is not granted.
    const auto present = texts_of(get(url, "/v1/state/wallets/" + id), "roles");
    if (!options.new_role) check_typed_roles(options, url, {present.begin(), present.end()});
    auto difference = find_difference(options, {present.begin(), present.end()});
    std::unique_ptr<jose::Signer> signer;
    Json::Array staff_actions;
    if (wallet.find("organisation")) {
        signer = open_wallet(common);
        staff_actions = plan_staff_actions(options, wallet, *signer, difference);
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

void add_roles(CommandLine& line) {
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
    command.add_flag("--force", options.common.force, kForceHelp);
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { set_roles(options); });
}

}  // namespace programs
