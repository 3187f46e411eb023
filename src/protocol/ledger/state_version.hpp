// SPDX-License-Identifier: Apache-2.0
// How a State holds its records.
//
// A base has all records after one block, sorted by name, and their Merkle trees.  Each later block
// appends a step to a log: its paths of the Merkle trees, its changed records, its paths of the
// tree of changed names, and a footer.  Nothing is ever overwritten, so a state is a base and a
// footer, and needs neither locks nor an undo log.
//
// A read looks among the changed records first, and then in the base.  The texts are not kept in
// the Merkle leaves, because a list of records would then read a different page for each one.
#pragma once
#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "ledger/changed_records.hpp"
#include "ledger/state_tree.hpp"

namespace ledger {

/// The last bytes of a step.
struct StepFooter {
    std::array<Subtree, 2> trees{};
    ChangedRecords::TreeRef changed_records = 0;
    std::uint64_t records = 0;         // in the whole state
    std::uint64_t added_bytes = 0;     // of the records with new names since the base
    std::uint64_t changes = 0;         // records that this step adds, replaces or deletes
    std::uint64_t changes_offset = 0;  // of the first one in the log
    /// A hash of the roots of the base and of all steps.  These roots determine all offsets, so a
    /// step fits every log that has the same history as its own.
    base::Hash history{};
};

/// Immutable.  All functions can throw DamagedFile.
class StateVersion {
  public:
    /// The state after the whole log.
    explicit StateVersion(std::shared_ptr<const BaseFile> base, StateLog log = {});

    [[nodiscard]] const BaseFile& base_file() const { return *base_; }
    [[nodiscard]] const StateLog& log() const { return log_; }
    [[nodiscard]] const StepFooter& footer() const { return footer_; }
    [[nodiscard]] StateTree tree() const { return {*base_, log_}; }

    [[nodiscard]] std::optional<std::string_view> find(std::string_view name) const;
    /// The records that the last step has changed, in order.
    [[nodiscard]] std::vector<StoredRecord> last_changes() const;
    /// Appends one step.  Requires: the names are in strict order.
    [[nodiscard]] StateVersion with(std::span<const StoredRecord> changes) const;
    /// See State::moved_onto.  The last step of the result is in memory.
    [[nodiscard]] StateVersion moved_onto(const StateVersion& parent) const;

  private:
    std::shared_ptr<const BaseFile> base_;
    StateLog log_;
    StepFooter footer_;
};

/// Returns the records of a state in the order of their names.
class RecordCursor {
  public:
    /// Requires: the state outlives the cursor.
    RecordCursor(const StateVersion& state, std::string_view first_name);
    /// Returns nullopt at the end.  Each record has a text.
    [[nodiscard]] std::optional<StoredRecord> next();

  private:
    const BaseFile* base_;
    std::uint64_t base_offset_;
    ChangedRecords changed_;
    std::optional<StoredRecord> next_changed_;
};

}  // namespace ledger
