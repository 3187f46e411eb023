// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/records/import_report.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <utility>

#include "client/private_values.hpp"
#include "csv/table.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "registers/cell.hpp"
#include "tables/registers/public_texts.hpp"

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
    return registers::has_missing_part(value) ? "(private)" : base::write_json(value);
}

void print_value_changes(const tables::ImportRow& row) {
    for (const auto& [member, before, after] : row.changes)
        print(fmt::format("    {}: {} becomes {}", member.empty() ? "value" : member,
                          describe_changed_value(before), describe_changed_value(after)));
}

void print_conflicts(const tables::ImportRow& row) {
    for (const auto& [member, exported, present, given] : row.conflicts)
        print(fmt::format("    {}: was {} at the export, is {} now, and {} in your file", member,
                          describe_changed_value(exported), describe_changed_value(present),
                          describe_changed_value(given)));
}

bool shows_warning(const tables::ImportRow& row) {
    if (row.status == tables::RowStatus::unchanged)
        return std::ranges::contains(row.warnings, "computed_differs", &tables::Remark::code);
    return !row.warnings.empty() && row.status != tables::RowStatus::faulty;
}

std::string join_warnings(const tables::ImportRow& row) {
    std::string text;
    for (const auto& warning : row.warnings) text += (text.empty() ? "" : " ") + warning.message;
    return text;
}

std::string describe_file_format(const tables::FileFormat& format) {
    if (format.kind != "csv") return fmt::format("The sheet \"{}\" is read.", format.sheet);
    const auto separators = format.separator == ','    ? "commas"
                            : format.separator == ';'  ? "semicolons"
                            : format.separator == '\t' ? "tabs"
                                                       : std::string{format.separator};
    return fmt::format("The file is in {} and uses {}.", format.encoding, separators);
}

/// Returns, for example, `--date-order dmy: 03/04/2004 = 2004-04-03`.
std::string describe_choice(const tables::Question& question,
                            const tables::Question::Choice& choice) {
    return fmt::format("--{} {}: {}", question.option, quote_option_value(choice.value),
                       fmt::join(choice.examples, " | "));
}

/// Says how the file was read where it left a choice.
std::string describe_proposal(const tables::Question& question) {
    const auto choice =
        std::ranges::find(question.choices, question.proposal, &tables::Question::Choice::value);
    return question.remark.message + " It is read as with " + describe_choice(question, *choice);
}

std::vector<std::string> make_result_cells(const tables::ImportRow& row) {
    const auto& [transaction, action, height] = row.receipt;
    return {std::to_string(row.number),
            row.is_unsaved() ? "unconfirmed" : describe_row_status(row.status),
            shows_warning(row) ? row.note + (row.note.empty() ? "" : ". ") + join_warnings(row)
                               : row.note,
            row.record,
            transaction,
            transaction.empty() ? "" : std::to_string(action),
            height == 0 ? "" : std::to_string(height)};
}

}  // namespace

std::string quote_option_value(const std::string& value) {
    const auto is_plain = [](unsigned char c) { return std::isalnum(c) != 0 || c == '-'; };
    if (std::ranges::all_of(value, is_plain)) return value;
    std::string word = "'";
    for (const char c : value) word += c == '\'' ? "'\\''" : std::string{c};
    return word + '\'';
}

void require_answers(const std::vector<tables::Question>& questions) {
    std::string messages;
    for (const auto& question : questions) {
        if (!question.is_open()) continue;
        // The messages about columns name them, and one is enough to show what is wrong.
        if (question.option == "map") {
            if (messages.empty() || question.remark.code == "replaces_values" ||
                question.remark.code == "similar_heading")
                messages += question.remark.message + ' ';
            continue;
        }
        messages += question.remark.message + ' ';
        print_error("These are the choices for --" + question.option + ':');
        for (const auto& choice : question.choices)
            print_error("  " + describe_choice(question, choice));
    }
    if (!messages.empty()) throw UsageError{messages + "Nothing was saved."};
}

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
    print_columns();
    print_notes();
    print_rows(tables::RowStatus::corrected);
    print_rows(tables::RowStatus::faulty);
    print_warnings();
    print_public_texts();
    print("Preview: " + describe_counts() + '.');
}

void ImportReport::print_columns() const {
    print(describe_file_format(file_.format()) + " Its columns:");
    const auto& columns = file_.columns();
    for (std::size_t column = 0; column < columns.paths().size(); ++column) {
        const auto& path = columns.paths()[column];
        const auto joined = path.empty() ? std::vector{column} : columns.columns_of(path);
        if (joined.front() != column) continue;
        std::vector<std::string_view> names;
        for (const auto part : joined) names.push_back(file_.header()[part]);
        print(fmt::format("  {:<20} {}", fmt::to_string(fmt::join(names, " + ")),
                          describe_column_field(columns.fields().find(path))));
    }
}

void ImportReport::print_notes() const {
    for (const auto& question : file_.questions()) print("Warning: " + describe_proposal(question));
    int count = 0;
    for (const auto& [row, remark] : file_.notes()) {
        if (count == 0) print("Notes:");
        if (++count <= kPrintedRowsMax) print(fmt::format("  row {}: {}", row, remark.message));
    }
    if (count > kPrintedRowsMax) print(fmt::format("  and {} more", count - kPrintedRowsMax));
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
        print_conflicts(row);
        ++printed;
    }
}

void ImportReport::print_warnings() const {
    int count = 0;
    for (const auto& row : job_.rows()) {
        if (!shows_warning(row)) continue;
        if (count == 0) print("Check these rows, which would be saved as they are:");
        if (++count <= kPrintedRowsMax)
            print(fmt::format("  row {}: {}", row.number, join_warnings(row)));
    }
    if (count > kPrintedRowsMax) print(fmt::format("  and {} more", count - kPrintedRowsMax));
}

void ImportReport::print_public_texts() const {
    auto texts = tables::list_public_texts(job_.columns(), job_.rows());
    if (!texts.empty()) print("These texts become public permanently, for example:");
    for (auto& [field, samples] : texts) {
        for (auto& sample : samples) sample = base::quote_json(sample);
        print(fmt::format("  {:<20} {}", field, fmt::join(samples, ", ")));
    }
}

Json ImportReport::to_json() const {
    Json::Array faults;
    Json::Array warnings;
    for (const auto& question : file_.questions())
        warnings.push_back(
            Json::object({{"message", describe_proposal(question)}, {"row", file_.header_row()}}));
    for (const auto& [row, remark] : file_.notes())
        warnings.push_back(Json::object({{"message", remark.message}, {"row", row}}));
    for (const auto& row : job_.rows()) {
        if (row.status == tables::RowStatus::faulty)
            faults.push_back(Json::object({{"code", row.fault ? row.fault->code : "refused"},
                                           {"message", row.note},
                                           {"row", row.number}}));
        if (shows_warning(row))
            warnings.push_back(
                Json::object({{"message", join_warnings(row)}, {"row", row.number}}));
    }
    auto json = Json::object({{"faults", std::move(faults)}, {"warnings", std::move(warnings)}});
    for (const auto status : kRowStatuses) json.set(describe_row_status(status), count(status));
    return json;
}

std::string ImportReport::write_result() const {
    std::string text{csv::kByteOrderMark};
    const auto separator = file_.format().separator;
    const auto add_line = [&](std::vector<std::string> cells, const std::vector<std::string>& own) {
        cells.insert(cells.end(), own.begin(), own.end());
        text += csv::write_row(cells, separator);
    };
    add_line({"row", "result", "message", "record", "transaction", "action", "block"},
             file_.header());
    for (std::size_t i = 0; i < file_.size(); ++i)
        add_line(make_result_cells(job_.rows()[i]), file_.cells(i));
    return text;
}

}  // namespace programs
