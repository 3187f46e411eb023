// SPDX-License-Identifier: Apache-2.0
#include "client/changes/finality_recovery.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "base/json.hpp"
#include "chain/follow_up.hpp"
#include "client/changes/rule_changes.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/records.hpp"
#include "ledger/limits.hpp"
#include "ledger/params.hpp"
#include "ledger/protocol.hpp"
#include "log/notes.hpp"

namespace client {

using base::Json;

namespace {

constexpr std::int64_t kCheckpointsMax = 3;  // above the last final block, if all is well

std::int64_t timeout_in(const Json& rules) {
    return number_of(member_of(rules, "params"), kTimeoutParam);
}

}  // namespace

Json make_timeout_action(std::int64_t blocks) {
    return Json::object({{"action", "set_params"},
                         {"after", ledger::kNoticeBlocks},
                         {"changes", Json::object({{kTimeoutParam, blocks}})}});
}

std::int64_t find_usual_timeout(const Node& node, std::int64_t short_timeout) {
    auto timeout = ledger::Params{}.finality_timeout_blocks;
    if (!node.get("/v1/status").find("read_model")) {
        logging::write_note(
            "note: Without a read model, the node does not know the earlier value of " +
            std::string{kTimeoutParam} + ". This command uses the default.");
        return timeout;
    }
    for_each_page([&](const std::string& after) {
        auto page = node.get("/v1/history/params/now?limit=50" + after);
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

FinalitySituation read_finality_situation(const Node& node) {
    const auto status = node.get("/v1/status");
    const Json& final = member_of(member_of(status, "finality"), "final");
    const auto rules = node.get("/v1/state/params");
    const Json* planned = rules.find("next");
    const Json& now = member_of(rules, "now");
    FinalitySituation situation{number_of(status, "height"),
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

std::vector<Json> plan_recovery(const FinalitySituation& now,
                                const std::vector<std::string>& witnesses, const std::string& id,
                                const std::string& name) {
    if (!now.is_stalled)
        throw RefusedError{fmt::format(
            "The last final block is {}, and the chain has {}. That is no stall, so there is "
            "nothing to recover. If a witness has only just stopped, try again when `jotchain "
            "status` reports a stall. While blocks become final, `jotchain roles {} --take "
            "witness` removes a witness.",
            now.final, now.height, name)};
    std::vector<Json> actions;
    if (std::ranges::contains(witnesses, id)) {
        if (witnesses.size() == 1)
            throw RefusedError{name +
                               " is the only wallet with the role witness. First give the role to "
                               "another one with `jotchain roles WALLET --give witness`."};
        actions.push_back(Json::object({{"action", "set_roles"},
                                        {"give", Json::Array{}},
                                        {"take", Json::Array{"witness"}},
                                        {"wallet", id}}));
    }
    if (now.timeout > now.short_timeout) actions.push_back(make_timeout_action(now.short_timeout));
    if (actions.empty())
        throw RefusedError{fmt::format(
            "The recovery has already begun: the other witnesses can make blocks final when the "
            "chain has {} blocks after the last final one, which is block {}. Then run this "
            "command again, to restore {}.",
            now.short_timeout, now.final, kTimeoutParam)};
    return actions;
}

}  // namespace client
