// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "chain/draft.hpp"
#include "miner/miner.hpp"

namespace node {

/// The last drafts that were given to the miner.  A nonce for any of them makes a valid block, so
/// the miner can change to a new draft and still use a nonce that it finds for an earlier one.
class MinerJobs {
  public:
    static constexpr std::size_t kDraftsMax = 4;

    /// Adds a draft and returns the job for the miner.  Removes drafts on other parents.
    miner::Job add(chain::Draft draft) {
        if (!drafts_.empty() && drafts_.begin()->second.parent != draft.parent) drafts_.clear();
        if (drafts_.size() >= kDraftsMax) drafts_.erase(drafts_.begin());
        const miner::Job job{next_++, chain::draft_protected_header(draft.miner),
                             chain::payload_before_nonce(draft.header), draft.attempts()};
        drafts_.emplace(job.number, std::move(draft));
        return job;
    }
    /// Returns the draft to which the nonce belongs, or nullopt if it was removed.  Removes all
    /// drafts, because another one would make a second block on the same parent.
    std::optional<chain::Draft> take(const miner::Solution& solution) {
        auto found = drafts_.extract(solution.number);
        if (!found) return std::nullopt;
        drafts_.clear();
        return std::move(found.mapped());
    }
    void clear() { drafts_.clear(); }

  private:
    std::map<std::uint64_t, chain::Draft> drafts_;
    std::uint64_t next_ = 1;
};

}  // namespace node
