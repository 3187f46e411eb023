// SPDX-License-Identifier: Apache-2.0
#include "tables/fields/currencies.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace tables {

namespace {

struct Currency {
    std::string_view code;
    std::string_view sign;
};

/// A sign follows the longer ones that contain it.
constexpr std::array<Currency, 30> kCurrencies{{
    {"EUR", "€"},   {"BRL", "R$"},  {"USD", "$"},  {"CAD", "$"},  {"AUD", "$"},  {"NZD", "$"},
    {"MXN", "$"},   {"SGD", "$"},   {"GBP", "£"},  {"JPY", "¥"},  {"CNY", "¥"},  {"CHF", "Fr."},
    {"DKK", "kr."}, {"DKK", "kr"},  {"SEK", "kr"}, {"NOK", "kr"}, {"PLN", "zł"}, {"CZK", "Kč"},
    {"HUF", "Ft"},  {"RON", "lei"}, {"INR", "₹"},  {"RUB", "₽"},  {"UAH", "₴"},  {"TRY", "₺"},
    {"KRW", "₩"},   {"ILS", "₪"},   {"NGN", "₦"},  {"THB", "฿"},  {"VND", "₫"},  {"IDR", "Rp"},
}};

std::string_view trim_amount(std::string_view text) {
    for (const std::string_view space : {" ", "\u00a0", "\u202f"}) {
        if (text.starts_with(space)) text.remove_prefix(space.size());
        if (text.ends_with(space)) text.remove_suffix(space.size());
    }
    return text;
}

/// Returns the first code or sign that satisfies the condition, or an empty text.
std::string_view find_currency_if(const auto& condition) {
    for (const auto& [code, sign] : kCurrencies)
        for (const auto name : {code, sign})
            if (condition(name)) return name;
    return {};
}

/// `EUR5` and `kr17` can be ids, so a space follows letters.
std::string_view find_leading_currency(std::string_view text) {
    if (text.empty() || (text[0] >= '0' && text[0] <= '9')) return {};
    return find_currency_if([text](std::string_view name) {
        if (!text.starts_with(name)) return false;
        const auto rest = text.substr(name.size());
        return name.back() < 'A' || name.back() > 'z' || !rest.starts_with(trim_amount(rest));
    });
}

}  // namespace

Amount split_amount(std::string_view text) {
    const bool is_enclosed = text.starts_with('(') && text.ends_with(')');
    auto rest = is_enclosed ? text.substr(1, text.size() - 2) : text;
    for (const std::string_view minus : {"-", "\u2212"})
        if (!is_enclosed && text.starts_with(minus)) rest.remove_prefix(minus.size());
    const bool is_negative = rest.size() < text.size();
    auto currency = find_leading_currency(rest);
    rest.remove_prefix(currency.size());
    if (currency.empty() && !rest.empty() && (rest.back() < '0' || rest.back() > '9')) {
        currency = find_currency_if([rest](auto name) { return rest.ends_with(name); });
        rest.remove_suffix(currency.size());
    }
    if (currency.empty()) return {std::string{text}, {}};
    std::string figure{is_negative ? "-" : ""};
    figure += trim_amount(rest);
    // `12,-` has no cents.
    for (const std::string_view dash : {"--", "-", "–"})
        for (const char mark : {',', '.'})
            if (figure.ends_with(mark + std::string{dash}))
                figure.replace(figure.size() - dash.size(), dash.size(), "00");
    return {std::move(figure), currency};
}

std::string_view remove_currency(std::string_view text) {
    return trim_amount(text.substr(find_leading_currency(text).size()));
}

std::string_view find_currency(std::string_view label) {
    constexpr std::string_view kSeparators = " ()[]/,";
    for (std::size_t at = 0, end = 0; at < label.size(); at = end + 1) {
        end = std::min(label.find_first_of(kSeparators, at), label.size());
        const auto word = label.substr(at, end - at);
        // `Ft` is also a foot, and `Fr.` a day.
        const auto found = find_currency_if([word](auto name) { return name == word; });
        if (!found.empty() && found != "Ft" && found != "Fr.") return found;
    }
    return {};
}

bool is_same_currency(std::string_view one, std::string_view other) {
    return one == other || std::ranges::any_of(kCurrencies, [&](const Currency& currency) {
               return (currency.code == one && currency.sign == other) ||
                      (currency.code == other && currency.sign == one);
           });
}

}  // namespace tables
