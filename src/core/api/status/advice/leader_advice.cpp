// SPDX-License-Identifier: Apache-2.0
#include "api/status/advice/leader_advice.hpp"

#include <fmt/core.h>

#include <cstddef>
#include <cstdint>

#include "base/time_text.hpp"
#include "engine/consensus/miner_policy.hpp"
#include "ledger/members.hpp"

namespace api {

namespace {

/// Another miner usually takes over within this time.
constexpr std::int64_t kTakeoverSeconds = 30;
constexpr std::size_t kFailedLeadersShownMax = 8;  // anyone can request the status

/// Returns the time since which the leader owes a block.
base::Time block_due_since(const engine::View& view) {
    const auto last = view.tip->header().iat;
    if (view.finality_pending) return last;
    if (view.pending_count > 0) return view.pending_since;
    return {last.seconds + engine::kIdleSeconds};
}

}  // namespace

std::string late_leader_advice(const engine::View& view) {
    if (!view.leader || !view.is_leader_late) return {};
    const auto seconds = view.now.seconds - block_due_since(view).seconds;
    const auto leader = ledger::find_wallet(view.tip->state, *view.leader);
    if (seconds <= kTakeoverSeconds || !leader) return {};
    return fmt::format(
        "The leader {} is late: a block has been due for {}, and no other miner has taken over. "
        "Make sure that its node or that of another miner runs with --mine and is connected to "
        "this one, and run `jotchain status` there. An admin can add a miner with `jotchain roles "
        "WALLET --give miner`.",
        leader->name, base::duration_text(seconds));
}

std::vector<std::string> failed_leader_advice(const engine::View& view) {
    std::vector<std::string> texts;
    for (const auto& failed : view.failed_leaders) {
        if (!failed.is_distrusted || texts.size() == kFailedLeadersShownMax) continue;
        const auto miner = ledger::find_wallet(view.tip->state, failed.wallet);
        if (!miner || miner->revoked || !miner->has_role("miner")) continue;
        texts.push_back(fmt::format(
            "The miner {} has failed {} times as the leader in the last hour. {} This node prefers "
            "other miners for up to an hour. If other nodes report the same, and it continues, an "
            "admin can run `jotchain roles {} --take miner`.",
            miner->name, failed.failures,
            failed.has_equivocated
                ? "It has signed two blocks with the same parent, so two nodes may use its key, or "
                  "the key may be stolen."
                : "It was late with blocks, transactions or finality, so check the load, the disk, "
                  "the clock and the connection of its node.",
            base::text(miner->id)));
    }
    return texts;
}

}  // namespace api
