// SPDX-License-Identifier: Apache-2.0
#include "ledger/protocol.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "base/assert.hpp"
#include "ledger/limits.hpp"

namespace ledger {

using base::Fault;
using base::Json;
using base::Refusal;

namespace {

const RecordKey kNow{"params", "now"};
const RecordKey kNext{"params", "next"};

Rules read_rules(const Json& record) {
    const auto params = params_from_json(*record.find("params"));
    JOT_ASSERT(params.has_value());
    return {*record.find("protocol_version")->integer(), *params};
}

Json rules_to_json(const Rules& rules) {
    return Json::object({{"params", to_json(rules.params)}, {"protocol_version", rules.version}});
}

void write_plan(Overlay& changes, const Plan& plan) {
    auto record = rules_to_json(plan.rules);
    record.set("from", plan.from.value);
    if (plan.not_before) record.set("not_before", plan.not_before->seconds);
    changes.put(kNext, record);
}

/// Checkpoints and segments are counted from block 0, so these parameters can never change.
bool keeps_fixed_params(const Params& before, const Params& after) {
    return before.checkpoint_interval == after.checkpoint_interval &&
           before.segment_blocks_max == after.segment_blocks_max &&
           before.segment_bytes_max == after.segment_bytes_max;
}

}  // namespace

std::optional<Plan> read_plan(const contract::RecordView& state) {
    const auto text = state.get(kNext);
    if (!text) return std::nullopt;
    const auto record = *base::parse_json(*text);
    Plan plan{read_rules(record), {*record.find("from")->integer()}, std::nullopt};
    if (const auto* time = record.find("not_before")) plan.not_before = {*time->integer()};
    return plan;
}

Rules rules_at(const contract::RecordView& state, base::Height height) {
    if (const auto plan = read_plan(state); plan && plan->applies_to(height)) return plan->rules;
    return read_rules(*base::parse_json(*state.get(kNow)));
}

base::Height rules_known_up_to(const contract::RecordView& state, base::Height height) {
    const base::Height last{height.value + kNoticeBlocks};
    const auto plan = read_plan(state);
    // Rules that apply from the next block on are the ones that `rules_at` returns.
    if (!plan || plan->applies_to(height.next())) return last;
    return std::clamp(base::Height{plan->from.value - 1}, height.next(), last);
}

void write_rules(Overlay& changes, const Rules& rules) { changes.put(kNow, rules_to_json(rules)); }

void activate_planned_rules(Overlay& changes, base::Height height, base::Time time) {
    const auto plan = read_plan(changes);
    if (!plan) return;
    if (plan->applies_to(height)) {
        write_rules(changes, plan->rules);
        changes.erase(kNext);
    } else if (plan->not_before && *plan->not_before <= time) {
        write_plan(changes, {plan->rules, std::max(plan->from, height.next()), std::nullopt});
    }
}

namespace {

/// `difficulty_min` may be raised to at most this part of the current difficulty.  A higher one
/// could stop the network.
constexpr std::int64_t kDifficultyShare = 16;

/// Applies the argument `changes` to the rules that are planned or, without a plan, in force.
base::RuleResult<Rules> change_rules(const Json& changed, const Rules& now, const Rules& planned,
                                     std::int64_t difficulty) {
    const auto* members = changed.members();
    if (members == nullptr || members->empty()) return Refusal{Fault::bad_arguments, "/changes"};
    auto version = planned.version;
    auto params = to_json(planned.params);
    for (const auto& [name, value] : *members) {
        if (name != "protocol_version" && params.find(name) == nullptr)
            return Refusal{Fault::bad_params, "there is no parameter " + name};
        const auto* number = value.integer();
        if (name == "protocol_version" && number != nullptr)
            version = *number;
        else
            params.set(name, value);
    }
    // The ledger does not ask which versions this program knows.  Otherwise the first change of the
    // version would split the network.
    if (version != now.version && version != now.version + 1)
        return Refusal{Fault::bad_params, fmt::format("protocol_version must be {} or {}",
                                                      now.version, now.version + 1)};
    const auto parsed = params_from_json(params);
    if (!parsed) return Refusal{Fault::bad_params, parsed.error().detail};
    if (!keeps_fixed_params(now.params, *parsed))
        return Refusal{
            Fault::bad_params,
            "checkpoint_interval, segment_blocks_max and segment_bytes_max cannot change"};
    const auto lowest = std::max(now.params.difficulty_min, difficulty / kDifficultyShare);
    if (changed.find("difficulty_min") != nullptr && parsed->difficulty_min > lowest)
        return Refusal{Fault::bad_params,
                       fmt::format("difficulty_min can be raised to at most {}, a sixteenth of the "
                                   "present difficulty",
                                   lowest)};
    return Rules{version, *parsed};
}

}  // namespace

base::RuleResult<void> set_params(const Json& arguments, const TxContext& context, Overlay& changes,
                                  ValidationCache& /*cache*/) {
    if (!base::has_members(arguments, {"action", "after", "changes"}))
        return Refusal{Fault::bad_arguments, "set_params takes the arguments after and changes"};
    const auto* after = arguments.find("after")->integer();
    if (after == nullptr || *after < kNoticeBlocks || *after > kNoticeBlocksMax)
        return Refusal{Fault::bad_params, fmt::format("after must be from {} to {} blocks",
                                                      kNoticeBlocks, kNoticeBlocksMax)};
    const auto now = read_rules(*base::parse_json(*changes.get(kNow)));
    const auto next = changes.get(kNext);
    const auto planned = next ? read_rules(*base::parse_json(*next)) : now;
    const auto rules = change_rules(*arguments.find("changes"), now, planned, context.difficulty);
    if (!rules) return rules.error();
    Plan plan{*rules, {context.height.value + *after}, std::nullopt};
    if (now.version >= 2)
        plan.not_before = {context.time.seconds + notice_seconds(*after, now.params)};
    write_plan(changes, plan);
    return {};
}

}  // namespace ledger
