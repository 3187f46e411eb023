// SPDX-License-Identifier: Apache-2.0
#include "design/columns/kinds.hpp"

#include <algorithm>

#include "design/columns/keys.hpp"
#include "tables/fields/currencies.hpp"

namespace design {

namespace {

constexpr std::size_t kProposedChoicesMax = 8;
constexpr std::size_t kRowsPerChoiceMin = 3;

}  // namespace

std::optional<Kind> guess_value_kind(const ColumnSurvey& column, std::size_t cells) {
    const auto fits = [&](Kind kind) { return cells > 0 && column.count(kind) >= cells; };
    if (fits(Kind::boolean) && column.has_truth_word) return Kind::boolean;
    if (!has_codes(column)) {
        if (fits(Kind::integer) && column.decimals == 0 && !column.counts_percent &&
            tables::find_currency(column.unit).empty())
            return Kind::integer;
        if (fits(Kind::decimal)) return Kind::decimal;
    }
    if (fits(Kind::date) && !column.has_only_digits) return Kind::date;
    return std::nullopt;
}

Kind guess_kind(const ColumnSurvey& column, bool is_public) {
    if (column.filled == 0 && column.has_total) return Kind::decimal;
    if (const auto kind = guess_value_kind(column, column.filled);
        kind && !column.doubts.contains(*kind))
        return *kind;
    const auto values = column.choices.size();
    if (is_public && values > 1 && values <= kProposedChoicesMax &&
        column.filled >= kRowsPerChoiceMin * values)
        return Kind::choice;
    const bool is_line = column.count(Kind::string) == column.filled;
    return is_line && column.longest * 2 <= kLineCharactersMax ? Kind::string : Kind::text;
}

std::size_t choose_length(const ColumnSurvey& column, bool is_key) {
    if (is_key) return column.longest <= 32 ? 64 : 128;
    return column.longest <= 50 ? 100 : kLineCharactersMax;
}

std::size_t choose_decimals(const ColumnSurvey& column, std::size_t chosen) {
    const auto wanted = chosen > 0 ? chosen : std::max(column.decimals, kProposedDecimalsMin);
    return std::max(column.decimals_min, std::min(wanted, column.decimals_max));
}

}  // namespace design
