// SPDX-License-Identifier: Apache-2.0
// The parameter `wait`, with which a request gets its response when a transaction has reached a
// state.  These functions say what it waits for.  The module `node` keeps the requests meanwhile.
#pragma once
#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>

#include "api/request.hpp"
#include "engine/view.hpp"

namespace api {

enum class WaitGoal : std::uint8_t {
    block,  // see is_shared
    saved,  // `final` while the network makes blocks final at once, and otherwise `block`
    final,
};

/// The value of the parameter.
std::string_view name_of(WaitGoal goal);

inline constexpr std::int64_t kWaitSecondsDefault = 10;
inline constexpr std::int64_t kWaitSecondsMax = 20;  // the HTTP server answers 504 after 30 s
/// Finality is late after this time, in which version 1 makes a block by default.
inline constexpr std::int64_t kLateFinalitySeconds = 2;

struct TransactionWait {
    WaitGoal goal = WaitGoal::final;
    std::int64_t seconds = kWaitSecondsDefault;
    std::optional<base::EntryId> id = std::nullopt;  // a submission gets it when it is accepted
};

/// Returns nullopt unless the request asks for a transaction or submits one, and has the parameter
/// `wait`.  The error is a text for the client.
std::expected<std::optional<TransactionWait>, std::string> parse_wait(const Request& request);

/// Whether no other wallet may mine, or the block is final, or another member has it: as the miner
/// of this block or of the tip, or by its own word.  Otherwise the block may exist only on this
/// node, and another one may replace it.  What strangers claim does not count.
bool is_shared(const engine::View& view, const chain::ExecutedBlock& block);

/// Whether the transaction has reached the goal, or is lost.
bool is_wait_over(const engine::View& view, const base::EntryId& id, WaitGoal goal);
/// Returns false if `is_wait_over` has the same results for both views.
bool may_end_waits(const engine::View& before, const engine::View& after);

}  // namespace api
