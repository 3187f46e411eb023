// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <iterator>
#include <set>

#include "client/client.hpp"
#include "client/contract_source.hpp"
#include "client/errors.hpp"
#include "client/members.hpp"
#include "client/transactions.hpp"
#include "programs/jotchain/cli/common_options.hpp"
#include "programs/jotchain/cli/io.hpp"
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
};

Roles read_roles(const std::vector<std::string>& lists) {
    Roles roles;
    for (const auto& list : lists)
        for (const auto& role : split_list(list)) roles.insert(role);
    return roles;
}

/// The difference between the roles that a wallet has and those that it should have.
struct Difference {
    Roles give;
    Roles take;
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

void set_roles(const RolesOptions& options) {
    const auto& common = options.common;
    const auto url = node_url(common);
    const auto id = find_wallet_id(url, options.wallet);
    const auto present = texts_of(get(url, "/v1/wallets/" + id), "roles");
    if (!options.new_role) check_typed_roles(options, url, {present.begin(), present.end()});
    const auto [give, take] = find_difference(options, {present.begin(), present.end()});
    if (give.empty() && take.empty()) {
        if (common.json) return print_json(Json::object({{"changed", false}}));
        return print("This changes nothing. The roles of " + options.wallet +
                     " are: " + (present.empty() ? "none" : join(present, ",")));
    }
    const bool is_applied =
        submit_actions(common, {Json::object({{"action", "set_roles"},
                                              {"give", Json::Array(give.begin(), give.end())},
                                              {"take", Json::Array(take.begin(), take.end())},
                                              {"wallet", id}})});
    if (is_applied && take.contains("witness"))
        print_error(options.wallet + " no longer has the role witness. " + kLeavingWitnessNote);
}

}  // namespace

void add_roles(CommandLine& line) {
    auto& command = line.add(
        {.name = "roles",
         .summary = "Change the roles of a wallet.",
         .details = "Only admins can do this. With a list of roles, the wallet loses all roles "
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
    command.add_flag("--new-role", options.new_role, "allow roles that no function uses yet");
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { set_roles(options); });
}

}  // namespace programs
