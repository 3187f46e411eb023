// SPDX-License-Identifier: Apache-2.0
// A file from another system, such as a bank, knows the number of an invoice, but not its key.
#pragma once
#include <cstddef>
#include <map>
#include <set>
#include <string>

#include "base/json.hpp"
#include "client/node.hpp"
#include "registers/table.hpp"
#include "tables/columns.hpp"
#include "tables/import_row.hpp"

namespace tables {

/// The records of a table by their values in one unique column.  That column is public, so this
/// reads no private values.
class UniqueValues {
  public:
    /// In an `owned` table, each organisation can have a value once.  That of `wallet` comes first.
    UniqueValues(const client::Node& node, const registers::Table& table, const std::string& column,
                 const std::string& wallet);

    struct Record {
        std::string key;
        base::Json stored;
    };
    /// Returns null unless the value, which is a text or a number, means exactly one record.
    [[nodiscard]] const Record* find(const base::Json& value) const;
    /// It also knows the records that have no value in the column.
    [[nodiscard]] bool has_key(const std::string& key) const { return keys_.contains(key); }

  private:
    std::set<std::string> keys_;
    std::string organisation_;
    std::multimap<std::string, Record> records_;
};

Remark describe_unknown_value(const std::string& table, const client::ArgumentField& field,
                              std::size_t column);

/// Gives each row the key of the record with its value in ImportColumns::find_identifying_field, if
/// there is such a field.  A row without a record becomes faulty.
void identify_by_unique_values(const client::Node& node, const ImportColumns& columns,
                               const RowList& rows, const std::string& wallet);

}  // namespace tables
