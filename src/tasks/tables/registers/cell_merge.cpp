// SPDX-License-Identifier: Apache-2.0
#include "tables/registers/cell_merge.hpp"

#include <fmt/format.h>

#include <optional>
#include <ranges>

#include "base/loose_json.hpp"
#include "registers/cell.hpp"
#include "registers/cell_history.hpp"
#include "tables/registers/correction.hpp"
#include "tables/row_safeguards.hpp"

namespace tables {

namespace loose = base::loose;
using base::Json;

namespace {

/// An export has an empty cell for all of these.
Json find_merged_cell(const client::ArgumentField& field, const Json& record) {
    const Json* value = &record;
    for (const auto& step : field.steps | std::views::drop(1))
        if (value->array() == nullptr && !registers::Missing::from_marker(*value))
            value = &loose::member_or_null(*value, step);
    return *value == Json{""} || registers::is_cleared(*value) ? Json{} : *value;
}

/// Finds the version that a row was exported from.
class ExportedVersion {
  public:
    ExportedVersion(const client::ListedRecord& record, const ImportRow& row,
                    client::RecordReader& reader)
        : record_{record}, row_{row}, reader_{reader} {}

    /// It has values and markers.  It is null if the record never had this revision.
    const Json& shown() {
        if (shown_) return *shown_;
        shown_.emplace();
        for (const Json& version : loose::items_or_none(record_.earlier)) take(version, *shown_);
        if (record_.earlier.is_null()) read(reader_, *shown_);
        return *shown_;
    }

    /// It has digests.
    const Json& stored() {
        if (stored_) return *stored_;
        auto reader = reader_;
        reader.skip_private_values();
        read(reader, stored_.emplace());
        return *stored_;
    }

  private:
    void take(const Json& version, Json& found) const {
        const auto& value = loose::member_or_null(version, "value");
        if (found.is_null() && base::write_json(loose::member_or_null(
                                   value, registers::kRevisionArgument)) == row_.exported_revision)
            found = value;
    }
    void read(client::RecordReader& reader, Json& found) const {
        reader.read_history(record_.key, [&](const Json& version) { take(version, found); });
    }

    const client::ListedRecord& record_;
    const ImportRow& row_;
    client::RecordReader& reader_;
    std::optional<Json> shown_;
    std::optional<Json> stored_;
};

}  // namespace

CellMerge merge_cells(const client::ArgumentFields& update, const client::ListedRecord& record,
                      const Json& after, const ImportRow& row, client::RecordReader& reader) {
    const auto& table = update.description().table();
    const auto current = describe_current_record(record);
    const auto present = read_version(current, table, row);
    ExportedVersion exported{record, row, reader};
    const auto base_version = read_version(exported.shown(), table, row);
    CellMerge merge;
    for (const auto& field : update.fields()) {
        if (field.steps.size() < 2 || table.lineage.find_column(field.steps[1]) != field.steps[1])
            continue;
        const auto given = find_merged_cell(field, after);
        const auto now = find_merged_cell(field, present);
        if (given == find_merged_cell(field, current) || given == now) continue;
        auto base = find_merged_cell(field, base_version);
        const bool is_known = !exported.shown().is_null();
        // A digest tells whether the cell has changed, and nothing about its value.
        const auto has_same_digests = [&] {
            return find_merged_cell(field, table.lineage.current_form(exported.stored())) ==
                   find_merged_cell(field, record.stored);
        };
        // A value that was erased before the export has left a mark in the file.
        if (registers::has_missing_part(base) && now.is_null() && has_same_digests()) base = {};
        if (is_known && given == base) {
            merge.unedited.insert(field.path);
        } else if (const bool is_readable =
                       !registers::has_missing_part(base) && !registers::has_missing_part(now);
                   !is_known || !(is_readable ? now == base : has_same_digests())) {
            merge.conflicts.push_back({field.short_path(), std::move(base), now, given});
        }
    }
    return merge;
}

void refuse_conflicts(std::vector<CellConflict> conflicts, ImportRow& row) {
    const auto members = std::views::transform(conflicts, &CellConflict::member);
    row.refuse({"conflict",
                fmt::format("Somebody has changed {} of {} since revision {}, which your file has. "
                            "If your file is right, pass --allow-revert.",
                            fmt::join(members, ", "), row.record, row.exported_revision),
                Json::object({{"members", Json::Array(members.begin(), members.end())},
                              {"record", row.record}})});
    row.conflicts = std::move(conflicts);
}

}  // namespace tables
