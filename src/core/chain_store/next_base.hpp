// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <memory>
#include <string>

#include "chain_store/generation.hpp"
#include "ledger/base_writer.hpp"

namespace chain_store {

/// Writes a base file and an empty log in steps.  Sections that arise before their turn wait in
/// temporary files, which the caller deletes.  After an exception, the object must be destroyed.
class NextBase {
  public:
    NextBase(GenerationFolder& folder, const ledger::State& state, base::Height height,
             const base::BlockId& block);

    /// Writes about this many bytes.  Returns true when the files are complete and synced.
    bool write_step(std::uint64_t bytes);
    [[nodiscard]] BaseDescription description() const { return {height_, block_, file_.end()}; }

  private:
    /// A section that waits for its turn.  Most bases are small, and need no file for it.
    struct WaitingSection {
        std::unique_ptr<SummedFile> file;
        std::uint64_t copied_bytes = 0;
        std::string rest;  // follows the file
    };

    void write_part(std::uint64_t bytes);
    void copy_waiting_section(std::uint64_t bytes);

    GenerationFolder* folder_;
    base::Height height_;
    base::BlockId block_;
    std::uint64_t records_;
    ledger::BaseWriter writer_;
    SummedFile file_;
    std::uint64_t synced_bytes_ = 0;
    std::map<std::size_t, WaitingSection> waiting_;  // by the number of the section
};

/// Prepares the generation of the newest due base: it writes the base, and then applies the later
/// blocks to it.  After an exception, the object must be destroyed.
class NextGeneration {
  public:
    /// Requires: a base is due, and `present` outlives this object.
    NextGeneration(GenerationFolder& folder, Generation& present);

    /// Returns the new generation when it has all states of the current one, and null before.
    [[nodiscard]] std::unique_ptr<Generation> write_step(std::uint64_t bytes);
    [[nodiscard]] base::Height height() const { return due_.height; }
    [[nodiscard]] std::uint64_t written_bytes() const;

  private:
    /// The end of the last applied block in the log of the current generation.
    [[nodiscard]] std::uint64_t applied_bytes() const;
    void apply_later_blocks(std::uint64_t bytes);

    GenerationFolder* folder_;
    Generation* present_;
    StepEntry due_;
    NextBase base_;
    std::unique_ptr<Generation> next_;
    std::uint64_t present_log_bytes_ = 0;  // at the previous step
};

}  // namespace chain_store
