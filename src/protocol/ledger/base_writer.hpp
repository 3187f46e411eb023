// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/state_version.hpp"

namespace ledger {

/// Writes the base file of a state in parts.  The bytes depend only on the records and the block.
///
/// The names and the index arise together with the records, and the forks together with the leaves.
/// The writer returns all of them at once and keeps none, so its memory does not grow with the
/// state.  It computes all hashes again, and throws DamagedFile if they differ from the roots.
class BaseWriter {
  public:
    /// The file consists of these sections, in this order.
    enum Section : std::uint8_t { records, names, index, leaves, forks, footer, end_ };
    /// The next bytes of each section.
    using Part = std::array<std::string, end_>;

    BaseWriter(State state, base::Height height, const base::BlockId& block);

    /// All sections before this one are complete.
    [[nodiscard]] Section section() const { return section_; }
    /// Returns about `bytes` of the current section.  Requires: it is not `end_`.
    [[nodiscard]] Part write_part(std::uint64_t bytes);

  private:
    /// A fork on the path to the next leaf.  Its sides are replaced when they are written.
    struct OpenFork {
        StoredFork sides;
        std::uint64_t first_leaf = 0;
        std::size_t next_side = 0;
    };

    void write_next_record(Part& part);
    void write_next_node(Part& part);
    Subtree write_leaf(const Subtree& old, Part& part);
    Subtree write_fork(const OpenFork& fork, Part& part);
    void write_footer(Part& part);

    State state_;
    RecordCursor cursor_;
    StateTree tree_;
    Section section_ = records;
    BaseFooter footer_;
    std::optional<std::uint64_t> indexed_page_;
    std::vector<OpenFork> path_;  // the sides of the first element are the two trees
    std::uint64_t written_leaves_ = 0;
    /// Each record adds a part of the hash of its leaf, and each leaf subtracts it.
    std::uint64_t difference_ = 0;
};

/// Estimates the size of the base file in constant time.  It assumes that no record was deleted,
/// and that replaced records have kept their size.
std::uint64_t estimate_base_bytes(const State& state);

/// Returns the whole base file of a state.
std::string write_base(const State& state, base::Height height, const base::BlockId& block);

/// Returns the state in a base that `owner` keeps in memory.  Requires: BaseWriter has written the
/// bytes, or BaseChecker has accepted them.
State state_of_base(std::string_view bytes, const std::shared_ptr<const void>& owner);

/// Returns the same records in memory, without the earlier versions that a state keeps alive.
State compact(const State& state);

}  // namespace ledger
