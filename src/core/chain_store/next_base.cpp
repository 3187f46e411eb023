// SPDX-License-Identifier: Apache-2.0
#include "chain_store/next_base.hpp"

#include <algorithm>
#include <utility>

namespace chain_store {

namespace {

/// One sync of gigabytes would delay the syncs of new blocks.
constexpr std::uint64_t kUnsyncedBaseBytesMax = 32 << 20;

}  // namespace

NextBase::NextBase(GenerationFolder& folder, const ledger::State& state, base::Height height,
                   const base::BlockId& block)
    : folder_{&folder},
      height_{height},
      block_{block},
      records_{state.version().footer().records},
      writer_{state, height, block},
      file_{folder, base_file_name(height)} {}

bool NextBase::write_step(std::uint64_t bytes) {
    const auto is_complete = [&] { return writer_.section() == ledger::BaseWriter::end_; };
    for (const auto goal = file_.size() + bytes; file_.size() < goal && !is_complete();) {
        if (!waiting_.empty() && waiting_.begin()->first < writer_.section())
            copy_waiting_section(bytes);
        else
            write_part(bytes);
    }
    if (is_complete() || file_.size() - synced_bytes_ >= kUnsyncedBaseBytesMax) {
        file_.sync();
        synced_bytes_ = file_.size();
    }
    if (is_complete()) Generation::create_log(*folder_, description(), records_);
    return is_complete();
}

void NextBase::write_part(std::uint64_t bytes) {
    const std::size_t present = writer_.section();
    const auto part = writer_.write_part(bytes);
    file_.append(part.at(present));
    for (auto number = present + 1; number < part.size(); ++number) {
        if (part.at(number).empty()) continue;
        auto& section = waiting_[number];
        section.rest += part.at(number);
        if (section.rest.size() < bytes) continue;
        if (section.file == nullptr) {
            const auto name = base_file_name(height_) + ".part" + std::to_string(number);
            section.file = std::make_unique<SummedFile>(*folder_, name);
        }
        section.file->append(std::exchange(section.rest, {}));
    }
}

void NextBase::copy_waiting_section(std::uint64_t bytes) {
    auto& section = waiting_.begin()->second;
    if (section.file != nullptr && section.copied_bytes < section.file->size()) {
        const auto pages = section.file->read_pages(section.copied_bytes, bytes);
        file_.append(pages);
        section.copied_bytes += pages.size();
    } else {
        file_.append(section.rest);
        waiting_.erase(waiting_.begin());
    }
}

NextGeneration::NextGeneration(GenerationFolder& folder, Generation& present)
    : folder_{&folder},
      present_{&present},
      due_{present.entry(present.last_synced().schedule.due)},
      base_{folder, present.state_for_scan(due_.height), due_.height, due_.block} {}

std::unique_ptr<Generation> NextGeneration::write_step(std::uint64_t bytes) {
    const auto log_bytes = present_->last_synced().log_end.size;
    const auto growth = log_bytes - std::exchange(present_log_bytes_, log_bytes);
    if (next_ == nullptr) {
        if (base_.write_step(bytes))
            next_ = std::make_unique<Generation>(*folder_, base_.description(), due_.height);
        return nullptr;
    }
    // A step applies more than was saved since the previous one, so the switch always ends.
    const auto goal = applied_bytes() + growth + bytes;
    while (applied_bytes() < std::min(goal, log_bytes)) apply_later_blocks(bytes);
    if (applied_bytes() < log_bytes) return nullptr;
    next_->append_unsynced_of(*present_);
    return std::move(next_);
}

std::uint64_t NextGeneration::applied_bytes() const {
    return present_->entry(next_->last_appended().height).log_end.size;
}

void NextGeneration::apply_later_blocks(std::uint64_t bytes) {
    const auto goal = std::min(applied_bytes() + bytes, present_log_bytes_);
    for (StepEntry entry; entry.log_end.size < goal;) {
        entry = present_->entry(next_->last_appended().height.next());
        next_->append(entry, *present_->saved()->state(entry.height));
    }
    next_->sync();
}

std::uint64_t NextGeneration::written_bytes() const {
    return base_.description().end.size +
           (next_ == nullptr ? 0 : next_->last_synced().log_end.size);
}

}  // namespace chain_store
