// SPDX-License-Identifier: Apache-2.0
// The table `erased_cells`, which has the result of registers::follow_write for each version that
// has an erased cell.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/id.hpp"
#include "ledger/state.hpp"
#include "read_model/sqlite.hpp"
#include "registers/cell_history.hpp"
#include "registers/register.hpp"

namespace read_model {

/// Returns the names of the version that the record has after this block, by default the newest.
registers::ErasedNames read_erased_names(Database& database, std::int64_t record,
                                         std::optional<base::Height> at = {});
/// Returns the names of the version at this position.
registers::ErasedNames read_erased_names(Database& database, const ledger::RecordKey& key,
                                         std::int64_t position);
/// Returns the present records whose names include the column, in the order of their numbers.
std::vector<std::int64_t> list_erased_records(Database& database, std::int64_t collection,
                                              const registers::Table& table,
                                              const std::string& column);
/// Whether any version in the collection has an erased cell.
bool has_erased_cells(Database& database, std::int64_t collection);

class ErasedCellWriter {
  public:
    struct Write {
        std::int64_t record = 0;
        std::int64_t position = 0;
        const std::optional<std::string>& before;
        const std::optional<std::string>& after;
        const std::optional<std::string>& actions;  // as in the table `versions`
    };

    explicit ErasedCellWriter(Database& database) : database_{database} {}

    /// Tells it the newest table of a collection, and the record of its contract.
    void describe(std::int64_t id, std::string name, ledger::RecordKey contract,
                  registers::SharedTable table);
    /// Call this before the version is added.  One without actions comes from a snapshot.
    void add(const Write& write);
    void undo_from(std::int64_t position);

  private:
    struct Collection {
        std::string name = {};
        ledger::RecordKey contract = {};
        registers::SharedTable table = std::make_shared<const registers::Table>();
    };

    /// A later version of the contract can have another name for `update`.
    bool was_corrected(const Collection& collection, const Write& write);

    Database& database_;
    std::map<std::int64_t, Collection> collections_;
};

}  // namespace read_model
