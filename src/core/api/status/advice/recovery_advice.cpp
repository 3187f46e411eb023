// SPDX-License-Identifier: Apache-2.0
#include "api/status/advice/recovery_advice.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <algorithm>
#include <ranges>
#include <set>

#include "api/status/wallet_names.hpp"
#include "base/time_text.hpp"
#include "private_data/snapshot.hpp"

namespace api {

namespace {

std::string name_of_peer(const engine::View& view, const NodeInfo& info, wire::PeerId peer) {
    if (const auto member = view.members.find(peer); member != view.members.end())
        return "The node of " + name_of_wallet(view.tip->state, member->second.wallet);
    const auto known = std::ranges::find(info.peers, peer.value, &PeerInfo::connection);
    return known == info.peers.end() ? "A peer" : "The peer " + known->address;
}

std::string block_text(base::Height height, const base::BlockId& id) {
    return std::to_string(height.value) + '.' + id.hex();
}

}  // namespace

std::string clock_jump_advice(const engine::View& view) {
    // Newer blocks are likely to confirm the time.
    if (view.clock_jump == 0 || view.is_catching_up || view.is_downloading) return {};
    return "The clock of this machine shows " +
           base::utc_text({view.now.seconds + view.clock_jump}) + ", which is " +
           base::duration_text(view.clock_jump) +
           " later than this node has expected. Either the clock has jumped, or the node was off "
           "for a long time. It does not mine, vote or accept transactions until another member "
           "confirms the time. If the time is wrong, set the clock, and the node continues by "
           "itself. If it is right, run `jotchain resume`.";
}

std::string conflict_advice(const engine::View& view, const NodeInfo& info) {
    if (view.conflicts.empty()) return {};
    const auto& [peer, theirs] = *view.conflicts.begin();
    return name_of_peer(view, info, peer) + " has other final blocks from block " +
           std::to_string(theirs.height.value) +
           " on. The network may have two final chains, and waiting does not help. Stop "
           "submitting, and agree with the other operators on one chain. To keep the chain of this "
           "node, stop the other node and run `jotchain chain pin " +
           block_text(theirs.height, view.final->id_at(theirs.height)) +
           "` there. To take the other chain, stop this node and run `jotchain chain pin " +
           block_text(theirs.height, theirs.id) + "`. See \"Two final chains\" in OPERATIONS.md.";
}

std::string missing_pin_advice(const engine::View& view) {
    if (!view.missing_pin || view.is_catching_up || view.is_downloading) return {};
    return "This node has not got its pinned block " +
           block_text(view.missing_pin->height, view.missing_pin->id) +
           " yet, and does not mine. Make sure that a node with this block is connected. If the "
           "pin is wrong, pin "
           "another block, or stop the node and delete pinned.json.";
}

std::string vote_recovery_advice(const engine::View& view) {
    const bool is_restored = view.pauses.has(engine::Pause::vote_recovery);
    if (view.awaited.empty() && !is_restored) return {};
    if (view.awaited.empty())
        return "This node was restored from a backup. It neither mines nor votes until it has the "
               "blocks and votes of every peer that it can reach, which takes at least 20 seconds. "
               "If it takes longer, its log says what it waits for, and whether it needs a start "
               "with --only-member.";
    return std::string{is_restored
                           ? "This node was restored from a backup, and neither mines nor votes."
                           : "This node does not vote, because votes.json was missing."} +
           " It waits for the nodes of these members, which may have its earlier votes: " +
           list_wallet_names(view.tip->state, view.awaited) +
           ". Start them, or pass their addresses with --peer. If each of them is gone for good, "
           "or has a final block that is newer than the loss of this node, restart this one once "
           "with --only-member.";
}

std::string unfinal_memory_advice(const engine::View& view) {
    if (!view.is_unfinal_memory_full) return {};
    return "This node accepts no transactions, because the blocks that are not final need " +
           std::to_string(view.unfinal_bytes >> 20) +
           " MiB of memory. It still takes votes, and the actions with which admins restore "
           "finality. If the machine has more memory, you can raise --unfinal-limit.";
}

std::vector<std::string> deposit_advice(const engine::View& view) {
    const auto& values = view.private_values;
    if (values == nullptr) return {};
    std::vector<std::string> texts;
    const auto& [limit, largest] = values->deposit_use;
    for (const auto& [wallet, bytes] : largest | std::views::take(kNamesShownMax))
        texts.push_back(fmt::format(
            "The encrypted private values that this node keeps for {} use {} % of its "
            "--deposit-limit of {} MiB. Above it, their new values get no copy here. Raise the "
            "limit, and restart this node.",
            name_of_wallet(view.tip->state, wallet), (100 * bytes + limit / 2) / limit,
            limit >> 20));
    std::set<std::string> keepers;
    for (const auto& wallet : values->full_keepers | std::views::take(kNamesShownMax))
        keepers.insert(name_of_wallet(view.tip->state, wallet));
    if (!keepers.empty() && values->only_here > 0)
        texts.push_back(fmt::format(
            "Private values without a recoverable copy on another node: {}. The node of {} takes "
            "no more encrypted copies, so it has probably reached its --deposit-limit, by default "
            "{} MiB. Ask its operator to raise it, or run a second node that may read the values.",
            values->only_here, fmt::join(keepers, ", "), private_data::kDepositBytesMax >> 20));
    return texts;
}

std::string copies_advice(const engine::View& view) {
    const auto& values = view.private_values;
    if (values == nullptr || !values->lacks_copies || !values->full_keepers.empty()) return {};
    return "Private values without a recoverable copy on another node: " +
           std::to_string(values->only_here) +
           (values->circumstances.backup_time
                ? fmt::format(
                      ". The last backup lacks {} of them, which may be lost if this disk fails.",
                      values->since_backup)
                : ". If this disk fails, they may be lost.") +
           " Start or connect the node of another member "
           "that may read them, and this node copies them by itself." +
           (values->circumstances.has_backup
                ? " If this node may read them, the node of any member will do. A backup that you "
                  "have copied elsewhere counts after `jotchain backups confirm DIR`."
                : " Or run `jotchain backup`: this node can then recover the values that it may "
                  "read from the node of any member.");
}

}  // namespace api
