// SPDX-License-Identifier: Apache-2.0
// Makes blocks final again after witnesses were lost and the others are fewer than two thirds.
//
// To take the role from a lost witness is not enough, because the list of witnesses changes only
// with a final block.  But if no block has become final for `finality_timeout_blocks`, the list
// follows the role at once.  So the command also lowers this parameter, and restores it when it is
// called again.
#include <fmt/core.h>

#include <algorithm>

#include "api/status/change_warnings.hpp"
#include "chain/follow_up.hpp"
#include "client/changes/rule_changes.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/records.hpp"
#include "client/transactions.hpp"
#include "client/wallets/members.hpp"
#include "ledger/limits.hpp"
#include "ledger/params.hpp"
#include "programs/jotchain/cli/common_options.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

constexpr const char* kTimeoutParam = "finality_timeout_blocks";
constexpr std::int64_t kCheckpointsMax = 3;  // above the last final block, if all is well

struct FinalityRecoverOptions {
    CommonOptions common;
    std::string wallet;
};

std::int64_t timeout_in(const Json& rules) {
    return number_of(member_of(rules, "params"), kTimeoutParam);
}

Json set_timeout(std::int64_t blocks) {
    return Json::object({{"action", "set_params"},
                         {"after", ledger::kNoticeBlocks},
                         {"changes", Json::object({{kTimeoutParam, blocks}})}});
}

/// Returns the last value that was not the short one.
std::int64_t find_usual_timeout(const std::string& url, std::int64_t short_timeout) {
    auto timeout = ledger::Params{}.finality_timeout_blocks;
    if (!get(url, "/v1/status").find("read_model")) {
        print_error("note: Without a read model, the node does not know the earlier value of " +
                    std::string{kTimeoutParam} + ". This command uses the default.");
        return timeout;
    }
    for_each_page([&](const std::string& after) {
        auto page = get(url, "/v1/history/params/now?limit=50" + after);
        for (const Json& version : list_of(page, "versions")) {
            const Json* rules = version.find("value");
            if (!rules || timeout_in(*rules) <= short_timeout) continue;
            timeout = timeout_in(*rules);
            return Json{};
        }
        return page;
    });
    return timeout;
}

/// The current situation of the network.
struct Situation {
    std::int64_t height = 0;
    std::int64_t final = 0;
    std::string final_id;
    bool is_stalled = false;
    std::int64_t timeout = 0;        // that is in force, or planned
    std::int64_t short_timeout = 0;  // the lowest that the protocol allows
    std::string notice = {};         // after which a new value applies
};

Situation read_situation(const std::string& url) {
    const auto status = get(url, "/v1/status");
    const Json& final = member_of(member_of(status, "finality"), "final");
    const auto rules = get(url, "/v1/state/params");
    const Json* planned = rules.find("next");
    const Json& now = member_of(rules, "now");
    Situation situation{number_of(status, "height"),
                        number_of(final, "height"),
                        text_of(final, "id"),
                        false,
                        timeout_in(planned ? *planned : now),
                        0};
    const Json& params = member_of(now, "params");
    const auto interval = number_of(params, "checkpoint_interval");
    const ledger::Rules known{number_of(now, "protocol_version"),
                              {.checkpoint_interval = interval}};
    const auto unfinal_max = chain::has_follow_ups(known) ? chain::follow_up_window(known.params)
                                                          : kCheckpointsMax * interval;
    situation.notice = describe_notice(now, ledger::kNoticeBlocks);
    situation.is_stalled = situation.height - situation.final > unfinal_max;
    situation.short_timeout = std::max<std::int64_t>(100, 10 * interval);
    return situation;
}

/// Blocks are final again, so the parameter can have its usual value.
void restore_timeout(const CommonOptions& common, const std::string& url, const Situation& now) {
    if (!common.json)
        print(fmt::format("Blocks are final again. This restores {}.\n"
                          "The list of witnesses was replaced without a final block, so proofs of "
                          "new records must begin with a new pin (`jotchain proof --pin`). Publish "
                          "the last final block, and the "
                          "new link from `jotchain network link`:\n{}.{}",
                          kTimeoutParam, now.final, now.final_id));
    submit_actions(common, {set_timeout(find_usual_timeout(url, now.short_timeout))});
}

void recover(const FinalityRecoverOptions& options) {
    const auto& common = options.common;
    const auto url = node_url(common);
    const auto id = find_wallet_id(url, options.wallet);
    const auto witnesses = texts_of(get(url, "/v1/state/roles/witness"), "wallets");
    const bool has_role = std::ranges::count(witnesses, id) > 0;  // false if it is revoked
    const auto now = read_situation(url);
    if (!now.is_stalled && !has_role && now.timeout == now.short_timeout)
        return restore_timeout(common, url, now);
    if (!now.is_stalled)
        throw RefusedError{fmt::format(
            "Blocks become final: the last final block is {}, and the chain has {}. So there is "
            "nothing to recover. To remove a witness, run `jotchain roles {} --take witness`.",
            now.final, now.height, options.wallet)};
    std::vector<Json> actions;
    if (has_role) {
        if (witnesses.size() == 1)
            throw RefusedError{options.wallet +
                               " is the only wallet with the role witness. First give the role to "
                               "another one with `jotchain roles WALLET --give witness`."};
        actions.push_back(Json::object({{"action", "set_roles"},
                                        {"give", Json::Array{}},
                                        {"take", Json::Array{"witness"}},
                                        {"wallet", id}}));
    }
    if (now.timeout > now.short_timeout) actions.push_back(set_timeout(now.short_timeout));
    if (actions.empty())
        throw RefusedError{fmt::format(
            "The recovery has already begun: the other witnesses can make blocks final when the "
            "chain has {} blocks after the last final one, which is block {}. Then run this "
            "command again, to restore {}.",
            now.short_timeout, now.final, kTimeoutParam)};
    print_error(std::string{"warning: "} + api::kRecoveryWarning);
    if (!submit_actions(common, std::move(actions)) || common.json) return;
    print(fmt::format("The new value of {} applies in {}. Blocks become final soon after. "
                      "Then run this command again, to restore the old value.",
                      kTimeoutParam, now.notice));
}

}  // namespace

void add_finality_recover(CommandLine& line) {
    auto& command = line.add(
        {.name = "finality recover",
         .summary = "Make blocks final again without a witness that is lost for good.",
         .details =
             "Only admins can do this. The command takes the role witness from the wallet, and "
             "sets finality_timeout_blocks to its lowest value, so that the other witnesses can "
             "continue. Run "
             "it again when blocks are final again; it then restores the old value.",
         .example = "jotchain finality recover carol"});
    auto& options = command.make_options<FinalityRecoverOptions>();
    command
        .add_text("wallet", options.wallet,
                  "wallet of the lost witness: its id, or its name if no other wallet has "
                  "that name")
        .required();
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { recover(options); });
}

}  // namespace programs
