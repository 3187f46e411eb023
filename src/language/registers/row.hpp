// SPDX-License-Identifier: Apache-2.0
// A row is a record, or one of its versions, as one reader gets it: a cell for each column.
//
// It is the only place that puts together what the ledger stores, what the read model knows about
// the gaps, and the private values that the reader may have.  The node makes rows through
// api::PrivateReader, and a client through client::Rows.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"
#include "registers/cell.hpp"
#include "registers/cell_history.hpp"

namespace registers {

class Row {
  public:
    struct Column {
        std::string name;
        Cell cell = {};
        bool is_private = false;         // the ledger has digests for the value or for its parts
        bool is_erased_in_part = false;  // each such part is `[]` in the value
    };
    /// Returns the value that has this digest.
    using OpenDigest = std::function<Cell(const std::string& digest)>;

    /// A record that is no object, or that is a file, has only this column.
    static constexpr const char* kOnlyColumn = "value";

    Row() = default;
    /// Without `open`, all private values are withheld.
    explicit Row(const base::Json& stored, const CellStates& states = {},
                 const OpenDigest& open = {});
    /// Takes the member `derived` of an item of the API.
    void add_derived(const base::Json& results);

    /// Both are in the order of their names.
    [[nodiscard]] const std::vector<Column>& stored_columns() const { return stored_; }
    [[nodiscard]] const std::vector<Column>& derived_columns() const { return derived_; }

    /// Returns an empty column without a name if the row has no such one.
    [[nodiscard]] const Column& column(std::string_view name) const;
    /// Returns null if the cell is empty, or if its value is missing.
    [[nodiscard]] const base::Json& value(std::string_view name) const;
    /// Returns an empty text unless the value is a text.
    [[nodiscard]] std::string text(std::string_view name) const;
    /// Says why the value is missing, or that a part of it is erased.
    [[nodiscard]] std::optional<Cause> find_cause(std::string_view name) const;

    /// Returns the stored columns with markers.  One that waits for its conversion is left out,
    /// because the record still has its old member.
    [[nodiscard]] base::Json to_record() const;
    /// Returns the record as commands print it: with words in the markers, and with the derived
    /// columns that are not empty.
    [[nodiscard]] base::Json describe() const;

  private:
    void add_stored(const std::string& name, const base::Json& stored, const OpenDigest& open);
    void apply(const CellStates& states);

    std::vector<Column> stored_;
    std::vector<Column> derived_;
    bool has_members_ = true;
};

}  // namespace registers
