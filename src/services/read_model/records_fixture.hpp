// SPDX-License-Identifier: Apache-2.0
// A read model in memory, for tests.  The records are written without blocks, so there can be many.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "read_model/erased_cells.hpp"
#include "read_model/schema.hpp"
#include "read_model/selection.hpp"

namespace read_model {

/// Has the collection `fees`, whose id is 1.
struct RecordsFixture {
    explicit RecordsFixture(const char* description) {
        database.execute(kSchema);
        database.run("INSERT INTO collections (id, name) VALUES (1, 'fees')");
        const auto entry = base::parse_json(description).value();
        index.describe(1, entry);
        erased_cells.describe(1, "fees", {}, read_description(database, 1));
    }

    /// nullopt deletes the record.  Each private `[]` counts as erased.  A change counts after
    /// `index.write()`.
    void put(const std::string& key, const std::optional<std::string>& text) {
        const auto id = ids.try_emplace(key, kRecordsPerCollection + std::ssize(ids)).first->second;
        database.run("INSERT OR IGNORE INTO records VALUES (?, 1, ?)", {id, key});
        database.run(
            "INSERT INTO stored_versions (id, record, position, value) VALUES (NULL, ?, ?, ?)",
            {id, ++position, text ? SqlValue{*text} : SqlValue{}});
        erased_cells.add({id, position, std::nullopt, text, std::nullopt});
        index.update(id, key, std::exchange(texts[key], text), text);
    }

    /// Writes the changes, and calls `read` until the file has the sort keys that it needs.
    auto with_sort_keys(const auto& read) {
        index.write();
        while (true) {
            try {
                return read();
            } catch (const SortKeysMissing& missing) {
                index.add_sorting(missing.collection, missing.members);
                ++sorting_passes;
            }
        }
    }

    Database database{":memory:", Database::Mode::write};
    RecordIndex index{database};
    ErasedCellWriter erased_cells{database};
    int sorting_passes = 0;
    std::map<std::string, std::int64_t> ids;
    std::map<std::string, std::optional<std::string>> texts;
    std::int64_t position = 0;
};

}  // namespace read_model
