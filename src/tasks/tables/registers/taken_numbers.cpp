// SPDX-License-Identifier: Apache-2.0
#include "tables/registers/taken_numbers.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>

#include "client/client.hpp"
#include "registers/numbers/numbering.hpp"
#include "registers/table.hpp"

namespace tables {

namespace {

using NumberedRows = std::multimap<std::int64_t, ImportRow*>;

bool may_mean_other_record(const ImportRow* row) {
    return row->status == RowStatus::corrected && row->exported_revision.empty();
}

/// Groups the rows by the keys of their counters.
std::map<std::string, NumberedRows> group_by_range(const registers::Table& collection,
                                                   const RowList& rows) {
    const auto numbering = registers::Numbering::find(collection, collection.key.front());
    std::map<std::string, NumberedRows> ranges;
    for (auto* row : numbering ? rows : RowList{})
        if (const auto read = numbering->read(row->record.substr(row->record.find('/') + 1), ""))
            ranges[numbering->find_counter_key(*read)].emplace(read->running.number, row);
    return ranges;
}

/// The faulty rows whose numbers the contract can give are the last ones of the first import.  So
/// they have the numbers from `first` on, and little in common with these records.
RowList select_doubtful_rows(const NumberedRows& numbered, std::int64_t first, std::size_t values) {
    RowList doubtful;
    const bool has_imported_rows = numbered.begin()->first < first;
    auto next = first;
    for (const auto& [number, row] : numbered) {
        if (number < first) continue;
        // The author of the file knows the numbers that the contract has given.
        if (row->status == RowStatus::unchanged) next = 0;
        const bool continues_import = number == next;
        if (continues_import) ++next;
        const auto changes = row->changes.size();
        const bool changes_most = changes * 2 > values;
        const bool is_doubtful = continues_import ? has_imported_rows || changes > 1 || changes_most
                                                  : next != 0 && changes > 1 && changes_most;
        if (is_doubtful && may_mean_other_record(row)) doubtful.push_back(row);
    }
    return doubtful;
}

Remark describe_taken_number(const std::string& record) {
    return {
        "number_taken",
        record +
            " has got its number from the register, so the row may mean another record. "
            "If the rows change records, as those of a bank do, pass --changes. If the row is a "
            "new record, empty its number and pass --add-unnumbered.",
        base::Json::object({{"record", record}})};
}

}  // namespace

void refuse_taken_numbers(const client::Node& node, const ImportColumns& columns,
                          const RowList& rows) {
    const auto& action = columns.fields().description();
    const auto& collection = action.table();
    if (action.verb() != registers::Verb::create || !collection.is_numbered() ||
        std::ranges::none_of(rows, may_mean_other_record))
        return;
    for (const auto& [range, numbered] : group_by_range(collection, rows)) {
        const auto counter =
            node.find(fmt::format("/v1/state/{}/{}", action.contract().name_index(), range));
        const auto first = counter ? client::number_of(*counter, "first") : 0;
        if (!counter || first == 0) continue;
        const bool has_own_numbers = first > 1 || columns.is_export() ||
                                     numbered.rbegin()->first > client::number_of(*counter, "last");
        if (!has_own_numbers) continue;
        const auto values = columns.paths().size() - columns.columns_of("").size() - 1;
        for (auto* row : select_doubtful_rows(numbered, first, values))
            row->refuse(describe_taken_number(row->record));
    }
}

}  // namespace tables
