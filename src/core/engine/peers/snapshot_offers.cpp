// SPDX-License-Identifier: Apache-2.0
#include "engine/peers/snapshot_offers.hpp"

#include <algorithm>

#include "chain/snapshot_offer.hpp"

namespace engine {

namespace {

constexpr std::size_t kCachedOffersMax = 4;

}  // namespace

void SnapshotOffers::set_files(std::vector<chain::SnapshotFile> files) {
    files_ = std::move(files);
    offers_.clear();
}

SnapshotOffers::Answer SnapshotOffers::answer(const wire::GetSnapshot& request,
                                              const chain::ValidBlock& tip) {
    // A node that has started from a snapshot lacks the blocks for the proof.
    if (files_.empty() || request.start > tip.finality.final || tip.first_height().value > 0)
        return {};
    Answer answer;
    const auto cached = offers_.find(request.start);
    // The offer must not change between its parts.
    if (cached == offers_.end() || (request.from == 0 && !cached->second.is_newest &&
                                    cached->second.final != tip.finality.final)) {
        if (cached == offers_.end() && offers_.size() == kCachedOffersMax)
            offers_.erase(offers_.begin());
        offers_[request.start] = make_offer(request.start, tip);
        answer.was_computed = true;
    }
    const auto& bytes = offers_.at(request.start).bytes;
    const auto from = std::min(static_cast<std::size_t>(request.from), bytes.size());
    answer.part = {bytes.substr(from, wire::kLinesBytesMax),
                   bytes.size() - from > wire::kLinesBytesMax};
    return answer;
}

SnapshotOffers::CachedOffer SnapshotOffers::make_offer(base::Height start,
                                                       const chain::ValidBlock& tip) const {
    for (const auto& file : files_) {
        const auto offer = chain::make_snapshot_offer(tip, start, file);
        if (!offer) continue;
        auto bytes = chain::encode_snapshot_offer(*offer);
        if (bytes.size() <= chain::kSnapshotOfferBytesMax)
            return {std::move(bytes), tip.finality.final, file == files_.front()};
    }
    return {{}, tip.finality.final, false};
}

}  // namespace engine
