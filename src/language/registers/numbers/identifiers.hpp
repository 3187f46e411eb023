// SPDX-License-Identifier: Apache-2.0
// An *identifier* is a text that names one record: its key, or its value in a unique column.  Two
// identifiers with the same *look* are probably one, of which a copy is mistyped.
#pragma once
#include <string>
#include <vector>

#include "base/json.hpp"
#include "registers/table.hpp"

namespace registers {

struct Identifier {
    std::string column;  // empty for a key that is not one described column
    std::string text;
    std::string look;  // it differs between columns, and between the owners of unique values
};

/// Knows which identifiers of a table people type.  They choose references, and the contract spells
/// numbers and dates, so none of these can be mistyped in this way.
class IdentifierColumns {
  public:
    /// The table must outlive the object.
    explicit IdentifierColumns(const Table& table);

    [[nodiscard]] bool empty() const { return !has_typed_key_ && unique_.empty(); }
    /// Otherwise `list` uses only the key.
    [[nodiscard]] bool needs_record() const {
        return !unique_.empty() || (has_typed_key_ && table_.key.size() > 1);
    }
    /// `record` is in its current form.
    [[nodiscard]] std::vector<Identifier> list(const std::string& key,
                                               const base::Json& record) const;

  private:
    const Table& table_;
    bool has_typed_key_;
    std::vector<std::string> unique_;
};

}  // namespace registers
