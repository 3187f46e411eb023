// SPDX-License-Identifier: Apache-2.0
#include "tables/layout/joined_sheets.hpp"

#include <fmt/format.h>

#include <cstddef>
#include <cstdint>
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

sheets::Sheet read_joined_part(std::string_view bytes, const ImportChoices& part) {
    auto sheet = sheets::read_sheet(bytes, {.sheet = part.sheet});
    if (!sheet) refuse_unreadable(sheet.error());
    select_table(*sheet, part);
    auto cells = kWholeSheet;
    cells.first_row = static_cast<std::uint64_t>(part.header_row);
    sheet->rows = copy_cells(Area{sheet->rows, cells}.grid());
    if (sheet->rows.empty())
        refuse_joined(part.sheet, "The header is below the range of its sheet.");
    add_link_columns(*sheet, 0, [](const std::string&, std::size_t) { return true; });
    return std::move(*sheet);
}

class SheetJoiner {
  public:
    explicit SheetJoiner(const std::string& name) { joined_.name = name; }

    void add(const sheets::Sheet& part) {
        const Area area{part.rows, kWholeSheet};
        auto names = list_column_names(area.rows[0]);
        names.resize(area.grid().end);
        std::vector<std::size_t> columns;
        std::vector<std::string> folded;
        for (std::size_t column = 0; column < names.size(); ++column) {
            if (!area.columns[column]) continue;
            columns.push_back(column);
            folded.push_back(text::fold_name(names[column]));
        }
        if (columns.size() == sheets::kColumnsMax || (rows_ > 0 && folded != names_))
            refuse_joined(joined_.name, fmt::format("The sheet {} has other columns than the first "
                                                    "one. Correct its header, or --sheet.",
                                                    part.name));
        names_ = std::move(folded);
        joined_.format = part.format;
        if (rows_ == 0) add_row(kSheetHeader, area.rows[0], columns);
        for (const auto row : area.grid().slice(1).rows) add_row(part.name, row, columns);
    }

    sheets::Sheet finish() && { return std::move(joined_); }

  private:
    void add_row(std::string_view sheet, sheets::Row row, const std::vector<std::size_t>& columns) {
        joined_.rows.add_cell(++rows_, 0, {sheet, sheet});
        for (std::size_t next = 1; const auto column : columns)
            joined_.rows.add_cell(rows_, next++, row[column]);
        joined_.rows.end_row(rows_, 0, row.is_hidden());
    }

    sheets::Sheet joined_;
    std::vector<std::string> names_;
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

std::optional<sheets::Sheet> read_joined_sheet(std::string_view bytes,
                                               const std::string& name) try {
    const auto parts = parse_joined_name(name);
    if (parts.size() < 2) return std::nullopt;
    if (parts.size() > kJoinedSheetsMax)
        refuse_joined(name, fmt::format("At most {} sheets can be joined.", kJoinedSheetsMax));
    SheetJoiner joiner{name};
    for (const auto& part : parts) joiner.add(read_joined_part(bytes, part));
    return std::move(joiner).finish();
} catch (const sheets::Refusal& refusal) {
    refuse_unreadable(refusal);
}

}  // namespace tables
