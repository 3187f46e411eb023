// SPDX-License-Identifier: Apache-2.0
#include "design/columns/type_choice.hpp"

#include <algorithm>
#include <utility>

#include "design/columns/drop_downs.hpp"
#include "design/columns/kinds.hpp"
#include "tables/cell_checks.hpp"

namespace design {

namespace {

/// A drop-down of numbers, or of yes and no, leaves a column its type.
bool has_typed_list(const ColumnSurvey& column) {
    const auto kind = guess_value_kind(column, column.filled);
    return kind && column.drop_down && !column.doubts.contains(*kind) &&
           survey_list(column.header, column.drop_down->values).fits(*kind);
}

}  // namespace

TypeChooser::TypeChooser(const SheetSurvey& sheet, ColumnPlace place, const Choices& choices,
                         const References& references)
    : sheet_{sheet},
      column_{sheet.columns[place.column]},
      place_{place},
      choices_{choices},
      chosen_{choices.of(sheet.name).of(place.column)},
      references_{references} {}

std::vector<PossibleType> TypeChooser::list(const std::vector<std::size_t>& key) const {
    const bool is_key = std::ranges::contains(key, place_.column);
    const bool is_public = chosen_.is_public.value_or(false);
    std::vector<PossibleType> types;
    const auto offer = [&](const PossibleType& type) {
        if ((type.misfits - column_.errors) * 2 <= column_.filled || type.kind == Kind::string)
            types.push_back(type);
    };
    const auto offer_kind = [&](Kind kind) {
        offer({kind, column_.filled - column_.count(kind) + column_.errors, 0,
               sheet_.find_row([&](std::size_t row) { return column_.is_misfit(row, kind); })});
    };
    offer_kind(Kind::string);
    if (!sheet_.list_of.empty()) return types;
    if (is_key && key.size() == 1 && column_.series && !column_.has_zero &&
        (!column_.looks_dated || chosen_.type == "number"))
        types.push_back({Kind::number});
    for (const auto kind : {Kind::text, Kind::integer, Kind::decimal, Kind::date, Kind::boolean})
        if (!is_key || kind == Kind::date || (kind == Kind::integer && key.size() > 1))
            offer_kind(kind);
    if (const auto values = list_choices(column_, is_public, choices_);
        !is_key && !values.empty()) {
        if (is_public)
            offer_kind(Kind::choice);
        else
            offer(fit_values(sheet_, column_, {Kind::choice}, hash_texts(values)));
    }
    if (column_.has_time_of_day && !is_key) offer_kind(Kind::time);
    const auto listed = references_.find_listed(place_);
    if (listed) types.push_back(*listed);
    for (const auto& type : references_.list(place_))
        if (!listed || listed->target != type.target) offer(type);
    if (const auto& drop_down = column_.drop_down;
        drop_down && !is_key && may_get_list_table(column_, choices_))
        offer(fit_values(sheet_, column_, {Kind::ref, 0, drop_down->table.value_or(0), 0, true},
                         hash_texts(drop_down->values)));
    return types;
}

PossibleType TypeChooser::choose(std::vector<PossibleType> types) const {
    const bool may_be_public = chosen_.is_public != false;
    if (types.back().has_list_table) {
        if (column_.drop_down && column_.drop_down->table) return types.back();
        types.pop_back();
    }
    for (const auto& type : types)
        if (type.name() == chosen_.type) return type;
    if (const auto listed = references_.find_listed(place_); listed && may_be_public)
        return *listed;
    if (references_.has_row_names(place_)) return types.front();
    if (const auto likely = references_.find_likely(place_, types);
        likely && may_be_public && references_.fits(place_, *likely))
        return *likely;
    for (const auto& type : types)
        if (type.kind == Kind::number && choices_.finds_keys_by_values) return type;
    const bool has_words = column_.meaningful_words.count > 0;
    for (const auto& type : types)
        if (type.kind == Kind::time && !has_words && column_.fits(Kind::time) &&
            !column_.doubts.contains(Kind::time))
            return type;
    for (const auto& type : types)
        if (type.kind == Kind::choice && has_plain_list(column_) && !has_typed_list(column_))
            return type;
    const auto found = std::ranges::find(
        types, guess_kind(column_, chosen_.is_public.value_or(false)), &PossibleType::kind);
    return found == types.end() || (has_words && tables::needs_digits(found->kind)) ? types.front()
                                                                                    : *found;
}

std::optional<PossibleType> TypeChooser::find_missed(const ProposedColumn& proposed) const {
    if (!chosen_.type.empty() ||
        (proposed.type.kind != Kind::string && proposed.type.kind != Kind::text))
        return std::nullopt;
    if (auto likely = references_.find_likely(place_, proposed.types);
        likely && !references_.fits(place_, *likely))
        return likely;
    const auto kind = guess_value_kind(column_, column_.filled / 2 + 1);
    for (auto type : proposed.types) {
        if (type.kind != kind) continue;
        if (type.misfits > column_.errors) return type;
        if (const auto& [count, first] = column_.meaningful_words; count > 0) {
            type.misfits += count;
            type.row = sheet_.row_numbers[first];
            return type;
        }
    }
    return std::nullopt;
}

std::optional<PossibleType> TypeChooser::find_doubtful_reference(
    const ProposedColumn& proposed) const {
    if (!chosen_.type.empty() || chosen_.is_public == false || proposed.type.kind == Kind::ref)
        return std::nullopt;
    return references_.find_doubtful(place_, proposed.types);
}

std::optional<tables::RowNote> TypeChooser::find_doubt(const Member& member) const {
    auto kind = guess_value_kind(column_, column_.filled);
    if (column_.doubts.contains(Kind::time) &&
        column_.doubts.at(Kind::time).first == tables::Doubt::range)
        kind = Kind::time;
    if (member.kind == Kind::ref || member.kind == Kind::time || member.kind == Kind::number ||
        !chosen_.type.empty())
        kind = member.kind;
    if (!kind || !column_.doubts.contains(*kind)) return std::nullopt;
    const auto [doubt, row] = column_.doubts.at(*kind);
    auto remark = tables::describe_doubt(doubt, member.name, place_.column);
    remark.params.set("label", member.label);
    return tables::RowNote{sheet_.row_numbers[row], std::move(remark)};
}

}  // namespace design
