// SPDX-License-Identifier: Apache-2.0
#include "node/action_log.hpp"

#include <fmt/core.h>

#include "contract/disclosure.hpp"

namespace node {

namespace {

/// Leaves out the message of a refusal, which can quote a record.
std::string describe_executed_actions(const ledger::Receipt& receipt) {
    const bool has_applied = receipt.status == contract::Status::applied;
    return (has_applied ? "executed " : "failed to execute ") + receipt.first_action +
           (receipt.actions > 1 ? fmt::format(" and {} more", receipt.actions - 1) : "");
}

/// A contract gets only the digest of a private value, so no event can contain the value.
std::string describe_emitted_event(const contract::Event& event) {
    const auto hide = [](const std::string&) { return base::Json::object({{"...", "private"}}); };
    return event.text + ": " + base::write_json(contract::reveal(event.data, hide));
}

}  // namespace

void ActionLog::report_blocks(const chain::ValidBlock& old_tip, const chain::ValidBlock& tip) {
    if (old_tip.id() == tip.id()) return;
    const auto fork = chain::common_ancestor(old_tip, tip).height();
    for (auto height = fork.next(); height <= tip.height(); height = height.next())
        if (const auto* block = tip.ancestor(height))
            for (const auto& receipt : block->receipts) report_receipt(height, receipt);
}

void ActionLog::report_receipt(base::Height height, const ledger::Receipt& receipt) {
    if (!ledger::is_transaction(receipt)) return;
    const auto add_line = [&](const auto& describe, const auto& what) {
        if (++lines_ <= kLinesMax)
            write_(fmt::format("block {}: {}", height.value, describe(what)));
    };
    if (detail_ == Detail::names || receipt.events.empty())
        return add_line(describe_executed_actions, receipt);
    for (const auto& event : receipt.events) add_line(describe_emitted_event, event);
}

void ActionLog::tick(std::int64_t steady_ms) {
    if (steady_ms < period_end_ms_) return;
    if (lines_ > kLinesMax)
        write_(fmt::format("Lines about executed actions that were left out: {}. "
                           "`jotchain block HEIGHT` shows all actions of a block.",
                           lines_ - kLinesMax));
    lines_ = 0;
    period_end_ms_ = steady_ms + kPeriodMs;
}

}  // namespace node
