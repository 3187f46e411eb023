// SPDX-License-Identifier: Apache-2.0
// Reads single cells of one collection, for derived columns and for the search in titles.
//
// A page needs few cells, which are looked up one by one.  An order or a total needs them of all
// records.  So once the look-ups have cost as much as a pass would, the reader copies the keys and
// the columns that it is asked for into memory.  Most values can be read back from their sort keys.
//
// An earlier height has no index, but differs from the present only in the records that have
// changed since.  Only these are read from their versions.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "api/records/queries.hpp"
#include "read_model/conversions.hpp"
#include "read_model/selection.hpp"
#include "registers/derived/evaluator.hpp"
#include "registers/table.hpp"

namespace read_model {

/// A request has used up its CellBudget.
struct TooManyCells {};

/// Limits the work of one request.  The time limit of SQLite does not cover work in memory.
struct CellBudget {
    static constexpr std::int64_t kCellsMax = 5'000'000;
    static constexpr std::int64_t kCellsPerLookUp = 10;
    std::int64_t left = kCellsMax;

    void spend(std::int64_t cells) {
        left -= cells;
        if (left < 0) throw TooManyCells{};
    }
};

/// Serves one request of one caller.  Its functions throw TooManyCells, SortKeysMissing and
/// PrivateTermsMissing.
class CellReader {
  public:
    struct Request {
        api::Queries& queries;
        base::Height at;
        CellBudget budget = {};
    };
    /// `reader` is null unless the caller may read private values of the collection.
    CellReader(Request& request, std::string name, Collection collection,
               const api::PrivateReader* reader);
    CellReader(CellReader&&) = delete;

    [[nodiscard]] const Collection& collection() const { return collection_; }
    /// The record can be a deleted one.
    std::optional<std::int64_t> find_record(const std::string& key);
    std::string key_of(std::int64_t record);
    /// Returns the plain value in the present type, as the caller may see it.  It is null if the
    /// member or the record is absent.  Every private input passes through this function.
    registers::Cell read(std::int64_t record, const std::string& member);
    /// Tells the log of reads that the answer shows a result of this cell, if that is private.
    void note_input(const std::string& key, const std::string& member) const;
    /// Returns the records that have this key at the path of a public reference, in any order.
    RecordIds list_referring(const std::string& path, const std::string& key);
    /// Whether some records can have the column under a member of an earlier type.
    [[nodiscard]] bool is_unconverted(const std::string& member) const;

  private:
    using RecordsBySortKey = std::unordered_multimap<std::string, std::int64_t>;

    void count_look_up();
    [[nodiscard]] bool prefers_passes() const { return look_ups_left_ <= 0; }
    [[nodiscard]] std::size_t number_of(std::int64_t record) const;
    [[nodiscard]] bool has_changed(std::int64_t record) const;
    void load_keys();
    const std::vector<std::string>& load_column(const std::string& member);
    /// Returns the current form of the record, or null.  It is valid until the next call.
    const base::Json& load_row(std::int64_t record);
    bool is_outdated(std::int64_t record);
    /// Returns nullopt if only the record can tell.
    std::optional<registers::Cell> read_sort_key(std::int64_t record, const std::string& member);
    registers::Cell read_stored(std::int64_t record, const std::string& member);
    registers::Cell open_digest(std::int64_t record, const std::string& digest);
    RecordIds list_present_referring(const std::string& index, const std::string& sort_key);

    Request& request_;
    std::string name_;
    Collection collection_;
    const api::PrivateReader* reader_;
    Database& database_ = collection_.database;
    bool has_erased_cells_;
    std::optional<registers::Lineage> conversions_;  // since the height of the request
    RecordIds changed_;                              // after the height of the request
    std::optional<RecordIds> outdated_;
    std::int64_t look_ups_left_;

    std::int64_t loaded_record_ = -1;
    base::Json loaded_row_;
    std::unordered_map<std::string, std::int64_t> records_;  // by key; those that were seen
    std::vector<std::string> keys_;  // by the number of the record; empty or complete
    std::map<std::string, std::vector<std::string>> columns_;     // sort keys, in the same order
    std::map<std::string, RecordsBySortKey> present_references_;  // by the name of their index
    std::map<std::string, RecordsBySortKey> changed_references_;
};

}  // namespace read_model
