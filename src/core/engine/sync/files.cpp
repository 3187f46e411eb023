// SPDX-License-Identifier: Apache-2.0
#include "engine/sync/files.hpp"

#include <iterator>
#include <utility>

namespace engine {

using base::Fault;
using base::Refusal;

std::int64_t file_bytes_max(const ledger::Params& params) {
    return params.segment_bytes_max + params.block_bytes_max;
}

std::int64_t first_segment(const std::vector<wire::FileOffer>& files) {
    for (const auto& file : files)
        if (const auto number = chain::segment_number(file.name)) return *number;
    return -1;
}

wire::FileOffer offer_of(const chain::Segment& segment) {
    return {chain::segment_name(segment.number), segment.id, segment.first, segment.last};
}

Files::Files(const chain::BlockSummary& saved)
    : next_segment_{saved.segments.number + (saved.segments.complete_id ? 1 : 0)} {}

void Files::add(const wire::FileOffer& file, std::int64_t bytes) {
    if (const auto number = chain::segment_number(file.name))
        segments_.insert_or_assign(*number, file);
    else
        exported_ = {file, bytes};
}

bool Files::wants_download(const wire::FileOffer& file) const {
    return !chain::segment_number(file.name) && !exported_;
}

std::vector<Files::NewSegment> Files::take_saved_segments(const chain::ValidBlock& saved) {
    std::vector<NewSegment> found;
    while (const auto segment = chain::find_segment(saved, next_segment_)) {
        const auto other = segments_.find(next_segment_++);
        if (other == segments_.end())
            found.push_back({offer_of(*segment), std::nullopt});
        else if (other->second.id != segment->id)
            found.push_back({offer_of(*segment), other->second.id});
    }
    return found;
}

std::vector<wire::FileOffer> Files::offers_for(base::Height height,
                                               const ledger::Params& params) const {
    std::vector<wire::FileOffer> files;
    if (exported_ && exported_->bytes <= file_bytes_max(params)) files.push_back(exported_->file);
    // The newest segments, but for a peer that lacks older ones those from its height on.
    auto from = segments_.end();
    for (auto left = wire::kFilesMax - files.size(); left > 0 && from != segments_.begin(); --left)
        --from;
    while (from != segments_.begin() && std::prev(from)->second.last > height) --from;
    for (; from != segments_.end() && files.size() < wire::kFilesMax; ++from)
        files.push_back(from->second);
    return files;
}

std::vector<wire::FileOffer> Files::list(const chain::ValidBlock& tip) const {
    auto files = offers_for(tip.height(), tip.params());
    if (exported_ && exported_->bytes > file_bytes_max(tip.params()))
        files.push_back(exported_->file);
    return files;
}

void FileCheck::add(const chain::BlockSummary& block) {
    if (first_ && is_complete_ && !fault_ && block.header().prev != last_.id)
        fail({Fault::unknown_parent, "block " + std::to_string(block.height().value)});
    if (!first_) first_ = block.height();
    last_ = {block.height(), block.id()};
    position_ = block.segments;
    if (!position_.is_known) is_complete_ = false;
}

base::RuleResult<wire::FileOffer> FileCheck::finish(const FileEnd& end) const {
    if (fault_) return *fault_;
    if (end.fault) return *end.fault;
    if (!first_ && is_complete_) return Refusal{Fault::block_shape, "the file is empty"};
    const auto number = chain::segment_number(end.name);
    if (number && is_complete_ && (position_.number != *number || position_.complete_id != end.id))
        return Refusal{Fault::wrong_segment, end.name};
    return wire::FileOffer{end.name, end.id, first_.value_or(last_.height), last_.height};
}

}  // namespace engine
