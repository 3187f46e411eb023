// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "ledger/state_log.hpp"

namespace ledger {

/// The records in a log that replace or delete those of the base, in the order of their names.
///
/// They form a crit-bit tree: each fork has the first bit in which the names on its two sides
/// differ.  A shorter name is read as if zeros followed.  Chosen keys can make the tree as deep as
/// a name has bits, but no deeper.  An object serves one thread, and can throw DamagedFile.
class ChangedRecords {
  public:
    /// Four times an offset in the log, plus 1 for a record or 2 for a fork.  0 is the empty tree.
    using TreeRef = std::uint64_t;
    struct NewRecord {
        std::string_view name;
        std::uint64_t offset = 0;
    };

    ChangedRecords(const StateLog& log, TreeRef root) : log_{log}, root_{root} {}

    [[nodiscard]] std::optional<StoredRecord> find(std::string_view name);
    /// Appends the forks of a tree that also has these records, and returns its root.  Requires:
    /// the names are in strict order, and no key contains a zero byte.
    [[nodiscard]] TreeRef write_with(std::span<const NewRecord> records, StepWriter& step);

    /// Makes `next` begin with the first record whose name is not below `name`.
    void seek(std::string_view name);
    [[nodiscard]] std::optional<StoredRecord> next();

  private:
    struct Fork {
        std::array<TreeRef, 2> sides{};
        std::uint64_t bit = 0;
    };

    Fork read_fork(TreeRef node);
    /// Returns a record that shares the most leading bits with `name`.  Requires: `node` is not 0.
    StoredRecord find_nearest(TreeRef node, std::string_view name);
    /// `nearest` is the name in `old` that is nearest to the first record, or empty if unknown.
    TreeRef insert(TreeRef old, std::span<const NewRecord> records, std::string_view nearest,
                   StepWriter& step);

    LogReader log_;
    TreeRef root_;
    std::vector<TreeRef> unvisited_;  // the last one is next
};

}  // namespace ledger
