// SPDX-License-Identifier: Apache-2.0
#include "engine/files.hpp"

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

void Files::add(const wire::FileOffer& file, std::int64_t bytes) {
    if (const auto number = chain::segment_number(file.name))
        segments_.insert_or_assign(*number, file);
    else
        exported_ = {file, bytes};
}

bool Files::has_better_than(const wire::FileOffer& file) const {
    const auto number = chain::segment_number(file.name);
    if (!number) return exported_.has_value();
    const auto own = segments_.find(*number);
    return *number < next_segment_ || (own != segments_.end() && own->second == file);
}

std::optional<Files::NewSegment> Files::take_final_segment(const chain::Chain& chain) {
    const auto segment = chain::find_segment(*chain.final(), next_segment_);
    if (!segment) return std::nullopt;
    ++next_segment_;
    std::optional<base::TorrentId> replaced;
    if (const auto other = segments_.find(segment->number); other != segments_.end()) {
        if (other->second.id == segment->id) return std::nullopt;
        replaced = other->second.id;
    }
    const auto last = chain.find(chain.final()->ancestor(segment->last)->id());
    return NewSegment{
        {chain::segment_name(segment->number), segment->id, segment->first, segment->last},
        last,
        replaced};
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

void FileCheck::add(chain::ValidBlockPtr block) {
    if (!first_) first_ = block->height();
    if (last_ && !fault_ && block->parent != last_)
        fail({Fault::unknown_parent, "block " + std::to_string(block->height().value)});
    last_ = std::move(block);
}

base::RuleResult<wire::FileOffer> FileCheck::finish(const FileEnd& end) const {
    if (fault_) return *fault_;
    if (end.fault) return *end.fault;
    if (!first_) return Refusal{Fault::block_shape, "the file is empty"};
    const auto& segment = last_->segments;
    const auto number = chain::segment_number(end.name);
    if (number && (segment.number != *number || segment.complete_id != end.id))
        return Refusal{Fault::wrong_segment, end.name};
    return wire::FileOffer{end.name, end.id, *first_, last_->height()};
}

}  // namespace engine
