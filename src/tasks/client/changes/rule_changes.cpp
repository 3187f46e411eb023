// SPDX-License-Identifier: Apache-2.0
#include "client/changes/rule_changes.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <optional>

#include "api/status/change_warnings.hpp"
#include "api/status/protocol_switch.hpp"
#include "client/client.hpp"
#include "client/node_reply.hpp"
#include "ledger/limits.hpp"
#include "ledger/protocol.hpp"

namespace client {

using base::Json;

std::string describe_plan_start(const Json& plan) {
    std::optional<base::Time> not_before;
    if (plan.find("not_before") != nullptr)
        not_before = base::Time{std::max<std::int64_t>(number_of(plan, "not_before"), 0)};
    return api::describe_start({number_of(plan, "from")}, not_before);
}

std::string describe_notice(const Json& rules, std::int64_t after) {
    if (number_of(rules, "protocol_version") < 2) return fmt::format("{} blocks", after);
    const Json& params = member_of(rules, "params");
    // A node can send numbers whose product would overflow.
    const auto limit = [](std::int64_t number) {
        return std::clamp<std::int64_t>(number, 0, ledger::kNoticeBlocksMax);
    };
    const auto seconds = ledger::notice_seconds(
        limit(after), {.future_seconds_max = limit(number_of(params, "future_seconds_max")),
                       .interval_seconds = limit(number_of(params, "interval_seconds"))});
    return fmt::format("{} s and at least {} blocks", seconds, after);
}

Json::Array request_switch_warnings(const Node& node, const Json::Array& actions) {
    Json::Array changes;  // without the other actions, which can be large
    for (const Json& action : actions)
        if (action.find("changes") != nullptr) changes.push_back(action);
    if (changes.empty()) return {};
    const auto body = base::write_json(Json::object({{"actions", changes}}));
    return list_of(node.post("/v1/protocol-check", body), "warnings");
}

bool may_leave_nodes_behind(const Json::Array& warnings) {
    return std::ranges::any_of(warnings, [](const Json& warning) {
        const auto code = text_of(warning, "code");
        return code == "older_programs" || code == "unseen_programs";
    });
}

}  // namespace client
