// SPDX-License-Identifier: Apache-2.0
#include "api/status/health.hpp"

#include <algorithm>
#include <ranges>
#include <string>

#include "base/time_text.hpp"
#include "chain/genesis.hpp"
#include "engine/consensus/clock_check.hpp"
#include "ledger/protocol_version.hpp"

namespace api {

namespace {

/// A peer always has a new block a moment earlier, so a small distance does not count.
constexpr std::int64_t kReadyLagBlocksMax = 4;
constexpr std::int64_t kUnderwaySecondsMax = 4;

Response check_passes(const std::string& reason) {
    return {200, "text/plain", "ok: " + reason + '\n', {{"Cache-Control", "no-store"}}};
}

Response check_fails(const std::string& reason) {
    return problem(503, "Service Unavailable", reason);
}

/// Returns an empty text if no thread hangs.
std::string describe_stall(const NodeInfo& info) {
    if (info.stalled_seconds > 0)
        return "The loop of the node has not finished a step for " +
               base::duration_text(info.stalled_seconds) + '.';
    if (info.storage.saver_stalled_seconds > 0)
        return "The thread that saves the state has made no progress for " +
               base::duration_text(info.storage.saver_stalled_seconds) + '.';
    return {};
}

std::string describe_pauses(const engine::Pauses& pauses) {
    if (pauses.has(engine::Pause::low_disk)) return "The disk is nearly full.";
    if (pauses.has(engine::Pause::saving_behind))
        return "The node takes no blocks until it has saved the final ones.";
    if (pauses.has(engine::Pause::unvalidated_history))
        return "The node has not validated all blocks of its chain yet.";
    if (pauses.has(engine::Pause::vote_recovery))
        return "The node was restored from a backup, and asks its peers for its earlier votes.";
    if (pauses.has(engine::Pause::clock_jump))
        return "The clock has jumped ahead, and nobody has confirmed the new time.";
    if (pauses.has(engine::Pause::clock_behind)) return "The clock is behind the last block.";
    return "The node has stopped mining and voting. `jotchain status` says why.";
}

bool needs_no_peer(const engine::View& view, const NodeInfo& info) {
    return info.alone || view.is_only_miner;
}

/// Any peer can claim a height.  If that sufficed, one peer could take all nodes out of a load
/// balancer.  So the node must be receiving valid blocks, or all members must agree.  The claim of
/// a stranger counts only for a node that depends on strangers.
bool is_behind_peers(const engine::View& view, const NodeInfo& info) {
    const auto is_far = [&](base::Height height) {
        return height.value > view.tip->height().value + kReadyLagBlocksMax &&
               is_block_overdue(view, height);
    };
    if (!is_far(view.best_peer_height)) return false;
    if (view.is_catching_up) return true;
    if (view.members.empty()) return !needs_no_peer(view, info);
    return std::ranges::all_of(view.members | std::views::values, is_far,
                               &engine::View::Member::height);
}

/// Returns an empty text if the node is ready.
std::string why_not_ready(const engine::View& view, const NodeInfo& info) {
    if (auto stall = describe_stall(info); !stall.empty()) return stall;
    if (info.storage.is_disk_full) return "The disk is full.";
    if (view.pauses.any()) return describe_pauses(view.pauses);
    if (!ledger::supports_protocol(view.tip->rules.version))
        return "The network uses a protocol version that this program does not support.";
    if (view.has_conflict)
        return "The witnesses have voted for a chain without the last final block of this node.";
    if (view.clock_error != 0) return engine::describe_clock_error(view.clock_error);
    if (view.ready_peers == 0 && !needs_no_peer(view, info)) return "No peer is connected.";
    if (!is_behind_peers(view, info)) return {};
    if (!view.conflicts.empty() && !view.is_catching_up)
        return "The peers have a longer chain with other final blocks.";
    return "The node is catching up: it has block " + std::to_string(view.tip->height().value) +
           " of " + std::to_string(view.best_peer_height.value) + '.';
}

}  // namespace

bool is_block_overdue(const engine::View& view, base::Height height) {
    const auto& tip = *view.tip;
    const bool has_recent_block =
        chain::has_follow_ups(tip.rules) &&
        view.now.seconds - tip.header().iat.seconds <= kUnderwaySecondsMax;
    return height.value - tip.height().value >
           (has_recent_block ? kUnderwaySecondsMax * chain::kBlocksPerSecondMax : 0);
}

Response health_response(const NodeInfo& info) {
    if (const auto stall = describe_stall(info); !stall.empty()) return check_fails(stall);
    if (info.storage.rebuilt_percent)
        return check_passes("The node rebuilds its state, and has done about " +
                            std::to_string(*info.storage.rebuilt_percent) + " %.");
    return check_passes("The loop of the node has finished a step in the last " +
                        base::duration_text(kLoopStepSecondsMax) + '.');
}

Response readiness_response(const engine::View& view, const NodeInfo& info) {
    const auto reason = why_not_ready(view, info);
    if (chain::is_closed(*view.genesis))  // anyone may ask, and the reasons tell of the chain
        return reason.empty() ? check_passes("The node is ready.")
                              : check_fails("The node is not ready. `jotchain status` says why.");
    if (!reason.empty()) return check_fails(reason);
    return check_passes("The node has block " + std::to_string(view.tip->height().value) +
                        (view.is_unfinal_memory_full
                             ? ", and takes only transactions that restore finality."
                             : " and takes transactions."));
}

bool is_current(const engine::View& view, const NodeInfo& info) {
    constexpr std::int64_t kFirstSyncSeconds = 60;
    // A ready node can lack some blocks.  Right after its start, these can be old, and revoke a
    // wallet.
    const bool is_starting = view.best_peer_height > view.tip->height() &&
                             view.now.seconds - info.started.seconds < kFirstSyncSeconds;
    return !is_starting && why_not_ready(view, info).empty();
}

}  // namespace api
