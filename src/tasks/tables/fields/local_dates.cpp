// SPDX-License-Identifier: Apache-2.0
#include "tables/fields/local_dates.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <chrono>

#include "templates/catalog.hpp"
#include "text/spellings.hpp"

namespace tables {

using text::DateParts;
using text::make_local_date;
using text::split_date;

namespace {

constexpr std::array kDateOrders{DateOrder::dmy, DateOrder::mdy, DateOrder::ymd};
constexpr std::size_t kDateExamplesMax = 3;
constexpr std::string_view kDateDigits = "0123456789";

std::string write_iso_date(const DateParts& parts, DateOrder order, int last_year) {
    return make_local_date(parts, order, last_year).value_or(LocalDate{}).iso;
}

}  // namespace

void DateColumn::add(std::string_view cell) {
    const auto parts = split_date(cell);
    if (!parts) return;
    std::uint64_t languages = 0;
    for (const auto& month : parts->months) languages |= month.languages;
    if (languages != 0) languages_ &= languages;
    if (parts->has_fixed_order()) return;
    std::array<std::string, 3> dates;
    for (std::size_t i = 0; i < 3; ++i)
        dates[i] = write_iso_date(*parts, kDateOrders[i], settings_.last_year);
    if (std::ranges::all_of(dates, &std::string::empty)) return;
    auto& style = styles_[parts->separator];
    if (parts->numbers.back().size() == 2) style.has_short_year = true;
    for (std::size_t i = 0; i < 3; ++i) {
        style.fits_all[i] = style.fits_all[i] && !dates[i].empty();
        style.fits_any[i] = style.fits_any[i] || !dates[i].empty();
        const auto& next = dates[(i + 1) % 3];
        auto& examples = style.ambiguous[i];
        if (!dates[i].empty() && !next.empty() && dates[i] != next &&
            examples.size() < kDateExamplesMax && !std::ranges::contains(examples, cell))
            examples.emplace_back(cell);
    }
}

std::vector<DateOrder> DateColumn::list_orders(const Style& style) const {
    if (settings_.chosen) return {*settings_.chosen};
    if (settings_.hinted && style.fits_all[static_cast<std::size_t>(*settings_.hinted)])
        return {*settings_.hinted};
    // One mistyped day, as in 32/04/05, must not turn all other days into years.
    const auto [dmy, mdy, ymd] = style.fits_all;
    const bool is_contradictory = !dmy && !mdy && (!ymd || style.has_short_year);
    std::vector<DateOrder> orders;
    for (std::size_t i = 0; i < 3; ++i)
        if (is_contradictory ? style.fits_any[i] : style.fits_all[i])
            orders.push_back(kDateOrders[i]);
    return orders;
}

std::vector<Question::Choice> DateColumn::list_choices() const {
    for (const auto& [separator, style] : styles_) {
        const auto orders = list_orders(style);
        const auto is_possible = [&orders](std::size_t i) {
            return std::ranges::contains(orders, kDateOrders[i % 3]);
        };
        std::vector<std::string> cells;
        for (std::size_t i = 0; i < 3 && cells.empty(); ++i)
            if (is_possible(i) && is_possible(i + 1)) cells = style.ambiguous[i];
        if (cells.empty()) continue;
        std::vector<Question::Choice> choices;
        for (const auto order : orders) {
            choices.push_back({std::string{kDateOrderNames[static_cast<std::size_t>(order)]}});
            for (const auto& cell : cells) {
                const auto iso = write_iso_date(*split_date(cell), order, settings_.last_year);
                if (!iso.empty()) choices.back().examples.push_back(cell + " = " + iso);
            }
        }
        return choices;
    }
    return {};
}

std::optional<LocalDate> DateColumn::read(std::string_view cell) const {
    const auto parts = split_date(cell);
    if (!parts) return std::nullopt;
    std::vector orders{settings_.chosen.value_or(DateOrder::dmy)};
    if (const auto style = styles_.find(parts->separator);
        style != styles_.end() && !parts->has_fixed_order())
        orders = list_orders(style->second);
    // Without an open question, all orders that give a date give the same one.
    std::optional<LocalDate> date;
    for (const auto order : orders)
        if (auto other = make_local_date(*parts, order, settings_.last_year, languages_);
            other && (!date || date->iso.empty()))
            date = std::move(other);
    return date;
}

bool is_birth_name(std::string_view name) {
    constexpr std::array kStems{"birth",      "geburt",     "geboren", "geboorte", "naissance",
                                "nacimiento", "nascimento", "nascita", "urodzen",  "narozen",
                                "narodeni",   "rozdeni",    "fodsel",  "fodelse",  "syntyma",
                                "szulet",     "dogum",      "nasterii"};
    return templates::find_word(name).is_birth_date || name == "dob" ||
           std::ranges::any_of(kStems, [name](const char* stem) { return name.contains(stem); });
}

bool looks_like_date(std::string_view cell) {
    // Ids such as MAR-10 and Mar10 are common, and no program writes dates so.
    const auto is_capital = [](char c) { return c >= 'A' && c <= 'Z'; };
    if (cell.find_first_of(kDateDigits) == std::string_view::npos ||
        std::ranges::count_if(cell, is_capital) > 1 ||
        (cell.find_first_of(" ./-") == std::string_view::npos && !cell.contains("月")))
        return false;
    const auto letters = text::fold_name(cell);
    const auto letter_bytes =
        std::ranges::count_if(letters, [](char c) { return !kDateDigits.contains(c); });
    if (letter_bytes == 1 || letter_bytes == 2) return false;
    const auto parts = split_date(cell);
    if (!parts) return false;
    if (parts->has_units) return parts->numbers.size() > 1;
    if (!parts->months.empty()) return parts->numbers.size() <= 2 && parts->numbers[0].size() <= 2;
    return parts->numbers.size() == 3 && cell.size() >= 6 &&
           std::ranges::any_of(kDateOrders, [&parts](DateOrder order) {
               return !write_iso_date(*parts, order, 2099).empty();
           });
}

}  // namespace tables
