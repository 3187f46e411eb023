// SPDX-License-Identifier: Apache-2.0
// What the history of a record says about its private values.
//
// The ledger knows a value by its record and its digest.  A writer or a contract can put the digest
// of a birth date into the column of names, or into a record of another district, or delete a
// record and create it again with other conditions.  So a `read` right opens a value only if its
// own transaction wrote it into this record, not before the latest creation, and its digest has
// been in no other column since that creation.
#pragma once
#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "api/records/queries.hpp"
#include "base/json.hpp"
#include "ledger/private_values/digests.hpp"
#include "registers/register.hpp"

namespace api {

/// A table with its `read` rights.  The number of a column is its place in `description.columns`.
struct TableRights {
    explicit TableRights(registers::SharedTable table);
    /// Returns nullopt if the column was removed.
    [[nodiscard]] std::optional<std::size_t> find_number(const std::string& stored) const;

    registers::SharedTable shared;
    const registers::Table& description = *shared;
    std::span<const registers::ColumnRight>
        reads;                            // only a declared table or certificates have any
    std::set<std::size_t> in_conditions;  // of any of these rights, or on a path of others
};

/// The private values in one column of a record.
struct CellFacts {
    bool has_common = false;    // one is not restricted to organisations
    bool has_own = false;       // one is restricted to that of the node
    bool is_misplaced = false;  // one was submitted for another record or column
    bool is_unknown = false;    // one is erased, not on this node, or not converted
    bool is_earlier = false;    // the record no longer has one
    auto operator<=>(const CellFacts&) const = default;
};

/// What ReadRights must know about a present record.  It is the same for all callers.
struct RecordFacts {
    std::vector<CellFacts> cells = {};  // by the number of the column
    /// The wallet that has last changed the column of a condition after the record's creation.
    std::map<std::size_t, std::string> changed_by = {};
    auto operator<=>(const RecordFacts&) const = default;
};

class RecordOrigins {
  public:
    /// `writes` has no erasures.
    RecordOrigins(const TableRights& columns, const RecordEntries& writes);

    /// The current form of the record, or null if it does not exist.
    [[nodiscard]] const base::Json& present() const { return present_; }
    /// The wallet of the latest creation.
    [[nodiscard]] const std::string& creator() const { return creator_; }
    /// The position of that transaction in the chain.
    [[nodiscard]] std::int64_t creation() const { return creation_; }
    /// Whether the present record has this value.
    [[nodiscard]] bool has_now(const ledger::PrivateValue& value) const {
        return present_digests_.contains(value.digest);
    }
    /// Returns the column for which a value was submitted, or nullopt if it is misplaced.
    [[nodiscard]] std::optional<std::size_t> find_column(const ledger::PrivateValue& value) const;
    /// Notes a private value of the present record.  Null means that the node does not have it.
    void note_value(std::size_t column, const ledger::PrivateValue* value);
    /// A cell is complete when all of its values are noted.
    [[nodiscard]] const RecordFacts& facts() const { return facts_; }

  private:
    struct Origin {
        std::optional<std::size_t> column;        // nullopt if the digest has been in several
        std::vector<base::EntryId> writers = {};  // the transactions whose versions have it
    };
    void add_origins(const TableRights& columns, const base::Json& record,
                     const std::string& transaction);

    base::Json present_;
    std::string creator_;
    std::int64_t creation_ = 0;
    std::set<std::string> present_digests_;
    std::map<std::string, Origin> origins_;  // by digest
    RecordFacts facts_;
};

}  // namespace api
