// SPDX-License-Identifier: Apache-2.0
#include "design/formulas/cell_ranges.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "sheets/references.hpp"
#include "text/letter_case.hpp"
#include "text/normal_form.hpp"

namespace design {

namespace {

std::string fold_referenced_name(std::string_view name) {
    return text::fold_case(text::clean(name));
}

bool has_reference_to(const ProposedSheet& sheet, std::size_t target) {
    return std::ranges::any_of(sheet.columns, [target](const ProposedColumn& column) {
        return column.type.kind == Kind::ref && column.type.target == target;
    });
}

bool covers_records(const sheets::CellRange& range, const SheetSurvey& survey) {
    const auto& rows = survey.row_numbers;
    if (rows.empty()) return std::cmp_less_equal(range.first_row, survey.header_row + 1);
    return std::cmp_less_equal(range.first_row, rows.front()) &&
           std::cmp_greater_equal(range.last_row, rows.back());
}

/// `B:B` can cover several tables.  A formula can only mean one that is linked to its own.
std::optional<ReferencedColumns> find_addressed_columns(const sheets::Reference& address,
                                                        bool has_fixed_row,
                                                        const FormulaSite& site) {
    const auto& range = address.range;
    const auto& name = address.sheet.empty() ? site.surveys[site.sheet].sheet : address.sheet;
    const bool is_in_row = !has_fixed_row && range.first_row == range.last_row &&
                           std::cmp_equal(range.first_row, site.row);
    if (range.first_column > range.last_column) return std::nullopt;
    std::optional<ReferencedColumns> linked;
    for (std::size_t index = 0; index < site.surveys.size(); ++index) {
        const auto& survey = site.surveys[index];
        if (survey.sheet != name || !survey.has_column(range.first_column)) continue;
        const ReferencedColumns columns{{index, range.first_column},
                                        range.last_column,
                                        is_in_row && index == site.sheet,
                                        covers_records(range, survey)};
        if (columns.is_own_row) return columns;
        if (!linked && columns.has_all_rows &&
            (has_reference_to(site.proposed[index], site.sheet) ||
             has_reference_to(site.proposed[site.sheet], index)))
            linked = columns;
    }
    return linked;
}

/// What the brackets of a structured reference have.  All texts are folded.
struct TableSpecifiers {
    std::vector<std::string> rows;  // such as `#all`
    std::vector<std::string> columns;

    [[nodiscard]] bool has(std::string_view item) const {
        return std::ranges::contains(rows, item);
    }
};

/// Reads the innermost brackets.  In a name, `'` takes the meaning from the next character.
TableSpecifiers parse_table_specifiers(std::string_view brackets) {
    TableSpecifiers found;
    std::string item;
    std::vector<std::string>* list = nullptr;  // null between two brackets
    for (std::size_t at = 0; at < brackets.size(); ++at) {
        const char c = brackets[at];
        if (c == '[') {
            item.clear();
            list = brackets.substr(at).starts_with("[#") ? &found.rows : &found.columns;
        } else if (c == ']') {
            if (list != nullptr && !item.empty()) list->push_back(fold_referenced_name(item));
            list = nullptr;
        } else if (c == '@' && at == 1) {
            found.rows.emplace_back("#this row");
        } else {
            if (c == '\'') ++at;
            item += brackets.substr(at, 1);
        }
    }
    return found;
}

std::optional<std::size_t> find_table_by(std::string SheetSurvey::* member, std::string_view name,
                                         const FormulaSite& site) {
    const auto folded = fold_referenced_name(name);
    for (std::size_t index = 0; index < site.surveys.size() && !name.empty(); ++index)
        if (fold_referenced_name(site.surveys[index].*member) == folded) return index;
    return std::nullopt;
}

/// Without a declaration, the name of a sheet means its main table.
std::optional<ReferencedColumns> find_named_columns(std::string_view reference,
                                                    const FormulaSite& site) {
    const auto table = reference.substr(0, reference.find('['));
    const auto parts = parse_table_specifiers(reference.substr(table.size()));
    const bool is_own_row = parts.has("#this row");
    const bool has_all_rows = parts.rows.empty() || parts.has("#all") || parts.has("#data");
    auto index = find_table_by(&SheetSurvey::declared_name, table, site);
    if (!index) index = find_table_by(&SheetSurvey::name, table, site);
    if (!index && (table.empty() || (is_own_row && site.surveys[site.sheet].declared_name.empty())))
        index = site.sheet;
    if (!index || (is_own_row ? index != site.sheet : !has_all_rows) || parts.columns.size() > 2 ||
        (table != reference && !reference.ends_with(']')))
        return std::nullopt;
    const auto& survey = site.surveys[*index];
    const auto find_header = [&survey](const std::string& header) {
        const auto found = std::ranges::find(survey.columns, header, [](const ColumnSurvey& one) {
            return fold_referenced_name(one.header);
        });
        return static_cast<std::size_t>(found - survey.columns.begin());
    };
    const auto first =
        parts.columns.empty() ? survey.range.first_column : find_header(parts.columns.front());
    const auto last = parts.columns.empty() ? survey.columns.size() - survey.link_columns - 1
                                            : find_header(parts.columns.back());
    if (first > last || !survey.has_column(last)) return std::nullopt;
    return ReferencedColumns{{*index, first}, last, is_own_row, has_all_rows};
}

}  // namespace

std::optional<ReferencedColumns> find_referenced_columns(std::string_view reference,
                                                         const FormulaSite& site) {
    // The name of a table, such as VAT, can look like a column.
    const auto address = sheets::parse_reference(reference);
    if (!address || find_table_by(&SheetSurvey::declared_name, reference, site))
        return find_named_columns(reference, site);
    return find_addressed_columns(*address, reference.contains(fmt::format("${}", site.row)), site);
}

}  // namespace design
