// SPDX-License-Identifier: Apache-2.0
#include "design/columns/column_survey.hpp"

#include <algorithm>
#include <functional>
#include <iterator>

#include "contract/formats.hpp"
#include "design/columns/sparse_numbers.hpp"
#include "design/names.hpp"
#include "registers/numbers/number_series.hpp"
#include "sheets/cell_values.hpp"
#include "tables/cell_checks.hpp"
#include "tables/fields/currencies.hpp"
#include "tables/fields/truth_values.hpp"
#include "tables/registers/local_times.hpp"
#include "text/latin_name.hpp"
#include "text/normal_form.hpp"

namespace design {

using sheets::CellType;
using tables::Doubt;

namespace {

constexpr std::size_t kColumnExamples = 3;
constexpr std::size_t kWholeDigitsMax = 15;  // spreadsheet programs keep no more
/// If most of these first cells do not have a type, the others are not tried.
constexpr std::size_t kProbedCells = 200;
/// Only the import decides the century of a year with two digits.
constexpr int kSurveyedYearMax = 2068;
constexpr int kRoundedDigitsMin = 3;  // significant ones
constexpr std::size_t kCellsPerStrayWord = 20;
constexpr std::size_t kCellsForStrayWordMin = 4;
constexpr std::string_view kSurveyedDigits = "0123456789";

struct FilledCell {
    sheets::Cell cell;
    std::string clean;
    std::size_t row = 0;
};
using FilledCells = std::span<const FilledCell>;

std::size_t hash_cell_value(const std::string& value) {
    return std::hash<std::string>{}(value) | 1U;
}

void mark_fitting(ColumnSurvey& survey, std::size_t row, Kind kind) {
    survey.misfit_bits[row] ^= to_misfit_bit(kind);
    ++survey.fitting.at(static_cast<std::size_t>(kind));
}

/// Later cells can change how the first ones are read.
void forget_fitting(ColumnSurvey& survey, Kind kind) {
    for (std::size_t row = 0; row < survey.hashes.size(); ++row)
        if (!survey.is_blank(row)) survey.misfit_bits[row] |= to_misfit_bit(kind);
    survey.fitting.at(static_cast<std::size_t>(kind)) = 0;
    survey.doubts.erase(kind);
}

void note_doubt(ColumnSurvey& survey, Kind kind, std::size_t row, std::optional<Doubt> doubt) {
    if (doubt) survey.doubts.try_emplace(kind, *doubt, row);
}

std::size_t survey_dates(ColumnSurvey& survey, FilledCells cells, const Spellings& spellings) {
    tables::DateColumn column{{kSurveyedYearMax, spellings.date_order}};
    for (const auto& one : cells)
        if (one.cell.type != CellType::date) column.add(one.clean);
    const bool is_birth = tables::is_birth_name(text::to_latin_name(survey.header));
    std::vector<std::size_t> hashes;
    forget_fitting(survey, Kind::date);
    forget_fitting(survey, Kind::time);
    for (const auto& one : cells) {
        const auto date = column.read(
            one.cell.type == CellType::date ? one.cell.value : std::string_view{one.clean});
        if (!date || !date->exists || !contract::parse_date(date->iso)) continue;
        if (date->has_time) note_doubt(survey, Kind::date, one.row, Doubt::time_of_day);
        if (date->has_short_year && !is_birth)
            for (const auto kind : {Kind::date, Kind::time})
                note_doubt(survey, kind, one.row, Doubt::short_year);
        if (date->has_time) survey.has_time_of_day = true;
        const auto time = tables::split_local_time(one.clean);
        if (time && time->may_be_range) note_doubt(survey, Kind::time, one.row, Doubt::range);
        if (one.cell.type == CellType::date || time) mark_fitting(survey, one.row, Kind::time);
        hashes.push_back(hash_cell_value(date->iso));
        mark_fitting(survey, one.row, Kind::date);
    }
    survey.date_orders = column.list_choices();
    // Two spellings of a day are one key.
    if (hashes.size() == survey.filled && !survey.doubts.contains(Kind::date))
        for (std::size_t i = 0; i < hashes.size(); ++i) survey.hashes[cells[i].row] = hashes[i];
    return hashes.size();
}

/// Returns the fewest decimals to which a number with too many can be rounded.
std::size_t count_needed_decimals(const std::string& written) {
    const auto number = sheets::Decimal::parse(written);
    if (!number) return written.size();
    if (const auto exact = number->remove_binary_error())
        return tables::count_decimals(exact->to_plain());
    return static_cast<std::size_t>(std::max(0, kRoundedDigitsMin - 1 - number->exponent()));
}

std::size_t survey_numbers(ColumnSurvey& survey, FilledCells cells, const Spellings& spellings) {
    constexpr std::size_t kDecimalsMax = contract::kDeclaredDecimalsMax;
    tables::NumberColumn column{spellings.decimal_mark, survey.counts_percent,
                                tables::find_currency(survey.header)};
    for (const auto& one : cells) column.add(one.cell, text::clean(one.cell.shown));
    forget_fitting(survey, Kind::integer);
    forget_fitting(survey, Kind::decimal);
    std::size_t numbers = 0;
    std::size_t widest = 0;
    survey.long_numbers = {};
    for (const auto& [cell, clean, row] : cells) {
        if (cell.type != CellType::number && cell.type != CellType::text) continue;
        const auto number = column.read_cell(cell, clean);
        if (!number) continue;
        const auto point = std::min(number->find('.'), number->size());
        const auto whole = point - (number->starts_with('-') ? 1 : 0);
        auto decimals = tables::count_decimals(*number);
        const bool is_long = decimals > kDecimalsMax;
        if (is_long) decimals = std::max(count_needed_decimals(*number), kProposedDecimalsMin);
        if (whole > kWholeDigitsMax || decimals > kDecimalsMax) continue;
        ++numbers;
        if (is_long) survey.long_numbers.add(row);
        const auto shown = text::clean(cell.shown);
        for (const auto kind : {Kind::integer, Kind::decimal})
            note_doubt(survey, kind, row, column.find_doubt(cell, shown));
        mark_fitting(survey, row, Kind::decimal);
        if (decimals == 0) mark_fitting(survey, row, Kind::integer);
        survey.decimals_min = std::max(survey.decimals_min, decimals);
        widest = std::max(widest, whole);
        if (const auto formatted = tables::count_shown_decimals(shown, *number);
            !is_long || formatted < kDecimalsMax)
            decimals = std::max(decimals, std::min(formatted, kDecimalsMax));
        survey.decimals = std::max(survey.decimals, decimals);
    }
    survey.decimal_marks = column.list_choices();
    if (survey.unit.empty() && numbers > 0) survey.unit = column.currency();
    survey.decimals_max = std::min<std::size_t>(kDecimalsMax, contract::kDecimalDigitsMax - widest);
    // If most numbers are long, as coordinates are, then their decimals matter.
    if (survey.long_numbers.count > 1 && survey.long_numbers.count * 2 > numbers)
        survey.decimals = std::max(survey.decimals, survey.decimals_max);
    if (std::max(survey.decimals, kProposedDecimalsMin) > survey.decimals_max)
        forget_fitting(survey, Kind::decimal);
    return numbers;
}

std::size_t survey_truth_values(ColumnSurvey& survey, FilledCells cells, const Spellings&) {
    forget_fitting(survey, Kind::boolean);
    tables::TruthColumn column;
    for (const auto& [cell, clean, row] : cells) {
        const auto written = cell.type == CellType::text ? std::string_view{clean} : cell.value;
        if (!tables::read_truth_value(written).has_value()) continue;
        mark_fitting(survey, row, Kind::boolean);
        if (!column.add(written)) note_doubt(survey, Kind::boolean, row, Doubt::truth_word);
    }
    survey.has_truth_word = column.has_certain_word();
    return survey.count(Kind::boolean);
}

/// Returns what the formats show around the numbers, such as `€` or `km/h`, if they agree.
std::string find_common_unit(FilledCells cells) {
    constexpr std::string_view kPadding = " +-()";
    std::string common;
    for (const auto& one : cells) {
        const auto shown = one.cell.shown;
        const auto first = shown.find_first_of(kSurveyedDigits);
        if (one.cell.type != CellType::number || first == std::string_view::npos ||
            shown == one.cell.value || tables::has_any_exponent(shown))
            continue;
        std::string unit{shown};
        // Thousands can be parted by U+00A0 or U+202F.
        for (const std::string_view space : {"\u00a0", "\u202f"})
            for (auto at = unit.find(space); at != std::string::npos; at = unit.find(space, at))
                unit.replace(at, space.size(), std::string(space.size(), ' '));
        unit.erase(first, unit.find_first_not_of("0123456789.,' ", first) - first);
        unit.erase(unit.find_last_not_of(kPadding) + 1);
        unit.erase(0, unit.find_first_not_of(kPadding));
        if (unit.empty()) continue;
        if (unit.contains('%') || (!common.empty() && unit != common)) return {};
        common = unit;
    }
    return make_label(common);
}

/// A plain 5 among percentages can mean 5% or 500%, unless the header tells.
bool has_percentages(const std::string& header, FilledCells cells) {
    const auto is_percent = [](const FilledCell& one) { return tables::is_percentage(one.cell); };
    const auto is_plain = [&](const FilledCell& one) {
        return !is_percent(one) &&
               tables::NumberColumn{std::nullopt}.read_cell(one.cell, one.clean).value_or("0") !=
                   "0";
    };
    return std::ranges::any_of(cells, is_percent) &&
           (header.contains(tables::kPercentLabel) || std::ranges::none_of(cells, is_plain));
}

void survey_texts(ColumnSurvey& survey, FilledCells cells) {
    bool may_be_choice = true;
    for (const auto& [cell, clean, row] : cells) {
        const auto characters = base::code_points(clean);
        survey.hashes[row] = hash_cell_value(clean);
        survey.shortest = survey.longest == 0 ? characters : std::min(survey.shortest, characters);
        survey.longest = std::max(survey.longest, characters);
        if (characters <= kLineCharactersMax && !tables::has_line_break(clean))
            mark_fitting(survey, row, Kind::string);
        if (characters <= kTextCharactersMax) mark_fitting(survey, row, Kind::text);
        if (contract::is_record_key(clean) && !tables::has_exponent(clean))
            mark_fitting(survey, row, Kind::ref);
        if (!tables::has_only_digits(clean)) survey.has_only_digits = false;
        if (clean[0] == '+' || (clean[0] == '0' && clean.find_first_not_of(".,", 1) == 1 &&
                                clean.find_first_of(kSurveyedDigits, 1) != std::string::npos))
            survey.has_code = true;
        if (survey.examples.size() < kColumnExamples)
            if (auto example = make_label(clean); std::ranges::count(survey.examples, example) == 0)
                survey.examples.push_back(std::move(example));
        if (tables::has_line_break(cell.shown)) may_be_choice = false;
        if (!may_be_choice || std::ranges::contains(survey.choices, clean)) continue;
        survey.choices.push_back(clean);
        may_be_choice = survey.choices.size() <= kChoicesMax && make_label(clean) == clean;
    }
    if (!may_be_choice) survey.choices.clear();
    std::ranges::sort(survey.choices);
    if (may_be_choice)
        for (const auto& one : cells) mark_fitting(survey, one.row, Kind::choice);
}

void survey_codes(ColumnSurvey& survey, FilledCells cells) {
    constexpr std::size_t kAbbreviationMax = 3;
    const auto is_capital = [](char c) { return c >= 'A' && c <= 'Z'; };
    const auto is_code_part = [&](char c) {
        return is_capital(c) || std::string_view{"0123456789-_/"}.contains(c);
    };
    for (const auto& one : cells) {
        const auto& clean = one.clean;
        const bool has_digit = tables::has_numeral(clean);
        const bool is_lettered = is_capital(clean[0]) && std::ranges::all_of(clean, is_code_part);
        if (has_digit ? !clean.contains('@') : is_lettered && clean.size() <= kAbbreviationMax)
            ++survey.codes;
        if (has_digit && is_lettered) ++survey.lettered_codes;
    }
    const auto skips = [](const FilledCell& one, const FilledCell& next) {
        return std::stoll(one.clean) + 1 != std::stoll(next.clean);
    };
    survey.counts_up = cells.size() > 1 && survey.has_only_digits &&
                       survey.longest <= kWholeDigitsMax &&
                       std::ranges::adjacent_find(cells, skips) == cells.end();
}

void survey_series(ColumnSurvey& survey, FilledCells cells) {
    if (survey.codes * 2 <= cells.size() || survey.decimals > 0 ||
        (survey.fits(Kind::date) && !survey.has_only_digits))
        return;
    std::vector<std::string> values;
    std::ranges::transform(cells, std::back_inserter(values), &FilledCell::clean);
    survey.has_sparse_numbers = are_long_and_sparse(values);
    // The mark in 1,001 is no part of a pattern.
    const bool is_spelt =
        survey.has_only_digits || survey.lettered_codes > 0 || !survey.fits(Kind::integer);
    auto series = registers::find_series(values, 0);
    if (!series || !series->is_dense || series->others > (series->has_zero ? 1U : 0U) ||
        !is_spelt || survey.has_sparse_numbers)
        return;
    survey.series = std::move(series->pattern);
    survey.has_zero = series->has_zero;
    survey.looks_dated = series->looks_dated;
}

std::size_t count_dashes(FilledCells cells) {
    return static_cast<std::size_t>(
        std::ranges::count_if(cells, tables::is_dash, &FilledCell::clean));
}

/// Returns true if the cells are mostly dates and dashes.  A dash is then an empty cell.
bool has_dashes_among_dates(FilledCells cells) {
    const auto is_date = [](const FilledCell& one) {
        return one.cell.type == CellType::date || tables::looks_like_date(one.clean);
    };
    const auto dashes = count_dashes(cells);
    return dashes > 0 &&
           std::cmp_greater(std::ranges::count_if(cells, is_date) * 2, cells.size() - dashes);
}

/// If the user wants numbers or dates, a few words can become empty cells.  `12a` cannot, because
/// it has a value to lose.  Dashes say that there is no value, so they need no decision.
void survey_stray_words(ColumnSurvey& survey, FilledCells cells) {
    if (cells.size() < kCellsForStrayWordMin) return;
    const auto strays_max = std::max<std::size_t>(1, cells.size() / kCellsPerStrayWord);
    for (const auto kind : {Kind::integer, Kind::decimal, Kind::date, Kind::time}) {
        const auto misfits = cells.size() - survey.count(kind);
        if (misfits == 0 || misfits == cells.size() || misfits > strays_max + count_dashes(cells))
            continue;
        std::vector<std::size_t> rows;
        for (const auto& one : cells)
            if (survey.is_misfit(one.row, kind) && tables::is_word(one.cell))
                rows.push_back(one.row);
        if (rows.size() < misfits) continue;
        for (const auto row : rows) mark_fitting(survey, row, kind);
        survey.stray_words = {misfits, rows.front()};
        const auto is_meaningful = [](const FilledCell& one) {
            return tables::is_word(one.cell) && !tables::is_dash(one.clean);
        };
        if (const auto first = std::ranges::find_if(cells, is_meaningful); first != cells.end())
            survey.meaningful_words = {misfits - count_dashes(cells), first->row};
    }
}

}  // namespace

ColumnSurvey survey_column(std::string header, std::span<const sheets::Cell> cells,
                           const Spellings& spellings) {
    ColumnSurvey survey{std::move(header)};
    survey.hashes.resize(cells.size());
    survey.misfit_bits.resize(cells.size());
    std::vector<FilledCell> filled;
    for (std::size_t row = 0; row < cells.size(); ++row) {
        const auto& cell = cells[row];
        auto clean = text::clean(tables::write_exact_text(cell));
        if (cell.type == CellType::error || tables::is_spreadsheet_error(clean)) {
            survey.error_values.add(row);
            continue;
        }
        const bool is_error = cell.type == CellType::formula;
        if (is_error || !clean.empty()) survey.misfit_bits[row] = UINT32_MAX;
        if (is_error)
            ++survey.errors;
        else if (!clean.empty())
            filled.push_back({cell, std::move(clean), row});
    }
    if (has_dashes_among_dates(filled))
        std::erase_if(filled, [&survey](const FilledCell& one) {
            const bool is_dash = tables::is_dash(one.clean);
            if (is_dash) survey.misfit_bits[one.row] = 0;
            return is_dash;
        });
    survey.filled = filled.size();
    survey_texts(survey, filled);
    survey_codes(survey, filled);
    survey.unit = find_common_unit(filled);
    survey.counts_percent = has_percentages(survey.header, filled);
    const auto first = FilledCells{filled}.first(std::min(filled.size(), kProbedCells));
    for (const auto survey_kind : {survey_dates, survey_numbers, survey_truth_values})
        if (survey_kind(survey, first, spellings) * 2 >= first.size() - count_dashes(first) &&
            first.size() < filled.size())
            survey_kind(survey, filled, spellings);
    survey_stray_words(survey, filled);
    survey_series(survey, filled);
    return survey;
}

std::vector<std::size_t> hash_texts(std::span<const std::string> texts) {
    std::vector<std::size_t> hashes(texts.size());
    std::ranges::transform(texts, hashes.begin(), hash_cell_value);
    std::ranges::sort(hashes);
    return hashes;
}

}  // namespace design
