// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <string>
#include <vector>

#include "chain/snapshot_file.hpp"
#include "chain/valid_block.hpp"
#include "wire/messages.hpp"

namespace engine {

/// Answers newcomers who ask for a snapshot.  Making an offer reads old blocks, so the class keeps
/// the offers for the last few blocks that newcomers have trusted.
class SnapshotOffers {
  public:
    /// The newest file comes first.
    void set_files(std::vector<chain::SnapshotFile> files);

    struct Answer {
        wire::SnapshotPart part;
        bool was_computed = false;  // the offer was not in the cache
    };
    Answer answer(const wire::GetSnapshot& request, const chain::ValidBlock& tip);

  private:
    struct CachedOffer {
        std::string bytes;       // empty if no file can be proven
        base::Height final;      // according to the tip for which the offer was made
        bool is_newest = false;  // it offers the newest file, so later blocks cannot improve it
    };
    [[nodiscard]] CachedOffer make_offer(base::Height start, const chain::ValidBlock& tip) const;

    std::vector<chain::SnapshotFile> files_;
    std::map<base::Height, CachedOffer> offers_;  // by the height of the trusted block
};

}  // namespace engine
