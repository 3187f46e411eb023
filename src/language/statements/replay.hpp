// SPDX-License-Identifier: Apache-2.0
// Turns the entries of a trail into changes and rows (SPEC 15, What a statement shows).  The maker
// and the verifier of a statement both use it.  It keeps only the records that exist.
#pragma once
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/json.hpp"
#include "statements/entry.hpp"
#include "statements/record.hpp"
#include "statements/rows.hpp"
#include "statements/scope.hpp"

namespace statements {

/// What a shown entry did.  An erasure has no records.
///
/// Members have their names of the statement's day.  Unlike rows, the records still have the
/// members that were removed later, and no defaults, so that a newer contract cannot hide an old
/// change.
struct Change {
    const Entry& entry;
    /// It is a change of the period, or an erasure that may explain why a value of it is missing.
    bool is_listed = false;
    std::optional<Record> before = {};
    const Record* after = nullptr;          // valid until the next entry
    std::vector<std::string> members = {};  // those that differ; all of them in a hand-over
    Record reasons = {};                    // has only secrets

    /// Visits the private values that a list of changes shows for the first time.
    void visit_new_secrets(const std::function<void(const Secret&)>& visit) const;
};

struct FinalRows {
    Rows own;
    Rows named;  // of other owners; they name the statement's owner
};

class Replay {
  public:
    /// `reshape` changes each stored value, in place of the renaming of members.  The scope must
    /// outlive the replay.
    Replay(const Scope& scope, const RowLimit& limit,
           std::function<base::Json(base::Json)> reshape = {});

    /// Requires: the entry is shown, and is covered or an erasure.
    Change apply(const Entry& entry);
    /// Returns the records in their current form.
    FinalRows finish() &&;

  private:
    [[nodiscard]] Record make_record(const Entry& entry, const Record* before) const;
    void set_members(Record& record, base::Json members) const;
    void note_vacancies(const Entry& entry, const Record* before, Record& after) const;
    void note_erasure(const Entry& entry);
    void put_newest();

    const Scope& scope_;
    std::function<base::Json(base::Json)> reshape_;
    SignOffRules rules_;
    Rows rows_;
    std::optional<std::pair<std::string, Record>> newest_;  // for `Change::after`; not in `rows_`
};

}  // namespace statements
