// SPDX-License-Identifier: Apache-2.0
// The trails (SPEC 4) in the file.  Their entries are versions and erasures, which the file has
// anyway, so `trail_entries` only numbers them.  The texts are written when a client asks for them.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "api/records/queries.hpp"
#include "chain/valid_block.hpp"
#include "ledger/trails/head.hpp"
#include "read_model/sqlite.hpp"

namespace read_model {

/// Writes the table `trail_entries`.  The numbers are right only if the file begins with block 0.
class TrailWriter {
  public:
    /// A row of the table.  It has either `version` or `erasure`.
    struct Entry {
        std::int64_t collection = 0;
        std::int64_t position = 0;
        std::string_view key;
        SqlValue version = {};
        SqlValue erasure = {};
        SqlValue owner_before = {};
    };

    explicit TrailWriter(Database& database) : database_{database} {}

    /// Call this before the changes of a block are written.  `beginning` is that in the state of
    /// the tip.
    void begin_block(base::Height height, const std::optional<ledger::TrailsBeginning>& beginning);
    /// Does nothing in a block without trails.
    void add(const Entry& entry);
    void undo_above(base::Height height);

  private:
    void add_seeds(std::int64_t position);

    Database& database_;
    bool has_trails_ = false;
    std::map<std::int64_t, std::int64_t> counts_;  // of some collections, by their ids
};

/// Counts the entries of a trail up to this block.  The time grows with the number of later ones.
std::int64_t count_trail_entries(Database& database, std::int64_t collection, base::Height height);

/// Answers api::Queries::read_trail.  `tip` is the last block of the file, or a descendant.
std::string read_trail_lines(Database& database, const chain::ValidBlock& tip,
                             std::int64_t collection, const api::TrailQuery& query);

}  // namespace read_model
