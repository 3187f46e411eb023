// SPDX-License-Identifier: Apache-2.0
#include "design/columns/references.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "design/blocks/sibling_sheets.hpp"
#include "design/columns/headers.hpp"
#include "text/spellings.hpp"

namespace design {

PossibleType fit_values(const SheetSurvey& sheet, const ColumnSurvey& column, PossibleType type,
                        const std::vector<std::size_t>& hashes) {
    type.misfits = column.filled - count_references(column, hashes) + column.errors;
    type.row = sheet.find_row([&](std::size_t row) {
        return !column.is_blank(row) && !std::ranges::binary_search(hashes, column.hashes[row]);
    });
    return type;
}

void References::set_targets(std::size_t sheet, const std::vector<std::size_t>& columns) {
    targets_[sheet].clear();
    for (const auto column : columns) {
        const auto& survey = surveys_[sheet].columns[column];
        auto hashes = sheets_[sheet].key == std::vector{column} ? survey.hashes
                                                                : select_hashes(survey, false);
        std::ranges::sort(hashes);
        targets_[sheet].push_back({column, std::move(hashes)});
    }
}

bool References::is_target(ColumnPlace place) const {
    return std::ranges::contains(targets_[place.sheet], place.column, &Target::column);
}

bool References::has_row_names(ColumnPlace place) const {
    if (sheets_[place.sheet].key == std::vector{place.column}) return false;
    return is_target(place) || std::ranges::any_of(surveys_, [&](const SheetSurvey& survey) {
               return std::ranges::any_of(survey.columns, [&](const ColumnSurvey& column) {
                   return column.drop_down && column.drop_down->names == place;
               });
           });
}

const ColumnSurvey& References::survey_of(const PossibleType& type) const {
    return surveys_[type.target]
        .columns[type.name_column ? *type.name_column : sheets_[type.target].key[0]];
}

PossibleType References::refer(ColumnPlace place, std::size_t sheet, const Target& target) const {
    PossibleType type{Kind::ref, 0, sheet};
    if (sheets_[sheet].key != std::vector{target.column}) type.name_column = target.column;
    if (sheets_[sheet].is_registered) type.registered = sheets_[sheet].collection;
    return fit_values(surveys_[place.sheet], survey_of(place), std::move(type), target.hashes);
}

std::vector<PossibleType> References::list(ColumnPlace place) const {
    std::vector<PossibleType> types;
    const bool is_key = std::ranges::contains(sheets_[place.sheet].key, place.column);
    for (std::size_t sheet = 0; sheet < targets_.size() && survey_of(place).filled > 0; ++sheet) {
        if (depends_on(sheet, place.sheet)) continue;
        std::vector<PossibleType> own;
        for (const auto& target : targets_[sheet])
            if (auto type = refer(place, sheet, target); !is_key || !type.name_column)
                own.push_back(std::move(type));
        if (!own.empty()) types.push_back(std::ranges::min(own, {}, &PossibleType::misfits));
    }
    return types;
}

std::optional<PossibleType> References::find_listed(ColumnPlace place) const {
    const auto& drop_down = survey_of(place).drop_down;
    if (!drop_down || !drop_down->names) return std::nullopt;
    const auto names = *drop_down->names;
    if (std::ranges::contains(sheets_[place.sheet].key, place.column) ||
        depends_on(names.sheet, place.sheet))
        return std::nullopt;
    return refer(place, names.sheet, {names.column, select_hashes(survey_of(names), false)});
}

std::optional<PossibleType> References::find_likely(ColumnPlace place,
                                                    std::span<const PossibleType> types) const {
    std::vector<PossibleType> likely;
    for (const auto& type : types)
        if (weigh(place, type) == Evidence::clear) likely.push_back(type);
    if (likely.empty()) return std::nullopt;
    return std::ranges::min(likely, {}, [&](const PossibleType& type) {
        return std::pair{type.misfits, !names_sheet(place, type.target)};
    });
}

std::optional<PossibleType> References::find_doubtful(ColumnPlace place,
                                                      std::span<const PossibleType> types) const {
    for (const auto& type : types)
        if (weigh(place, type) == Evidence::doubtful && fits(place, type)) return type;
    return std::nullopt;
}

/// A second workbook was kept apart from the register, so it can have a few mistakes.  As a text,
/// the column would hide all its rows from the erasure of a person.
bool References::fits(ColumnPlace place, const PossibleType& type) const {
    const auto& column = survey_of(place);
    return type.misfits - column.errors <= (type.registered.empty() ? 0 : column.filled / 10);
}

bool References::names_sheet(ColumnPlace place, std::size_t sheet) const {
    const auto& header = survey_of(place).header;
    // A block beside a main table can have its name from this very header.
    if (sheet != place.sheet && !surveys_[sheet].title.empty() &&
        are_siblings(surveys_[place.sheet], surveys_[sheet]))
        return false;
    return names_table(header, sheets_[sheet].label) ||
           names_table(header, sheets_[sheet].singular);
}

/// Many tables count from 1, so small numbers are among their keys by chance.  An equal header does
/// not change that.  One that names the other table does.
References::Evidence References::weigh(ColumnPlace place, const PossibleType& type) const {
    constexpr std::size_t kTellingDigitsMin = 4;
    if (type.kind != Kind::ref || type.has_list_table) return Evidence::none;
    const auto& column = survey_of(place);
    const auto subject = find_header_subject(column.header);
    const bool has_numbers = column.count(Kind::decimal) * 2 > column.filled;
    // The numbers under `Member no.` mean that column of the target, even if it is not the key.
    const auto is_rival = [&](const ProposedColumn& other) {
        return !other.member.is_key && has_id_word(other.member.name) &&
               find_header_subject(other.member.name) == subject;
    };
    if (has_numbers && std::ranges::any_of(sheets_[type.target].columns, is_rival))
        return Evidence::none;
    const bool names_target = names_sheet(place, type.target);
    if (is_target(place))
        return names_target && !names_sheet(place, place.sheet) ? Evidence::clear : Evidence::none;
    const bool has_small_numbers = has_numbers && column.shortest < kTellingDigitsMin;
    // The numbers under `Children` may count them.
    if (has_small_numbers &&
        text::fold_name(column.header) == text::fold_name(sheets_[type.target].label))
        return Evidence::doubtful;
    if (names_target && !names_sheet(place, place.sheet)) return Evidence::clear;
    const auto& header = survey_of(type).header;
    if (const auto &own = surveys_[place.sheet], &other = surveys_[type.target];
        text::fold_name(column.header) == text::fold_name(header) &&
        have_similar_columns(own, other))
        return has_numbers || are_siblings(own, other) ? Evidence::none : Evidence::doubtful;
    // These would be the ids of its own rows, if one of them were not typed twice.
    if (column.header == header && sheets_[place.sheet].missed_key == place.column)
        return subject.empty() ? Evidence::none : Evidence::doubtful;
    if (names_target || !has_numbers) return Evidence::clear;
    if (subject.empty()) return column.header == header ? Evidence::doubtful : Evidence::none;
    if (subject != find_header_subject(header)) return Evidence::none;
    return has_small_numbers ? Evidence::doubtful : Evidence::clear;
}

/// Sheets for several years have the same keys too, so the header must point to the target.
bool References::clearly_refers(ColumnPlace place) const {
    const auto& column = survey_of(place);
    if (names_sheet(place, place.sheet)) return false;
    const auto subject = find_header_subject(column.header);
    const bool has_numbers = column.fits(Kind::decimal);
    return std::ranges::any_of(list(place), [&](const PossibleType& type) {
        if (!fits(place, type)) return false;
        if (names_sheet(place, type.target)) return true;
        const auto& key = survey_of(type);
        if (!type.registered.empty())
            return !subject.empty() && (!has_numbers || subject == find_header_subject(key.header));
        return !has_numbers && column.header != key.header && column.filled < key.filled;
    });
}

std::optional<tables::RowNote> References::find_repeated_name(ColumnPlace place) const {
    const auto& column = sheets_[place.sheet].columns[place.column];
    const auto repeated = select_hashes(survey_of(column.type), true);
    const int row = surveys_[place.sheet].find_row([&](std::size_t at) {
        return std::ranges::binary_search(repeated, survey_of(place).hashes[at]);
    });
    if (row == 0) return std::nullopt;
    const auto& table = sheets_[column.type.target].label;
    return tables::RowNote{
        row,
        {"repeated_name",
         fmt::format("{} has a name that several rows of {} have. Write the key in its place.",
                     column.member.name, table),
         base::Json::object({{"label", column.member.label}, {"table", table}}), place.column}};
}

bool References::depends_on(std::size_t sheet, std::size_t other) const {
    std::vector<std::size_t> needed;
    add_to_order(sheet, needed);
    return std::ranges::contains(needed, other);
}

void References::add_to_order(std::size_t sheet, std::vector<std::size_t>& order) const {
    if (std::ranges::contains(order, sheet) || sheets_[sheet].is_registered) return;
    for (const auto& column : sheets_[sheet].columns)
        if (column.type.kind == Kind::ref && !column.is_left_out)
            add_to_order(column.type.target, order);
    order.push_back(sheet);
}

}  // namespace design
