// SPDX-License-Identifier: Apache-2.0
#include "tables/layout/joined_sheets.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <ranges>
#include <utility>
#include <vector>

#include "tables/layout/link_columns.hpp"
#include "tables/layout/sheet_header.hpp"
#include "tables/layout/table_selection.hpp"
#include "text/spellings.hpp"

namespace tables {

namespace {

constexpr std::string_view kHeaderMark = "/@";
constexpr std::string_view kOmissionMark = "/-";
constexpr std::string_view kSheetHeader = "Sheet";
constexpr std::size_t kJoinedSheetsMax = 100;

[[noreturn]] void refuse_joined(const std::string& name, std::string message) {
    throw ImportError{{"bad_choice", std::move(message),
                       base::Json::object({{"option", "sheet"}, {"value", name}})}};
}

/// Returns nothing if a part has no range, as in a sheet that has the mark in its own name.
std::vector<ImportChoices> parse_joined_name(const std::string& name) {
    std::vector<ImportChoices> parts;
    for (const auto piece : std::views::split(name, kJoinMark)) {
        const std::string text{piece.begin(), piece.end()};
        const auto range = text.rfind('!');
        if (range == std::string::npos) return {};
        auto& part = parts.emplace_back(ImportChoices{.sheet = text.substr(0, range)});
        const auto read_after = [&](std::string_view mark) {
            const auto at = text.find(mark, range);
            const auto rest = at == std::string::npos ? "" : text.substr(at + mark.size());
            return rest.substr(0, rest.find('/'));
        };
        part.range = read_after("!");
        part.omitted_rows = read_after(kOmissionMark);
        if (const auto header = read_after(kHeaderMark); !header.empty())
            part.header_row = parse_header_row(header);
        if (part.range.empty()) return {};
    }
    return parts;
}

/// The header and the records of one sheet.
class JoinedPart {
  public:
    JoinedPart(std::string_view bytes, const ImportChoices& part, std::vector<RowNote>& notes) {
        auto read = sheets::read_sheet(bytes, {.sheet = part.sheet});
        if (!read) refuse_unreadable(read.error());
        sheet = std::move(*read);
        for (auto& note : select_table(sheet, part)) {
            note.remark.message = fmt::format("In {}: {}", sheet.name, note.remark.message);
            notes.push_back(std::move(note));
        }
        auto cells = kWholeSheet;
        cells.first_row = static_cast<std::uint64_t>(part.header_row);
        sheet.rows = copy_cells(Area{sheet.rows, cells}.grid());
        if (sheet.rows.empty())
            refuse_joined(part.sheet, "The header is below the range of its sheet.");
        const Area own{sheet.rows, kWholeSheet};
        for (auto column = own.range.first_column; column <= own.range.last_column; ++column)
            if (own.columns[column]) columns.push_back(column);
        const auto width = list_column_names(sheet.rows[0]).size();
        add_link_columns(sheet, 0, [](const std::string&, std::size_t) { return true; });
        for (auto column = width; column < width + sheet.link_columns; ++column)
            links[fold_header(column)] = column;
    }

    [[nodiscard]] std::vector<std::string> list_names() const {
        std::vector<std::string> names;
        names.reserve(columns.size());
        for (const auto column : columns) names.push_back(fold_header(column));
        return names;
    }

    sheets::Sheet sheet;
    std::vector<std::size_t> columns;          // without the empty ones, and without `links`
    std::map<std::string, std::size_t> links;  // the columns with addresses, by their names

  private:
    [[nodiscard]] std::string fold_header(std::size_t column) const {
        return text::fold_name(sheet.rows[0][column].shown);
    }
};

class SheetJoiner {
  public:
    explicit SheetJoiner(const std::string& name) { joined_.name = name; }

    void add(const JoinedPart& part) {
        if (rows_ > 0 && part.list_names() != names_)
            refuse_joined(joined_.name, fmt::format("The sheet {} has other columns than the first "
                                                    "one. Correct its header, or --sheet.",
                                                    part.sheet.name));
        names_ = part.list_names();
        joined_.format = part.sheet.format;
        const auto& rows = part.sheet.rows;
        auto columns = part.columns;
        if (rows_ == 0) add_header(rows[0], columns);
        // Only some sheets may have links in a column.
        for (const auto& [name, column] : part.links) {
            const auto known = links_.try_emplace(name, header_.size());
            if (known.second) header_.emplace_back(rows[0][column].shown);
            columns.resize(std::max(columns.size(), known.first->second), sheets::kColumnsMax);
            columns[known.first->second - 1] = column;
        }
        if (header_.size() > sheets::kColumnsMax)
            refuse_joined(joined_.name, "The sheets have too many columns to be joined.");
        for (std::size_t index = 1; index < rows.size(); ++index) {
            records_.add_cell(++rows_, 0, {part.sheet.name, part.sheet.name});
            for (std::size_t next = 1; const auto column : columns)
                records_.add_cell(rows_, next++, rows[index][column]);
            records_.end_row(rows_, 0, rows[index].is_hidden());
        }
    }

    sheets::Sheet finish() && {
        for (std::size_t column = 0; const auto& name : header_)
            joined_.rows.add_cell(1, column++, {name, name});
        joined_.rows.end_row(1, 0, false);
        for (std::size_t index = 0; index < records_.size(); ++index)
            copy_row(joined_.rows, {}, records_[index]);
        return std::move(joined_);
    }

  private:
    void add_header(sheets::Row row, const std::vector<std::size_t>& columns) {
        for (const auto column : columns) header_.emplace_back(row[column].shown);
        rows_ = 1;
    }

    sheets::Sheet joined_;
    sheets::Rows records_;
    std::vector<std::string> header_{std::string{kSheetHeader}};
    std::vector<std::string> names_;            // folded, and without those of `links_`
    std::map<std::string, std::size_t> links_;  // their columns in the joined sheet
    int rows_ = 0;
};

}  // namespace

std::string name_joined_sheet(std::span<const ImportChoices> parts) {
    std::vector<std::string> names;
    for (const auto& part : parts) {
        auto& name = names.emplace_back(part.sheet + '!' + part.range);
        if (std::cmp_greater(part.header_row, parse_range(part.range).first_row))
            name += fmt::format("{}{}", kHeaderMark, part.header_row);
        if (!part.omitted_rows.empty()) name.append(kOmissionMark).append(part.omitted_rows);
    }
    return fmt::format("{}", fmt::join(names, kJoinMark));
}

std::optional<JoinedSheet> read_joined_sheet(std::string_view bytes, const std::string& name) try {
    const auto parts = parse_joined_name(name);
    if (parts.size() < 2) return std::nullopt;
    if (parts.size() > kJoinedSheetsMax)
        refuse_joined(name, fmt::format("At most {} sheets can be joined.", kJoinedSheetsMax));
    SheetJoiner joiner{name};
    std::vector<RowNote> notes;
    for (const auto& part : parts) joiner.add(JoinedPart{bytes, part, notes});
    return JoinedSheet{std::move(joiner).finish(), std::move(notes)};
} catch (const sheets::Refusal& refusal) {
    refuse_unreadable(refusal);
}

}  // namespace tables
