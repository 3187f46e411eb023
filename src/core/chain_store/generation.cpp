// SPDX-License-Identifier: Apache-2.0
#include "chain_store/generation.hpp"

#include <utility>

#include "ledger/state_version.hpp"

namespace chain_store {

namespace {

constexpr std::size_t kStepEntryBytes = kSummedBytes<StepEntry>;

std::uint64_t offset_of_step_entry(base::Height base, base::Height height) {
    return static_cast<std::uint64_t>(height.value - base.value) * kStepEntryBytes;
}

StepEntry parse_step_entry(std::string_view bytes, base::Height height,
                           const ledger::DamageReporter& damage) {
    const auto entry = read_summed<StepEntry>(bytes);
    if (!entry || entry->height != height) damage.report();
    return *entry;
}

ledger::State state_in_files(std::shared_ptr<const ledger::BaseFile> base,
                             ledger::CheckedBytes log) {
    return ledger::State{
        std::make_shared<ledger::StateVersion>(std::move(base), ledger::StateLog{std::move(log)})};
}

class MappedStates final : public SavedStates {
  public:
    MappedStates(std::shared_ptr<const ledger::BaseFile> base, ledger::CheckedBytes log,
                 const disk::File& index, ledger::DamageReporter index_damage, base::Height last)
        : base_{std::move(base)},
          log_{std::move(log)},
          index_{index.map(offset_of_step_entry(base_->footer().height, last.next()))},
          index_damage_{std::move(index_damage)},
          last_{last} {}

    [[nodiscard]] base::Height base_height() const override { return base_->footer().height; }
    [[nodiscard]] base::Height last_height() const override { return last_; }
    [[nodiscard]] std::optional<ledger::State> state(base::Height height) const override {
        if (height < base_height() || height > last_) return std::nullopt;
        const char* bytes = index_.get() + offset_of_step_entry(base_height(), height);
        const auto entry = parse_step_entry({bytes, kStepEntryBytes}, height, index_damage_);
        return state_in_files(base_, log_.up_to(entry.log_end));
    }

  private:
    std::shared_ptr<const ledger::BaseFile> base_;
    ledger::CheckedBytes log_;
    disk::Mapping index_;
    ledger::DamageReporter index_damage_;
    base::Height last_;
};

}  // namespace

void Generation::create_log(GenerationFolder& folder, const BaseDescription& base,
                            std::uint64_t records) {
    SummedFile{folder, state_log_name(base.height)}.sync();
    const auto index = folder.disk().create(folder.path_of(step_index_name(base.height)));
    index->append(write_summed(StepEntry{base.height, base.block, {base.height, records}}));
    index->sync();
}

Generation::Generation(GenerationFolder& folder, const BaseDescription& base, base::Height last)
    : description_{base},
      index_damage_{folder.reporter_for(step_index_name(base.height))},
      index_{folder.open(step_index_name(base.height),
                         offset_of_step_entry(base.height, last.next()))},
      last_synced_{entry(last)},
      base_{folder, base_file_name(base.height), base.end},
      log_{folder, state_log_name(base.height), last_synced_.log_end},
      base_reader_{std::make_shared<ledger::BaseFile>(base_.bytes())} {
    if (base_reader_->footer().height != base.height) base_reader_->bytes().report_damage();
    publish(last_synced_);
}

StepEntry Generation::entry(base::Height height) const {
    const auto offset = offset_of_step_entry(description_.height, height);
    return parse_step_entry(index_->read_at(offset, kStepEntryBytes), height, index_damage_);
}

ledger::State Generation::state_for_scan(base::Height height) {
    auto log = log_.bytes().up_to(entry(height).log_end);
    log.forget_checks();
    return state_in_files(std::make_shared<ledger::BaseFile>(base_.bytes_for_scan()),
                          std::move(log));
}

void Generation::append(const StepEntry& entry, const ledger::State& state) {
    JOT_ASSERT(entry.height == last_.entry.height.next());
    last_ = {entry, state.moved_onto(last_.state)};
    unsynced_.push_back(last_);
}

void Generation::append_unsynced_of(const Generation& other) {
    for (const auto& appended : other.unsynced_) append(appended.entry, appended.state);
}

void Generation::sync() {
    if (unsynced_.empty()) return;
    for (; written_steps_ < unsynced_.size(); ++written_steps_) {
        auto& next = unsynced_[written_steps_];
        log_.append(*next.state.version().log().last_step());
        next.entry.log_end = log_.end();
        unwritten_entries_ += write_summed(next.entry);
    }
    index_->append(unwritten_entries_);
    unwritten_entries_.clear();
    // The order of the syncs does not matter, because the caller commits the height after them.
    log_.sync();
    index_->sync();
    publish(unsynced_.back().entry);
    unsynced_.clear();
    written_steps_ = 0;
}

void Generation::publish(const StepEntry& last) {
    auto states = std::make_shared<MappedStates>(base_reader_, log_.bytes(), *index_, index_damage_,
                                                 last.height);
    last_ = {last, *states->state(last.height)};
    last_synced_ = last;
    saved_ = std::move(states);
}

bool Generation::check_next_part(std::uint64_t bytes) {
    if (checked_.base_bytes < base_.size()) {
        checked_.base_bytes += base_.read_pages(checked_.base_bytes, bytes).size();
        return false;
    }
    // An incomplete page ends the check of the log, even if the log has grown since.
    if (checked_.log_bytes < log_.size() && checked_.log_bytes % ledger::kPageBytes == 0) {
        checked_.log_bytes += log_.read_pages(checked_.log_bytes, bytes).size();
        return false;
    }
    for (std::uint64_t done = 0; done < bytes; done += kStepEntryBytes) {
        if (entry({description_.height.value + checked_.entries}).height == last_synced_.height) {
            checked_ = {};
            return true;
        }
        ++checked_.entries;
    }
    return false;
}

}  // namespace chain_store
