// SPDX-License-Identifier: Apache-2.0
#include "api/status/outlook.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdint>
#include <utility>

#include "api/status/advice.hpp"
#include "api/status/advice/mining_advice.hpp"
#include "api/status/sites.hpp"
#include "ledger/members.hpp"
#include "ledger/witnesses.hpp"

namespace api {

namespace {

constexpr std::int64_t kRecentVoteSeconds = 30;
constexpr std::int64_t kRecentCheckpointsMax = 16;

/// Returns the lists of voters that follow each other if each of them makes a block final.
std::vector<std::vector<base::KeyId>> follow_voters(const contract::RecordView& state,
                                                    const ledger::TxContext& context) {
    ledger::Overlay future{&state};
    auto finality = ledger::read_finality(future);
    std::vector<std::vector<base::KeyId>> lists(1, finality.voters);
    auto height = context.height;
    do {
        lists.push_back(finality.witnesses);
        finality.voters = finality.witnesses;
        finality.final = height;
        height = height.next();
        ledger::write_finality(future, finality);
        ledger::update_witnesses(future, height, context.params);
        finality = ledger::read_finality(future);
    } while (finality.witnesses != finality.voters);
    return lists;
}

/// The chain keeps the votes for the checkpoints above its last final block.
bool has_voted_lately(const engine::View& view, const base::KeyId& key) {
    const auto& tip = *view.tip;
    const auto interval = tip.params().checkpoint_interval;
    const auto newest = tip.height().value / interval;
    for (auto number = newest; number > newest - kRecentCheckpointsMax; --number) {
        const base::Height height{number * interval};
        if (height <= tip.finality.final ||
            view.now.seconds - tip.summary_at(height).header().iat.seconds > kRecentVoteSeconds)
            return false;
        if (std::ranges::binary_search(ledger::read_votes(tip.state, height), key)) return true;
    }
    return false;
}

/// Returns false if nothing suggests that a node votes with this key.
bool may_be_voting(const engine::View& view, const NodeInfo& info, const base::KeyId& key) {
    const auto wallet = find_key_owner(view.tip->state, key);
    if (!wallet) return false;
    const auto own_key = base::id_from_text<base::KeyId>(info.wallet);
    const auto own = own_key ? find_key_owner(view.tip->state, *own_key) : std::nullopt;
    if (own && own->id == wallet->id && view.witness != engine::WitnessStatus::none)
        return view.witness != engine::WitnessStatus::no_vote_history;
    if (!has_just_left(view, wallet->id) && has_voted_lately(view, key)) return true;
    const auto* site = find_running_site(view, wallet->id);
    return site != nullptr ? site->would_vote() : is_connected_member(view, wallet->id);
}

}  // namespace

Outlook::Outlook(const contract::RecordView& state, const ledger::TxContext& context,
                 ledger::ValidationCache& cache)
    : miners_{ledger::wallets_with_role(state, "miner")} {
    for (const auto& keys : follow_voters(state, context)) {
        auto& voters = lists_.emplace_back();
        for (const auto& key : keys)
            voters.push_back({key, ledger::find_voting_key(state, key, cache).has_value()});
    }
}

Outlook::Shortfall Outlook::find_shortfall(const IsRunning& is_running) const {
    Shortfall worst;
    for (const auto& voters : lists_) {
        auto absent = voters;
        std::erase_if(absent,
                      [&](const Voter& one) { return one.may_vote && is_running(one.key); });
        const auto missing = count_missing_votes(voters.size() - absent.size(), voters.size());
        if (missing > worst.votes) worst = {missing, std::move(absent)};
    }
    return worst;
}

std::string Outlook::explain_finality_stop(const Outlook& before, const engine::View& view,
                                           const NodeInfo& info) const {
    const auto join_names = [&](const Shortfall& shortfall, bool may_vote) {
        std::vector<std::string> names;
        for (const auto& voter : shortfall.absent) {
            const auto wallet = find_key_owner(view.tip->state, voter.key);
            if (voter.may_vote == may_vote)
                names.push_back(wallet ? wallet->name : base::text(voter.key));
        }
        return fmt::format("{}", fmt::join(names, ", "));
    };
    // A node that is off can return, but a revoked witness cannot vote for its own removal.
    const IsRunning all_run = [](const base::KeyId&) { return true; };
    if (const auto after = find_shortfall(all_run);
        after.votes > before.find_shortfall(all_run).votes)
        return fmt::format(
            "Without the votes of {}, no block can become final. An admin must first take the "
            "role with `jotchain roles NAME --take witness`. Its node must continue to vote "
            "until `jotchain wallet list` no longer shows it in the list of witnesses. If that "
            "cannot wait, add --force. When `jotchain status` reports the stall, an admin runs "
            "`jotchain finality recover NAME`.",
            join_names(after, false));
    const IsRunning runs = [&](const base::KeyId& key) { return may_be_voting(view, info, key); };
    const auto after = find_shortfall(runs);
    if (after.votes <= before.find_shortfall(runs).votes) return {};
    return fmt::format(
        "After this change, no block can become final without the votes of witnesses that seem to "
        "be off: {}. First start their nodes. Or take their role with `jotchain roles NAME --take "
        "witness`, and wait until `jotchain wallet list` no longer shows them in the list of "
        "witnesses. If they do run, or if the change cannot wait, add --force.",
        join_names(after, true));
}

std::string Outlook::explain_mining_stop(const Outlook& before, const engine::View& view,
                                         const NodeInfo& info) const {
    const auto mines = [&](const base::WalletId& id) { return may_be_mining(view, info, id); };
    if (std::ranges::any_of(miners_, mines)) return {};
    std::vector<std::string> names;
    for (const auto& id : before.miners_)
        if (mines(id)) names.push_back(ledger::find_wallet(view.tip->state, id).value().name);
    if (names.empty()) return {};
    return fmt::format(
        "Without {}, this node knows of no miner that runs. Nothing could be saved, not even a "
        "change that undoes this one. First start the node of another miner with --mine, and "
        "connect it. If one runs already, add --force.",
        fmt::join(names, ", "));
}

std::string Outlook::explain_stop(const Outlook& before, const engine::View& view,
                                  const NodeInfo& info) const {
    auto reason = explain_finality_stop(before, view, info);
    return reason.empty() ? explain_mining_stop(before, view, info) : reason;
}

}  // namespace api
