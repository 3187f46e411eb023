// SPDX-License-Identifier: Apache-2.0
#include "api/status/advice/mining_advice.hpp"

#include <fmt/format.h>
#include <algorithm>
#include <cstddef>
#include <ranges>
#include <vector>

#include "api/admission/future_block.hpp"
#include "api/status/advice.hpp"
#include "api/status/sites.hpp"
#include "api/status/wallet_names.hpp"
#include "base/time_text.hpp"
#include "engine/consensus/clock_check.hpp"
#include "engine/consensus/miner_policy.hpp"
#include "engine/transactions/pool.hpp"
#include "ledger/members.hpp"

namespace api {

namespace {

/// A working network finds a block within 15 intervals in all but one of three million cases.
constexpr std::int64_t kPendingIntervalsMax = 15;
constexpr std::int64_t kPendingSecondsMin = 30;
/// The limit while a miner may be searching.  After a loss of hash rate, a block takes longer.
constexpr std::int64_t kSearchSecondsMax = 300;
constexpr std::size_t kMinersShownMax = 8;  // anyone can request the status
constexpr std::int64_t kPeersStuckSecondsMax = 60;
constexpr std::int64_t kAbsentSeconds = 10;  // until users are told that no miner runs

struct MinerState {
    std::string text;  // follows the name of the miner
    bool may_be_searching = false;
};

MinerState state_of_own_miner(const engine::View& view, const NodeInfo& info) {
    if (info.task != NodeInfo::Task::mine) return {"is this node, which runs without --mine"};
    if (view.is_mining && !info.hsm_fails)
        return {"is this node, which makes " + std::to_string(info.attempts_per_second) +
                    " attempts per second at the difficulty " +
                    std::to_string(chain::next_difficulty(chain::header_parent(*view.tip),
                                                          view.tip->params())),
                true};
    if (view.pauses.has(engine::Pause::saving_behind))
        return {"is this node, which waits until its disk has saved the final blocks"};
    if (view.ready_peers == 0 && !info.alone && !view.is_only_miner)
        return {"is this node, which waits for a peer"};
    return {"is this node, which has paused its miner"};
}

MinerState state_of_miner(const engine::View& view, const NodeInfo& info,
                          const ledger::Wallet& miner, bool is_own,
                          ledger::ValidationCache& cache) {
    const auto last = view.tip->header().iat;
    const auto next = std::max(view.now, base::Time{last.seconds + 1});
    if (!chain::may_mine_next(*view.tip, miner.key.id(), next, cache))
        return {"has mined a recent block, so miner_spacing makes it wait for another miner, or "
                "until " +
                base::utc_text({last.seconds + chain::kSpacingSeconds + 1})};
    if (is_own) return state_of_own_miner(view, info);
    if (is_connected_member(view, miner.id))
        return {"is connected but sends no block, so run `jotchain status` there", true};
    if (find_running_site(view, miner.id) != nullptr)
        return {"runs but sends no block, so run `jotchain status` there", true};
    return {"is not connected to this node"};
}

/// A node whose clock is ahead learns that from the blocks of other miners (engine::ClockCheck).
/// Without such blocks, the only sign is that its peers do not take its own.
std::string refused_blocks_advice(const engine::View& view) {
    if (!view.miner || !view.peers_stuck_since) return {};
    const auto seconds = view.now.seconds - view.peers_stuck_since->seconds;
    const auto first = view.best_peer_height.next();
    // A peer that has not got the genesis file or its snapshot yet announces the height 0.
    if (seconds <= kPeersStuckSecondsMax || view.best_peer_height.value == 0 ||
        view.tip->summary_at(first).miner() != *view.miner)
        return {};
    return "For " + base::duration_text(seconds) + ", no peer has accepted block " +
           std::to_string(first.value) +
           ", which this node has mined. The clock of this machine may be ahead: it shows " +
           base::utc_text(view.now) + ". If that is right, run `jotchain status` on the peers.";
}

}  // namespace

bool is_connected_member(const engine::View& view, const base::WalletId& wallet) {
    return std::ranges::any_of(view.members | std::views::values,
                               [&](const auto& member) { return member.wallet == wallet; });
}

std::string pending_advice(const engine::View& view, const NodeInfo& info) {
    const auto& tip = *view.tip;
    const auto seconds = view.now.seconds - view.pending_since.seconds;
    if (view.pending_count == 0 ||
        seconds <=
            std::max(kPendingSecondsMin, kPendingIntervalsMax * tip.params().interval_seconds))
        return {};
    const auto own = find_own_wallet(view, info);
    const auto is_own = [&](const base::WalletId& id) { return own && own->id == id; };
    auto miners = ledger::wallets_with_role(tip.state, "miner");
    std::ranges::stable_partition(miners, [&](const base::WalletId& id) {
        return is_own(id) || is_connected_member(view, id);
    });
    ledger::ValidationCache cache;
    std::string text = "Transactions have waited " + base::duration_text(seconds) + " for a block.";
    for (const auto& id : miners | std::views::take(kMinersShownMax)) {
        const auto miner = ledger::find_wallet(tip.state, id);
        const auto state = state_of_miner(view, info, *miner, is_own(id), cache);
        if (state.may_be_searching && seconds <= kSearchSecondsMax) return {};
        text += " The miner " + miner->name + ' ' + state.text + '.';
    }
    if (miners.size() > kMinersShownMax)
        text += " The network has " + std::to_string(miners.size()) + " miners.";
    return text + " Make sure that a wallet that may mine has a node that runs with --mine and is "
                  "connected to this one.";
}

std::string clock_advice(const engine::View& view) {
    if (view.clock_error != 0)
        return engine::describe_clock_error(view.clock_error) +
               " Set it, for example with `timedatectl set-ntp true`.";
    if (!view.pauses.has(engine::Pause::clock_behind)) return refused_blocks_advice(view);
    return describe_future_block(view);
}

std::string slow_miner_advice(const engine::View& view) {
    if (view.pending_count == 0 || view.block_age <= engine::kSignerAheadSeconds ||
        view.now.seconds - view.pending_since.seconds <= engine::kSignerAheadSeconds)
        return {};
    return fmt::format(
        "Transactions wait, and new blocks are {} old when they arrive. So the clock of the miner "
        "{} may be behind, or that of this machine ahead. A miner takes no transaction that was "
        "signed in its future. Check both clocks with `timedatectl`.",
        base::duration_text(view.block_age),
        ledger::find_wallet(view.tip->state, view.tip->miner_wallet).value().name);
}

std::string warn_of_empty_blocks(const engine::View& view) {
    // A change of the parameters or of the witnesses needs fewer.
    constexpr std::int64_t kEmptyBlocksMax = 200;
    constexpr std::int64_t kRecentBlocks = 10;
    const auto& tip = *view.tip;
    if (tip.height().value - std::max(tip.last_transaction, tip.first_height()).value <
        kEmptyBlocksMax)
        return {};
    const auto are_fast = [&](std::int64_t blocks) {  // ten times as fast as in an idle network
        const auto since = tip.summary_at({tip.height().value - blocks}).header().iat;
        return 10 * (view.now.seconds - since.seconds) < blocks * engine::kIdleSeconds;
    };
    if (!are_fast(kRecentBlocks) || !are_fast(kEmptyBlocksMax)) return {};
    return fmt::format(
        "The chain keeps growing without transactions, which fills the disk of every node. The "
        "last block is from {}. Run `jotchain status` on that node and on the witnesses. If they "
        "name no cause, upgrade that node, or let an admin take its role miner.",
        name_of_wallet(tip.state, tip.miner_wallet));
}

bool may_be_mining(const engine::View& view, const NodeInfo& info, const base::WalletId& wallet) {
    if (const auto own = find_own_wallet(view, info); own && own->id == wallet)
        return info.task == NodeInfo::Task::mine;
    if (const auto* site = find_running_site(view, wallet)) return site->would_mine();
    return is_connected_member(view, wallet) ||
           (view.ready_peers > 0 && view.tip->miner_wallet == wallet &&
            view.now.seconds - view.tip->header().iat.seconds < kPendingSecondsMin);
}

std::optional<base::Json> describe_write_obstacle(const engine::View& view, const NodeInfo& info) {
    const auto describe = [](const char* cause, base::Json::Array miners = {}) {
        return base::Json::object({{"cause", cause}, {"miners", std::move(miners)}});
    };
    if (view.pauses.has(engine::Pause::low_disk) || info.storage.is_disk_full)
        return describe("disk");
    if (view.pauses.has(engine::Pause::clock_jump) || view.pauses.has(engine::Pause::clock_behind))
        return describe("clock");
    // A miner that is not connected may be reachable through a peer.
    const auto waited =
        view.now.seconds - (view.pending_count > 0
                                ? view.pending_since.seconds
                                : view.tip->header().iat.seconds + engine::kIdleSeconds);
    if ((view.ready_peers > 0 && waited <= kAbsentSeconds) || view.is_catching_up ||
        view.now.seconds - info.started.seconds <= kAbsentSeconds)
        return std::nullopt;
    base::Json::Array names;
    for (const auto& id : ledger::wallets_with_role(view.tip->state, "miner")) {
        if (may_be_mining(view, info, id)) return std::nullopt;
        if (names.size() < kMinersShownMax)
            names.emplace_back(ledger::find_wallet(view.tip->state, id).value().name);
    }
    return describe("no_miner", std::move(names));
}

}  // namespace api
