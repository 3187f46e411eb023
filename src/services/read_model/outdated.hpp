// SPDX-License-Identifier: Apache-2.0
// The table `outdated`.  Each write computes the formulas of its record, but a new formula changes
// no record by itself.  So a record is outdated if its last write is older than a formula.
// An erasure and the withdrawal of a sign-off compute nothing, so they do not count as writes.
// Neither does an action that leaves a record locked, unless it signs or recomputes it.
#pragma once
#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "ledger/state.hpp"
#include "read_model/sqlite.hpp"
#include "registers/table.hpp"

namespace read_model {

/// Whether the record lacked the result of a present formula after this block.
bool was_outdated(Database& database, std::int64_t record, base::Height at);

class OutdatedWriter {
  public:
    explicit OutdatedWriter(Database& database) : database_{database} {}

    /// Tells it the newest table of a collection, and the record of its contract.
    void describe(std::int64_t id, std::string name, ledger::RecordKey contract,
                  const registers::Table& table);
    /// Notes that a version of the record was added or undone.
    void note(std::int64_t record);
    /// Call this before each commit.
    void write();

  private:
    using Formulas = std::map<std::string, std::string>;  // sources by column
    static Formulas list_formulas(const registers::Table& table);

    struct Collection {
        std::string name;
        ledger::RecordKey contract;
        Formulas formulas;
        std::int64_t registered = -1;  // the position of the contract for which `since` holds
        std::int64_t since = INT64_MAX;
        std::set<std::int64_t> noted = {};
    };
    void find_since(Collection& collection);
    /// Checks all records if `since` is new.
    void set_since(std::int64_t collection, std::int64_t since);
    void check_records(std::int64_t first, std::int64_t end, std::int64_t since);

    Database& database_;
    std::map<std::int64_t, Collection> collections_;  // those with formulas
};

}  // namespace read_model
