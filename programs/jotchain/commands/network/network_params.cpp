// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>

#include <algorithm>
#include <iterator>

#include "api/status/change_warnings.hpp"
#include "cli/common_options.hpp"
#include "client/changes/rule_changes.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/node.hpp"
#include "client/open_changes.hpp"
#include "client/transactions.hpp"
#include "ledger/limits.hpp"
#include "programs/jotchain/cli/confirm.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"
#include "setup/param_changes.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct NetworkParamsOptions {
    cli::CommonOptions common;
    std::vector<std::string> changes;  // NAME=VALUE
    std::int64_t after = ledger::kNoticeBlocks;
    std::optional<std::int64_t> protocol_version;
    std::optional<std::int64_t> private_keep_seconds;
    bool yes = false;
};

/// Returns the record `params/now`.  If a change is planned, its record `params/next` is the member
/// `next`.
Json read_params(const Node& node) {
    const auto all = node.get("/v1/state/params");
    Json record = member_of(all, "now");
    members_of(record);  // `set` requires an object
    if (const Json* next = all.find("next")) record.set("next", *next);
    return record;
}

void show_params(const cli::CommonOptions& common, const Json& record) {
    if (common.json) return print_json(record);
    const Json* next = record.find("next");
    const auto row = [next](const std::string& name, const Json& value, const Json* planned) {
        std::string line = fmt::format("{:<26} {}", name, base::write_json(value));
        if (planned != nullptr && *planned != value)
            line +=
                fmt::format(" ({}: {})", describe_plan_start(*next), base::write_json(*planned));
        print(line);
    };
    row("protocol version", member_of(record, "protocol_version"),
        next == nullptr ? nullptr : next->find("protocol_version"));
    for (const auto& [name, value] : members_of(member_of(record, "params")))
        row(name, value, next == nullptr ? nullptr : member_of(*next, "params").find(name));
}

/// Explains a protocol version that is not a new one.  Returns false for a new one.
bool explain_old_version(std::int64_t wanted, const Json& record) {
    const auto now = number_of(record, "protocol_version");
    if (wanted < now)
        throw RefusedError{fmt::format(
            "The network uses protocol version {}, and cannot go back to an earlier one.", now)};
    if (wanted > now) return false;
    const Json* next = record.find("next");
    print_error(
        next != nullptr && number_of(*next, "protocol_version") != now
            ? "note: This cancels the planned switch, if it is applied before that."
            : fmt::format("note: The network uses protocol version {} already. If a switch "
                          "is only proposed, its proposer cancels it with `jotchain withdraw`.",
                          now));
    return true;
}

void run_network_params(const NetworkParamsOptions& options) {
    const auto& common = options.common;
    const auto& node = common.node();
    const auto record = read_params(node);
    auto changes = setup::parse_param_changes(options.changes, member_of(record, "params"));
    if (options.protocol_version) changes.set("protocol_version", *options.protocol_version);
    if (options.private_keep_seconds)
        changes.set("private_keep_seconds", *options.private_keep_seconds);
    if (changes.members()->empty()) return show_params(common, record);
    const std::vector<Json> actions{Json::object(
        {{"action", "set_params"}, {"after", options.after}, {"changes", std::move(changes)}})};
    auto warnings = api::warn_of_parameters(actions, 0);
    if (options.protocol_version && explain_old_version(*options.protocol_version, record))
        std::erase_if(warnings, [](const Json& warning) {
            return text_of(warning, "code") == "protocol_version";
        });
    check_warnings(warnings);
    std::ranges::move(request_switch_warnings(node, actions), std::back_inserter(warnings));
    for (const Json& warning : warnings) print_error("warning: " + text_of(warning, "message"));
    if (!options.yes) confirm_switch(warnings);
    if (const Json* next = record.find("next"); next != nullptr && !common.json)
        print("Another change is planned " + describe_plan_start(*next) +
              ". Both will apply from the same block on.");
    submit_actions(common, actions, {.shown_warnings = warnings});
}

}  // namespace

void add_network_params(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "network params",
         .summary = "Show the parameters of the network, or change them.",
         .details =
             "Only admins can change parameters. The new values apply from a later block on.",
         .example = "jotchain network params --set interval_seconds=10"});
    auto& options = command.make_options<NetworkParamsOptions>();
    command.add_list("--set NAME=VALUE", options.changes,
                     "change this parameter. Repeat the option for each parameter.");
    command.add_number(
        "--private-keep-seconds SECONDS", options.private_keep_seconds, {0, 31'536'000},
        "change how long nodes keep a private value after a contract has cleared or replaced it");
    command.add_number("--after BLOCKS", options.after,
                       {ledger::kNoticeBlocks, ledger::kNoticeBlocksMax},
                       "number of blocks until the new values apply, from the block with the "
                       "change, or with its last approval. From protocol version 2 on, they also "
                       "wait for BLOCKS * interval_seconds + future_seconds_max seconds.");
    command.add_number(
        "--protocol-version NUMBER", options.protocol_version, {1, 1'000'000},
        "change the version of the protocol. The command first says which miners and witnesses run "
        "an older program. Such nodes stop at the switch until they are upgraded.");
    command.add_flag("--yes", options.yes, kConfirmSwitchHelp);
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { run_network_params(options); });
}

}  // namespace programs
