// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/records/import_report.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <utility>

#include "client/private_values.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

constexpr std::array kRowStatuses{tables::RowStatus::added, tables::RowStatus::corrected,
                                  tables::RowStatus::unchanged, tables::RowStatus::faulty};
constexpr int kPrintedRowsMax = 20;

const char* describe_row_status(tables::RowStatus status) {
    switch (status) {
        case tables::RowStatus::added: return "new";
        case tables::RowStatus::corrected: return "corrected";
        case tables::RowStatus::unchanged: return "unchanged";
        case tables::RowStatus::faulty: return "faulty";
    }
    std::unreachable();
}

std::string describe_column_field(const ArgumentField* field) {
    if (field == nullptr) return "(ignored)";
    return fmt::format("{:<20} {}", field->path,
                       field->is_private ? "stays private" : "becomes public permanently");
}

std::string describe_changed_value(const Json& value) {
    if (value.is_null() || value == Json{Json::Array{}}) return "(none)";
    return has_digests(value) ? "(private)" : base::write_json(value);
}

void print_value_changes(const tables::ImportRow& row) {
    for (const auto& [member, before, after] : row.changes)
        print(fmt::format("    {}: {} becomes {}", member.empty() ? "value" : member,
                          describe_changed_value(before), describe_changed_value(after)));
}

bool shows_warning(const tables::ImportRow& row) {
    return !row.warning.empty() &&
           (row.status == tables::RowStatus::added || row.status == tables::RowStatus::corrected);
}

std::vector<std::string> make_result_cells(const tables::ImportRow& row) {
    const auto& [transaction, action, height] = row.receipt;
    return {std::to_string(row.number),
            row.is_unsaved() ? "unconfirmed" : describe_row_status(row.status),
            shows_warning(row) ? row.note + (row.note.empty() ? "" : ". ") + row.warning : row.note,
            row.record,
            transaction,
            transaction.empty() ? "" : std::to_string(action),
            height == 0 ? "" : std::to_string(height)};
}

}  // namespace

std::int64_t ImportReport::count(tables::RowStatus status) const {
    return std::ranges::count(job_.rows(), status, &tables::ImportRow::status);
}

std::string ImportReport::describe_counts() const {
    std::string text;
    for (const auto status : kRowStatuses)
        text += fmt::format("{}{} {}", text.empty() ? "" : ", ", count(status),
                            describe_row_status(status));
    return text;
}

void ImportReport::print_preview() const {
    const char* separators = table_.separator == ','   ? "commas"
                             : table_.separator == ';' ? "semicolons"
                                                       : "tabs";
    print(fmt::format("The file is in {} and uses {}. Its columns:", table_.encoding, separators));
    for (std::size_t column = 0; const auto& path : job_.columns().paths())
        print(fmt::format("  {:<20} {}", table_.header[column++],
                          describe_column_field(job_.columns().fields().find(path))));
    print_rows(tables::RowStatus::corrected);
    print_rows(tables::RowStatus::faulty);
    print_warnings();
    print("Preview: " + describe_counts() + '.');
}

void ImportReport::print_rows(tables::RowStatus status) const {
    int printed = 0;
    for (const auto& row : job_.rows()) {
        if (row.status != status) continue;
        if (printed == 0) print(fmt::format("These rows are {}:", describe_row_status(status)));
        if (printed == kPrintedRowsMax)
            return print(fmt::format("  and {} more", count(status) - printed));
        const bool names_record = status != tables::RowStatus::faulty && !row.record.empty();
        print(fmt::format("  row {}: {}{}", row.number, row.note,
                          names_record ? " of " + row.record : ""));
        if (status == tables::RowStatus::corrected) print_value_changes(row);
        ++printed;
    }
}

void ImportReport::print_warnings() const {
    int count = 0;
    for (const auto& row : job_.rows()) {
        if (!shows_warning(row)) continue;
        if (count == 0) print("Check these rows, which would be saved as they are:");
        if (++count <= kPrintedRowsMax) print(fmt::format("  row {}: {}", row.number, row.warning));
    }
    if (count > kPrintedRowsMax) print(fmt::format("  and {} more", count - kPrintedRowsMax));
}

Json ImportReport::to_json() const {
    Json::Array faults;
    Json::Array warnings;
    for (const auto& row : job_.rows()) {
        if (row.status == tables::RowStatus::faulty)
            faults.push_back(Json::object({{"message", row.note}, {"row", row.number}}));
        if (shows_warning(row))
            warnings.push_back(Json::object({{"message", row.warning}, {"row", row.number}}));
    }
    auto json = Json::object({{"faults", std::move(faults)}, {"warnings", std::move(warnings)}});
    for (const auto status : kRowStatuses) json.set(describe_row_status(status), count(status));
    return json;
}

std::string ImportReport::write_result() const {
    std::string text{csv::kByteOrderMark};
    const auto add_line = [&](std::vector<std::string> cells, const std::vector<std::string>& own) {
        cells.insert(cells.end(), own.begin(), own.end());
        text += csv::write_row(cells, table_.separator);
    };
    add_line({"row", "result", "message", "record", "transaction", "action", "block"},
             table_.header);
    for (std::size_t i = 0; i < table_.rows.size(); ++i)
        add_line(make_result_cells(job_.rows()[i]), table_.rows[i].cells);
    return text;
}

}  // namespace programs
