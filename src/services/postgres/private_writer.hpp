// SPDX-License-Identifier: Apache-2.0
// Private values do not follow the cursor.  A node can get a value long after its block, and must
// not keep one because a block once named it.  So the table is compared with the last final state:
// it has the values of the current records that the wallet of the node may read.
#pragma once
#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/view.hpp"
#include "postgres/connection.hpp"

namespace postgres {

/// Writes jotchain_private.record_values.  After an exception, destroy the object and its
/// connection.
class PrivateWriter {
  public:
    /// Creates the tables if there are none.
    explicit PrivateWriter(Connection& database);

    /// Adds and deletes rows.  Requires: the node keeps private values.
    void update(const engine::View& view);
    /// Removes deleted rows from the files of the table, if it is time for that.  Returns false if
    /// it has tried, but a reader uses the table or can still see the rows.
    bool vacuum();

  private:
    using Keys = std::set<ledger::RecordKey>;
    struct Changes;

    /// Reads the rows again, and returns all records that have or should have one.
    Keys find_all_records(const ledger::State& state);
    Keys find_changed_records(const chain::ValidBlock& final) const;
    void compare(const ledger::RecordKey& key, const engine::View& view, Changes& changes);
    void write(const Changes& changes);

    Connection& database_;
    std::map<ledger::RecordKey, std::set<std::string>> written_;  // the digests in the table
    Keys incomplete_;  // records with a value that the node does not have yet

    // At the time of the last update.
    std::optional<base::Height> height_;
    std::optional<ledger::Wallet> wallet_;
    std::int64_t value_count_ = 0;
    bool was_current_ = false;

    bool needs_vacuum_ = false;
    std::chrono::steady_clock::time_point next_vacuum_;
};

}  // namespace postgres
