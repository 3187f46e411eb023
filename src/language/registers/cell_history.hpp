// SPDX-License-Identifier: Apache-2.0
// Tells a cell that was erased from one that is merely empty.
//
// The ledger has `[]` for both, and after a change of type it has no member at all, because a
// conversion skips an erased cell.  Only the versions of the record tell them apart.  A cell is
// *erased* from the write that takes a private value out of it and leaves a gap, unless that write
// is a correction.  It stays erased, under any later name and type, until it is whole again.
//
// The read model applies `follow_write` to each version and stores the result.  Lists, conditions,
// totals, rights and clients all get the state of a cell from there.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "registers/cell.hpp"
#include "registers/table.hpp"

namespace registers {

/// The names under which the erased cells of one version had their last values.
using ErasedNames = std::set<std::string>;

/// Visits the digest of each private value in a stored value.
void for_each_digest(const base::Json& value, const std::function<void(const std::string&)>& visit);
std::size_t count_digests(const base::Json& value);
/// Whether a stored value is `[]`, which is what the removal of a private value leaves.
bool is_cleared(const base::Json& value);
/// Whether it is cleared, and its type has no empty list as a value.
bool is_removed_value(const base::Json& value, const ColumnType& type);
/// Whether a stored value is absent or cleared, or has a part that is cleared.
bool has_gap(const base::Json* value);

/// Whether these actions are all the generated `update`.  The table is that of their time.
bool is_correction(const Table& table, const std::vector<std::string>& actions);

/// Returns the erased names after a write.  The records are as they are stored, or null.
/// `was_corrected` is called only if the write has taken a value away.
ErasedNames follow_write(const Table& table, ErasedNames erased, const base::Json& before,
                         const base::Json& after, const std::function<bool()>& was_corrected);
/// Returns those of a stored record whose past is unknown.
ErasedNames assume_erased(const Table& table, const base::Json& record);

/// Whether one of the names is or was that of the column.
bool names_column(const Table& table, const ErasedNames& erased, const std::string& column);
/// Returns why a column lacks its value for every reader: `erased` or `not_converted`.  The record
/// is in its current form.
std::optional<Cause> resolve_cell(const Table& table, const base::Json& record,
                                  const ErasedNames& erased, const std::string& column);

/// The cells of a version that do not speak for themselves, as the API describes them.
struct CellStates {
    std::map<std::string, Cause> missing = {};  // by column
    std::set<std::string> emptied = {};         // the members that are `[]`, but not erased
    bool has_gaps = false;  // in any member; the API then has `missing`, even if that is empty

    /// For a version as it is stored, whose members can have earlier names.
    static CellStates of_version(const Table& table, const base::Json& stored,
                                 const ErasedNames& erased);
    /// For a record in its current form.
    static CellStates of_record(const Table& table, const base::Json& record,
                                const ErasedNames& erased);
    /// These two use the members `missing` and `emptied` of an object of the API.
    static CellStates read(const base::Json& item);
    void write(base::Json& item) const;
};

}  // namespace registers
