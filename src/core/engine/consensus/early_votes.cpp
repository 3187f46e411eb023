// SPDX-License-Identifier: Apache-2.0
#include "engine/consensus/early_votes.hpp"

#include <algorithm>
#include <utility>

namespace engine {

bool EarlyVotes::contains(const ledger::Vote& vote) const {
    const auto votes = votes_.find(vote.jws.kid);
    return votes != votes_.end() &&
           std::ranges::find(votes->second, vote.id, &ledger::Vote::id) != votes->second.end();
}

void EarlyVotes::add(ledger::Vote vote) {
    auto& votes = votes_[vote.jws.kid];
    votes.push_back(std::move(vote));
    if (votes.size() <= kEarlyVotesMax) return;
    votes.erase(std::ranges::min_element(
        votes, {}, [](const ledger::Vote& own) { return own.target.height; }));
}

std::vector<std::string> EarlyVotes::take(const base::BlockId& target) {
    std::vector<std::string> tokens;
    for (auto& [witness, votes] : votes_)
        std::erase_if(votes, [&](const ledger::Vote& vote) {
            if (vote.target.id != target) return false;
            tokens.push_back(vote.token);
            return true;
        });
    return tokens;
}

void EarlyVotes::remove_up_to(base::Height final) {
    for (auto& [witness, votes] : votes_)
        std::erase_if(votes, [&](const ledger::Vote& vote) { return vote.target.height <= final; });
    std::erase_if(votes_, [](const auto& witness) { return witness.second.empty(); });
}

}  // namespace engine
