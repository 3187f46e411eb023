// SPDX-License-Identifier: Apache-2.0
#include "tables/registers/equal_records.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "client/files/file_arguments.hpp"
#include "registers/schema.hpp"
#include "tables/registers/correction.hpp"
#include "tables/registers/running_numbers.hpp"

namespace tables {

using base::Json;

namespace {

constexpr std::int64_t kComparedRecordsMax = 50'000;

/// Finds rows by their values.
class RowsByValues {
  public:
    RowsByValues(const ImportColumns& columns, const RowList& rows, bool with_private) {
        Fields given;
        for (const auto& field : columns.fields().fields())
            if (field.steps.size() > 1 && !field.about.is_number && !client::takes_files(field) &&
                (with_private || !field.is_private) && !columns.columns_of(field.path).empty())
                given.push_back(&field);
        for (auto* row : rows) {
            auto fields = given;
            // The contract has filled such an empty cell with its default.
            std::erase_if(fields, [row](const auto* field) {
                return field->about.is_always_stored && !field->is_required &&
                       field->find_in(row->action) == nullptr;
            });
            rows_[fields].emplace(write_values(fields, row->action), row);
        }
    }

    [[nodiscard]] bool contains(const client::ListedRecord& record) const {
        const auto action = to_action(record);
        return std::ranges::any_of(rows_, [&](const auto& group) {
            return group.second.contains(write_values(group.first, action));
        });
    }

    /// Removes and returns the first row that equals the record, or returns null.
    ImportRow* take(const client::ListedRecord& record) {
        const auto action = to_action(record);
        for (auto& [fields, rows] : rows_)
            if (const auto [first, end] = rows.equal_range(write_values(fields, action));
                first != end)
                return rows.extract(first).mapped();
        return nullptr;
    }

  private:
    using Fields = std::vector<const client::ArgumentField*>;

    static Json to_action(const client::ListedRecord& record) {
        return Json::object({{registers::kRecordArgument, describe_current_record(record)}});
    }
    static std::string write_values(const Fields& fields, const Json& action) {
        Json::Array values;
        for (const auto* field : fields) {
            const Json* value = find_given_value(*field, action);
            values.push_back(value != nullptr ? *value : Json{""});
        }
        return base::write_json(Json{std::move(values)});
    }

    std::map<Fields, std::multimap<std::string, ImportRow*>> rows_;  // by the compared fields
};

bool may_double_record(const ImportRow* row) {
    return row->is_unsaved() || (row->fault && row->fault->code == "no_number");
}

void name_equal_record(ImportRow& row, const std::string& record) {
    const Remark remark{"equal_record", "The row has the same values as " + record + '.',
                        Json::object({{"record", record}})};
    row.warnings.push_back(remark);
    if (!row.is_unsaved())
        row.refuse({"no_number",
                    remark.message + " It has no running number, so --add-unnumbered would add it "
                                     "again. Remove the row unless it is a further record.",
                    remark.params});
}

}  // namespace

void warn_of_equal_records(const client::Node& node, client::RecordReader& reader,
                           const ImportColumns& columns, const RowList& rows) {
    const RunningNumbers numbers{columns.fields()};
    RowList unnumbered;  // also those that the journal knows, because each has its record
    std::set<std::string> named;
    for (auto* row : rows) {
        if (numbers.is_unnumbered(*row))
            unnumbered.push_back(row);
        else
            named.insert(row->record);
    }
    if (std::ranges::none_of(unnumbered, may_double_record) || reader.count_records() == 0) return;

    // The node logs each read of private values, so the public ones select the records first.
    const auto prefix = columns.fields().description().table().name + '/';
    const RowsByValues by_public{columns, unnumbered, false};
    client::RecordReader public_reader{node, reader.collection()};
    public_reader.skip_private_values();
    client::RecordSelection candidates;
    public_reader.read({.sort = "-", .limit = kComparedRecordsMax},
                       [&](const client::ListedRecord& record) {
                           if (!named.contains(prefix + record.key) && by_public.contains(record))
                               candidates.keys.push_back(record.key);
                       });
    if (candidates.keys.empty()) return;
    std::ranges::reverse(candidates.keys);

    RowsByValues by_all{columns, unnumbered, true};
    reader.read(candidates, [&](const client::ListedRecord& record) {
        if (auto* row = by_all.take(record); row != nullptr && may_double_record(row))
            name_equal_record(*row, prefix + record.key);
    });
}

}  // namespace tables
