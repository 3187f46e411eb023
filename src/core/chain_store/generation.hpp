// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>

#include "chain_store/generation_format.hpp"
#include "chain_store/generations.hpp"
#include "chain_store/summed_file.hpp"
#include "ledger/base_file.hpp"

namespace chain_store {

/// A base file, its log, and the index of the log.  See Generations for threads and exceptions.
class Generation {
  public:
    /// Creates and syncs an empty log for a base with this number of records.
    static void create_log(GenerationFolder& folder, const BaseDescription& base,
                           std::uint64_t records);
    /// Opens the files, and drops the states above `last`.
    Generation(GenerationFolder& folder, const BaseDescription& base, base::Height last);

    [[nodiscard]] const BaseDescription& description() const { return description_; }
    /// The entry of the last appended state.  Its `log_end` has no meaning.
    [[nodiscard]] const StepEntry& last_appended() const { return last_.entry; }
    [[nodiscard]] const StepEntry& last_synced() const { return last_synced_; }
    [[nodiscard]] const std::shared_ptr<const SavedStates>& saved() const { return saved_; }
    /// Requires: the state of this height is synced.
    [[nodiscard]] StepEntry entry(base::Height height) const;
    /// Like `saved()->state`, but for reading all records.  Each page is checked again.
    [[nodiscard]] ledger::State state_for_scan(base::Height height);

    /// Adds the state of the next block in memory, and ignores the `log_end` of the entry.
    void append(const StepEntry& entry, const ledger::State& state);
    /// Appends the states that another generation has not synced yet.
    void append_unsynced_of(const Generation& other);
    void sync();

    /// Checks about `bytes` of the files.  Returns true if they were the last of a round.
    bool check_next_part(std::uint64_t bytes);

  private:
    struct AppendedState {
        StepEntry entry;
        ledger::State state;
    };
    struct CheckProgress {
        std::uint64_t base_bytes = 0;
        std::uint64_t log_bytes = 0;
        std::int64_t entries = 0;
    };

    /// Makes the states up to this one readable from the files.
    void publish(const StepEntry& last);

    BaseDescription description_;
    ledger::DamageReporter index_damage_;
    std::unique_ptr<disk::File> index_;
    StepEntry last_synced_;
    SummedFile base_;
    SummedFile log_;
    std::shared_ptr<const ledger::BaseFile> base_reader_;
    std::shared_ptr<const SavedStates> saved_;
    AppendedState last_;
    std::deque<AppendedState> unsynced_;
    std::size_t written_steps_ = 0;  // of `unsynced_`; it is not 0 after a failed sync
    std::string unwritten_entries_;
    CheckProgress checked_;
};

}  // namespace chain_store
