// SPDX-License-Identifier: Apache-2.0
#include "statement_files/foreign_entries.hpp"

#include <utility>

#include "base/loose_json.hpp"

namespace statement_files {

void ForeignEntries::add(const statements::Entry& entry) {
    if (entry.label.is_erasure || !scope_.is_covered(entry.label)) return;
    auto& row = rows_[entry.key];
    rules_.advance(row.signing, entry);
    const bool is_named = scope_.names_owner(
        scope_.description.lineage.current_form(base::loose::member_or_null(entry.body, "value")));
    // Without the entry that removes the name, the record would seem to have it still.
    if (std::exchange(row.is_named, is_named) || is_named) chosen_.insert(entry.number);
    if (is_named || !scope_.is_foreign(entry.label))
        for (const auto& [name, sign_off] : row.signing.sign_offs) chosen_.insert(sign_off.number);
}

}  // namespace statement_files
