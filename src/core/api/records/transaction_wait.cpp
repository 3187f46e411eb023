// SPDX-License-Identifier: Apache-2.0
#include "api/records/transaction_wait.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "api/handler_checks.hpp"
#include "ledger/members.hpp"

namespace api {

namespace {

std::optional<WaitGoal> parse_wait_goal(std::string_view text) {
    for (const auto goal : {WaitGoal::block, WaitGoal::saved, WaitGoal::final})
        if (text == name_of(goal)) return goal;
    return std::nullopt;
}

/// Without a leader, finality needs further searches for a nonce.  That is always so in version 1.
bool expects_finality_at_once(const engine::View& view, const chain::ExecutedBlock& block) {
    return view.leader && !view.is_leader_late && view.finality_pending &&
           view.now.seconds - block.header().iat.seconds <= kLateFinalitySeconds;
}

}  // namespace

std::string_view name_of(WaitGoal goal) {
    switch (goal) {
        case WaitGoal::block: return "block";
        case WaitGoal::saved: return "saved";
        case WaitGoal::final: return "final";
    }
    std::unreachable();
}

std::expected<std::optional<TransactionWait>, std::string> parse_wait(const Request& request) {
    if (!request.query.contains("wait=")) return std::nullopt;
    const auto subject = request.route.policy().subject;
    const bool is_submission = subject == Subject::transaction;
    if (!is_submission && subject != Subject::transaction_id) return std::nullopt;
    const auto goals = query_values(request.query, "wait");
    if (goals && goals->empty()) return std::nullopt;
    const auto goal = goals && goals->size() == 1 ? parse_wait_goal(goals->front()) : std::nullopt;
    if (!goal) return std::unexpected{"`wait` must be given once, as final, saved or block."};
    TransactionWait wait{*goal};
    if (const auto timeout = query_value(request.query, "timeout"))
        wait.seconds = parse_number(*timeout).value_or(-1);
    if (wait.seconds < 0 || wait.seconds > kWaitSecondsMax)
        return std::unexpected{fmt::format("`timeout` must be a whole number of seconds from 0 to "
                                           "{}. To wait longer, repeat the request.",
                                           kWaitSecondsMax)};
    if (is_submission) return wait;
    const auto id = base::id_from_hex<base::EntryId>(request.route.values.at("transaction"));
    if (!id) return std::unexpected{"With `wait`, the path must end with the id of a transaction."};
    wait.id = *id;
    return wait;
}

bool is_shared(const engine::View& view, const chain::ExecutedBlock& block) {
    if (view.is_only_miner || block.height() <= view.final->height()) return true;
    if (block.miner() != view.miner || view.tip->miner() != view.miner) return true;
    // The only miner may have replaced the key with which this node mines.
    if (!view.may_mine &&
        ledger::wallets_with_role(view.tip->state, "miner") == std::vector{block.miner_wallet})
        return true;
    return std::ranges::any_of(view.members, [&](const auto& member) {
        const auto* head = view.blocks.find(member.second.head.hash);
        return head != nullptr && (*head)->contains(block);
    });
}

bool is_wait_over(const engine::View& view, const base::EntryId& id, WaitGoal goal) {
    const auto* position = view.tip->find_entry(id);
    if (position == nullptr) {
        const auto dropped = std::ranges::find(*view.lost, id, &engine::LostTransaction::id);
        if (view.pending.find(id.hash) != nullptr || dropped == view.lost->end()) return false;
        // If a block has used its number, it is lost as soon as that block is final.
        const auto& transaction = **dropped;
        return transaction.is_lost(*view.final) ||
               ledger::last_seq(view.tip->state, transaction.wallet).seq < transaction.seq;
    }
    if (position->height <= view.final->height()) return true;
    if (goal == WaitGoal::final) return false;
    const auto& block = *view.tip->ancestor(position->height);
    return (goal == WaitGoal::block || !expects_finality_at_once(view, block)) &&
           is_shared(view, block);
}

bool may_end_waits(const engine::View& before, const engine::View& after) {
    const auto head = [](const auto& member) { return member.second.head; };
    return before.tip != after.tip || before.final != after.final || before.lost != after.lost ||
           before.now != after.now || before.is_leader_late != after.is_leader_late ||
           before.finality_pending != after.finality_pending ||
           !std::ranges::equal(before.members, after.members, {}, head, head);
}

}  // namespace api
