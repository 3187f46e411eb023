// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "tables/record_comparison.hpp"
#include "tables/remark.hpp"

namespace tables {

enum class RowStatus { added, corrected, unchanged, faulty };

/// Says which action of which transaction has saved a row.
struct RowReceipt {
    std::string transaction;
    std::int64_t action = 0;  // index in the transaction
    std::int64_t height = 0;  // 0: no block is known yet
};

/// The cell for a member that the contract computes.  It is compared, and never saved.
struct ComputedCell {
    std::string member;
    std::size_t column = 0;
    base::Json value;
};

/// A cell that the user and a colleague have changed.  An empty value is null.
struct CellConflict {
    std::string member;
    base::Json exported;
    base::Json present;
    base::Json given;
};

/// A row of an imported file, and what becomes of it.
struct ImportRow {
    int number = 0;
    base::Json action;        // has private values in plain
    std::string fingerprint;  // is the same for rows with the same wallet, action and values
    /// How many earlier rows have the same values.  Only rows without a running number can.
    std::int64_t occurrence = 0;
    std::vector<ComputedCell> computed;
    /// A required private field whose cell is empty.  An export shows an erased value in this way,
    /// so the row is faulty only if it would change something.
    std::string empty_field;
    std::set<std::string> marked_fields;  // their cells have a mark, so their values stay
    /// By column: the text of its cell, if its type has changed.  An old file has the old spelling.
    std::map<std::string, std::string> spellings;
    std::string exported_revision;  // of its record, if the row comes from an export
    bool is_kept = false;           // the user insists on it
    RowStatus status = RowStatus::added;
    std::string record;                // COLLECTION/KEY, if it is known
    std::string note;                  // the fault, or what is corrected
    std::optional<Remark> fault;       // none if `note` has the words of a contract
    std::vector<Remark> warnings;      // do not keep the row from being saved
    std::vector<ValueChange> changes;  // of `record`
    std::vector<CellConflict> conflicts;
    std::set<std::string> doubts;    // the codes of those warnings that are doubts (row_doubts.hpp)
    std::set<std::string> forced;    // the doubts of the node that its transaction must answer
    std::int64_t record_height = 0;  // of the last change of `record`, if it was compared
    bool is_merged = false;          // see registers/cell_merge.hpp
    /// The history of `record`, as far as it concerns `changes`.  It is empty unless it has come
    /// with the record.
    base::Json::Array versions;
    bool restores_erased = false;  // in any record
    /// The row only writes its values to an existing record that has others.  Repeating it is safe.
    bool only_assigns = false;
    /// The rows with the records to which it refers in its own collection.
    std::vector<const ImportRow*> parents;
    /// Greater than that of its parents, so the rows are saved in this order.
    std::int64_t level = 0;
    std::int64_t gas = 0;  // of the dry run
    RowReceipt receipt;

    void set_status(RowStatus new_status, std::string new_note) {
        status = new_status;
        note = std::move(new_note);
        fault.reset();
    }
    void refuse(Remark why) {
        set_status(RowStatus::faulty, why.message);
        fault = std::move(why);
    }
    /// Whether the ledger shows that the row is not saved, whatever an earlier run has sent.
    [[nodiscard]] bool is_decided_by_record() const {
        return only_assigns || !conflicts.empty() ||
               (status == RowStatus::added && !record.empty());
    }
    [[nodiscard]] bool is_unsaved() const {
        return (status == RowStatus::added || status == RowStatus::corrected) &&
               receipt.height == 0;
    }
};

using RowList = std::vector<ImportRow*>;

}  // namespace tables
