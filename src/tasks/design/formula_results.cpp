// SPDX-License-Identifier: Apache-2.0
#include "design/formula_results.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <expected>
#include <map>
#include <string>
#include <unordered_map>
#include <vector>

#include "registers/derived/fraction.hpp"
#include "sheets/cell_values.hpp"
#include "tables/cell_checks.hpp"
#include "tables/fields/local_numbers.hpp"
#include "tables/fields/truth_values.hpp"
#include "tables/record_comparison.hpp"
#include "text/normal_form.hpp"

namespace design {

namespace {

std::string read_cell_text(const sheets::Cell& cell) {
    return text::clean(tables::write_exact_text(cell));
}

/// Shows the rows of the sheets as the records that the import makes of them.
class SheetRecords : public registers::DerivedSource {
  public:
    SheetRecords(std::span<const SheetSurvey> surveys, std::span<const ProposedSheet> proposed)
        : surveys_{surveys}, proposed_{proposed} {}

    const std::string& find_key(std::size_t sheet, std::size_t row) {
        return index_rows(sheet).keys[row];
    }

    registers::Cell read(const registers::DerivedInput& input, const std::string& key) override {
        const auto [sheet, column] = find_place(input);
        const auto& rows = index_rows(sheet).rows;
        if (!rows.contains(key)) return base::Json{};
        const auto cell = surveys_[sheet].body[rows.at(key)][column];
        auto written = read_cell_text(cell);
        if (written.empty() || cell.type == sheets::CellType::error) return base::Json{};
        const auto& member = proposed_[sheet].columns[column].member;
        const auto kind = member.kind;
        if (tables::needs_digits(kind) && tables::is_word(cell)) return base::Json{};
        if (kind == Kind::boolean)
            return base::Json{tables::read_truth_value(text::clean(cell.value)) == true};
        if (kind == Kind::time) written += written.contains('T') ? "Z" : "T00:00:00Z";
        if (kind == Kind::integer || kind == Kind::decimal ||
            (kind == Kind::number && member.pattern.empty()))
            written = read_cell_value(surveys_[sheet].columns[column], cell);
        if (kind == Kind::decimal && registers::Fraction::parse(written))
            written = tables::round_number(written, member.decimals);
        if (kind == Kind::ref) written = find_target_key({sheet, column}, written);
        return base::Json{written};
    }

    std::expected<std::vector<std::string>, registers::Cause> list_referring(
        const registers::DerivedInput& reference, const std::string& key) override {
        const auto [sheet, column] = find_place(reference);
        const auto [found, is_new] = referring_.try_emplace(reference.index);
        const auto& body = surveys_[sheet].body;
        for (std::size_t row = 0; is_new && row < body.size(); ++row)
            found->second[find_target_key({sheet, column}, read_cell_text(body[row][column]))]
                .push_back(find_key(sheet, row));
        return found->second[key];
    }

  private:
    struct RowIndex {
        std::vector<std::string> keys;
        std::unordered_map<std::string, std::size_t> rows;
    };

    [[nodiscard]] ColumnPlace find_place(const registers::DerivedInput& input) const {
        const auto sheet =
            std::ranges::find(proposed_, input.collection, &ProposedSheet::collection);
        const auto column = std::ranges::find_if(sheet->columns, [&](const ProposedColumn& one) {
            return one.member.name == input.member;
        });
        return {static_cast<std::size_t>(sheet - proposed_.begin()),
                static_cast<std::size_t>(column - sheet->columns.begin())};
    }

    /// Returns an empty text for a name that is not that of exactly one row.
    std::string find_target_key(ColumnPlace reference, const std::string& written) {
        const auto& type = proposed_[reference.sheet].columns[reference.column].type;
        if (!type.name_column || written.empty()) return written;
        const auto [keys, is_new] = keys_by_name_.try_emplace(reference);
        const auto& body = surveys_[type.target].body;
        for (std::size_t row = 0; is_new && row < body.size(); ++row) {
            const auto [key, is_first] = keys->second.try_emplace(
                read_cell_text(body[row][*type.name_column]), find_key(type.target, row));
            if (!is_first) key->second.clear();
        }
        return keys->second[written];
    }

    /// A row without a key of its own gets one that no cell can have.
    const RowIndex& index_rows(std::size_t sheet) {
        auto& index = indexes_[sheet];
        const auto& body = surveys_[sheet].body;
        const auto& columns = proposed_[sheet].key;
        for (auto row = index.keys.size(); row < body.size(); ++row) {
            auto key = columns.size() == 1 ? read_cell_text(body[row][columns[0]]) : "";
            if (key.empty() || index.rows.contains(key)) key = ' ' + std::to_string(row);
            index.rows.emplace(key, row);
            index.keys.push_back(key);
        }
        return index;
    }

    std::span<const SheetSurvey> surveys_;
    std::span<const ProposedSheet> proposed_;
    std::map<std::size_t, RowIndex> indexes_;
    std::map<ColumnPlace, std::unordered_map<std::string, std::string>> keys_by_name_;
    std::map<std::size_t, std::unordered_map<std::string, std::vector<std::string>>> referring_;
};

enum class Agreement : std::uint8_t { same, rounded, other };

/// The sums of the results that agree, in units of their last decimal.
struct ResultTotals {
    long double computed = 0;
    long double stored = 0;
    double units = 1;  // in 1

    [[nodiscard]] double find_difference() const {
        const auto rounded = std::round(stored + std::copysign(1e-6L, stored));
        return static_cast<double>(std::abs(std::round(computed) - rounded)) / units;
    }
};

double read_summand(const std::string& value) {
    const auto number = sheets::Decimal::parse(value);
    return number ? number->to_double() : 0;
}

constexpr const char* kSpreadsheetDayZero = "1899-12-30";

/// An empty result agrees with 0, which a spreadsheet shows for an empty cell, and with the error
/// of a look-up that has nothing to look for.
Agreement compare_result(const registers::Cell& result, const sheets::Cell& cell,
                         const std::string& value, ResultTotals& totals) {
    if (!result) return cell.type == sheets::CellType::error ? Agreement::same : Agreement::other;
    if (result->is_null() && (cell.type == sheets::CellType::error || value == kSpreadsheetDayZero))
        return Agreement::same;
    const auto written = result->is_null() ? "" : text::clean(tables::write_cell(*result));
    const auto computed = sheets::Decimal::parse(written.empty() ? "0" : written);
    const auto stored = sheets::Decimal::parse(value.empty() ? "0" : value);
    if (cell.type == sheets::CellType::error || !computed || !stored)
        return written == value ? Agreement::same : Agreement::other;
    const bool is_same = computed->to_plain() == stored->to_plain();
    if (!written.contains('.')) return is_same ? Agreement::same : Agreement::other;
    totals.units = std::pow(10.0, static_cast<double>(written.size() - written.find('.') - 1));
    const bool is_rounded =
        cell.origin != sheets::CellOrigin::entered &&
        std::abs(computed->to_double() - stored->to_double()) <= 0.500001 / totals.units;
    if (!is_same && !is_rounded) return Agreement::other;
    totals.computed += computed->to_double() * totals.units;
    totals.stored += stored->to_double() * totals.units;
    return is_same ? Agreement::same : Agreement::rounded;
}

}  // namespace

std::string read_cell_value(const ColumnSurvey& column, const sheets::Cell& cell) {
    auto value = text::clean(cell.value);
    if (!tables::is_percentage(cell)) return value;
    return tables::NumberColumn{std::nullopt, column.counts_percent}
        .read_cell(cell, value)
        .value_or(value);
}

ResultDifferences compare_results(const registers::DerivedColumns& prepared,
                                  const registers::DerivedColumn& formula, ColumnPlace place,
                                  std::span<const SheetSurvey> surveys,
                                  std::span<const ProposedSheet> proposed) {
    SheetRecords records{surveys, proposed};
    registers::DerivedEvaluator evaluator{prepared, records, 0};
    ResultDifferences differences;
    ResultTotals totals;
    const auto& column = surveys[place.sheet].columns[place.column];
    const auto& body = surveys[place.sheet].body;
    for (std::size_t row = 0; row < body.size(); ++row) {
        const auto cell = body[row][place.column];
        const bool is_typed =
            cell.origin == sheets::CellOrigin::entered && !read_cell_text(cell).empty();
        if (cell.type == sheets::CellType::formula || (formula.uses_today && !is_typed)) continue;
        const auto value = read_cell_value(column, cell);
        const auto result = evaluator.evaluate(formula, records.find_key(place.sheet, row));
        const auto agreement =
            formula.uses_today ? Agreement::other : compare_result(result, cell, value, totals);
        if (agreement == Agreement::rounded) differences.is_rounded = true;
        if (agreement != Agreement::other) continue;
        differences.rows.insert(body[row].number());
        if (!formula.uses_today)
            differences.change +=
                read_summand(result ? tables::write_cell(*result) : "") - read_summand(value);
        if (is_typed && differences.typed_row == 0) differences.typed_row = body[row].number();
    }
    if (differences.is_rounded) differences.total = totals.find_difference();
    return differences;
}

}  // namespace design
