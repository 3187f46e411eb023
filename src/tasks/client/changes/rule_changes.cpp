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
    bool sets_version = false;
    for (const Json& action : actions) {
        if (action.find("changes") != nullptr) changes.push_back(action);
        const auto* version = api::find_parameter(action, "changes", "protocol_version");
        sets_version = sets_version || (version != nullptr && *version > 1);
    }
    if (changes.empty()) return {};
    const auto body = base::write_json(Json::object({{"actions", changes}}));
    const auto reply = node.send("POST", "/v1/protocol-check", {"application/json", body});
    if (reply.status != 404) return list_of(read_reply(reply), "warnings");
    if (!sets_version) return {};
    return Json::Array(
        1,
        api::make_warning("older_programs",
                          "The node that this command uses runs an older program, and cannot "
                          "tell which programs the miners and witnesses run. Upgrade it first."));
}

bool may_leave_nodes_behind(const Json::Array& warnings) {
    return std::ranges::any_of(warnings, [](const Json& warning) {
        const auto code = text_of(warning, "code");
        return code == "older_programs" || code == "unseen_programs";
    });
}

}  // namespace client
