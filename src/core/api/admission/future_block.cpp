// SPDX-License-Identifier: Apache-2.0
#include "api/admission/future_block.hpp"

#include <fmt/core.h>

#include "api/problems.hpp"
#include "base/time_text.hpp"
#include "chain/next_block.hpp"
#include "ledger/tx.hpp"

namespace api {

std::string describe_future_block(const engine::View& view) {
    const auto last = view.tip->header().iat;
    return fmt::format(
        "The last block has the time {}, which is {} in the future. Either the clock of this "
        "machine was ahead when the node got it, or the clock is behind now. The node keeps its "
        "blocks, and neither mines nor votes. Check the clock with `timedatectl`. If it is right, "
        "wait until that time, or see \"Blocks from the future\" in OPERATIONS.md.",
        base::utc_text(last), base::duration_text(last.seconds - view.now.seconds));
}

std::optional<Response> refuse_for_future_block(std::string_view token, const engine::View& view) {
    if (!view.pauses.has(engine::Pause::clock_behind)) return std::nullopt;
    const auto tx = ledger::parse_tx(token);
    if (!tx || tx->exp < view.now || tx->exp >= chain::earliest_time(*view.tip))
        return std::nullopt;
    const auto& rule = base::rule(base::Fault::token_expired);
    return problem(problem_type_of(rule),
                   "The node cannot accept this change. " + describe_future_block(view),
                   base::Json::object(
                       {{"name", rule.name}, {"reason", "future_block"}, {"rule", rule.number}}));
}

}  // namespace api
