// SPDX-License-Identifier: Apache-2.0
#include "design/columns/row_ids.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "design/columns/headers.hpp"
#include "design/columns/keys.hpp"
#include "design/names.hpp"
#include "text/latin_name.hpp"

namespace design {

namespace {

/// These number any kind of rows, as in `Serial no.`.
constexpr std::array kNeutralSubjects{"",         "serial", "serien", "running", "lfd",
                                      "laufende", "s",      "sl",     "sr",      "record",
                                      "entry",    "row",    "unique", "pos"};
/// These can happen to one thing several times.
constexpr std::array kEventWords{"_invoice",     "_bill",       "_payment", "_receipt",
                                 "_transaction", "_order",      "_booking", "_loan",
                                 "_visit",       "_inspection", "rechnung", "zahlung",
                                 "buchung",      "bestellung",  "_beleg",   "_ausleih"};
/// Such a paper is issued for one event, and so numbers the rows of a table of events.
constexpr std::array kDocumentWords{"_certificate", "_report",      "_ticket",    "_receipt",
                                    "_voucher",     "_transaction", "zertifikat", "bericht",
                                    "_quittung",    "_beleg"};
constexpr std::array kChargeTables{"_fees_",     "_dues_",    "_fines_",  "_sales_",
                                   "_expenses_", "gebuhren_", "beitrage_"};
constexpr std::array kChargeHeaders{"_amount_", "_paid_",  "_due_",     "_vat_",
                                    "_total_",  "betrag_", "_bezahlt_", "_fallig_"};
/// Such a number identifies a person outside the register too.
constexpr std::array kPersonalSubjects{
    "_passport_", "_pass_",    "_social_", "_insurance_", "_national_", "_ni_",   "_nhs_",
    "_tax_",      "_card_",    "_bank_",   "_account_",   "_contact_",  "_cell_", "_pin_",
    "ausweis",    "versicher", "_steuer",  "_konto",      "_handy",     "_mobil", "phone",
    "telefon",    "_tel_",     "_fax_",    "_zip_",       "_post"};

bool mentions_any(const std::string& written, std::span<const char* const> words) {
    const auto name = '_' + text::to_latin_name(make_label(written)) + '_';
    return std::ranges::any_of(words, [&name](const char* word) { return name.contains(word); });
}

bool has_dates(const ColumnSurvey& column) {
    return column.fits(Kind::date) && !column.has_only_digits;
}

/// The values of a drop-down are meant to repeat.
bool has_id_cells(const ColumnSurvey& column) {
    return column.codes * 10 >= column.filled * 9 && !column.drop_down && !has_dates(column) &&
           (column.unit.empty() || column.lettered_codes == column.filled) && !has_contacts(column);
}

/// Whether each row describes the thing that `id` names, and not something that has happened to it.
bool describes_subject(const SheetSurvey& sheet, const std::string& label, const ColumnSurvey& id) {
    if (mentions_any(id.header, kDocumentWords)) return true;
    if (mentions_any(label, kEventWords) || mentions_any(label, kChargeTables)) return false;
    if (mentions_any(id.header, kEventWords)) return true;
    bool has_name = false;
    for (const auto& column : sheet.columns) {
        if (mentions_any(column.header, kEventWords) || mentions_any(column.header, kChargeHeaders))
            return false;
        has_name = has_name || mentions_any(column.header, std::array{"name_", "_title_", "_titel_",
                                                                      "_bezeichnung_"});
    }
    return has_name || std::ranges::none_of(sheet.columns, has_dates);
}

/// Years of birth, days as numbers, and the numbers of accounts that were opened together, can be
/// dense too.
bool may_be_personal(const ColumnSurvey& series) {
    constexpr std::size_t kOwnDigitsMax = 8;
    const auto& example = series.examples.front();
    const bool has_years = series.has_only_digits && example.size() == 4 &&
                           (example.starts_with("19") || example.starts_with("20"));
    const bool has_days = mentions_any(series.header, std::array{"_date_", "datum_"});
    return has_years || has_days || mentions_any(series.header, kPersonalSubjects) ||
           (series.lettered_codes == 0 && !series.series.value_or("").contains("{year}") &&
            std::cmp_greater(
                std::ranges::count_if(example, [](char c) { return c >= '0' && c <= '9'; }),
                kOwnDigitsMax));
}

/// Later columns of plain numbers are quantities, which count up only by chance.
std::optional<std::size_t> find_series_column(const SheetSurvey& sheet,
                                              const SheetChoices& choices) {
    bool is_first = true;
    for (std::size_t index = 0; index < sheet.columns.size(); ++index) {
        const auto& column = sheet.columns[index];
        if (column.series && column.filled > 1 && (is_first || !column.has_only_digits) &&
            has_id_cells(column) && tells_rows_apart(sheet, choices, index))
            return index;
        is_first = is_first && column.filled == 0;
    }
    return std::nullopt;
}

}  // namespace

bool is_referred_to(const ColumnSurvey& column, std::span<const SheetSurvey> all) {
    const auto subject = find_header_subject(column.header);
    const auto hashes = select_hashes(column, false);
    const auto refers = [&](const ColumnSurvey& other) {
        return find_header_subject(other.header) == subject &&
               count_references(other, hashes) == other.filled &&
               !select_hashes(other, true).empty();
    };
    return std::ranges::any_of(
        all, [&](const SheetSurvey& sheet) { return std::ranges::any_of(sheet.columns, refers); });
}

std::optional<std::size_t> find_row_id(const SheetSurvey& sheet, const std::string& label,
                                       const SheetChoices& choices,
                                       std::span<const SheetSurvey> all) {
    std::optional<std::size_t> likely;
    std::size_t place = 0;  // from 1, without empty columns
    for (std::size_t index = 0; index < sheet.columns.size(); ++index) {
        const auto& column = sheet.columns[index];
        if (column.filled > 0 || !column.header.empty()) ++place;
        if (!has_id_cells(column) || !tells_rows_apart(sheet, choices, index)) continue;
        const bool is_own = names_table(column.header, label);
        if (mentions_any(column.header, kPersonalSubjects)) continue;
        const bool is_neutral =
            std::ranges::contains(kNeutralSubjects, find_header_subject(column.header));
        // A later column `Number` is a quantity.
        const bool is_quantity = place > 1 && column.has_only_digits && !column.counts_up &&
                                 text::to_latin_name(column.header) == "number";
        const bool is_series = (column.filled > 0 && column.lettered_codes == column.filled) ||
                               (column.counts_up && (is_own || is_neutral));
        const bool is_id = (has_id_word(column.header) && !is_quantity) ||
                           (place == 1 && (is_series || (is_own && is_referred_to(column, all))));
        if (!is_id) continue;
        if (is_own || is_neutral) return index;
        if (!likely && (is_referred_to(column, all) ||
                        (place <= 2 && describes_subject(sheet, label, column))))
            likely = index;
    }
    return likely;
}

RowId choose_row_id(const SheetSurvey& sheet, const std::string& label, const SheetChoices& choices,
                    std::span<const SheetSurvey> all, bool by_values) {
    const auto named = find_row_id(sheet, label, choices, all);
    if (named && (by_values ? sheet.columns[*named].series.has_value()
                            : !sheet.columns[*named].has_sparse_numbers))
        return {named};
    const auto series = by_values ? find_series_column(sheet, choices) : std::nullopt;
    if (series && may_be_personal(sheet.columns[*series])) return {std::nullopt, series};
    return {series, series ? std::nullopt : named};
}

}  // namespace design
