// SPDX-License-Identifier: Apache-2.0
#include "sheets/number_format.hpp"

#include <algorithm>
#include <cstdlib>

namespace sheets {

namespace {

constexpr char kZeroPlace = '\1';   // 0
constexpr char kDigitPlace = '\2';  // # or ?
constexpr char kPointPlace = '\3';
constexpr char kExponentPlace = '\4';
constexpr char kGeneralPlace = '\5';

bool is_digit_place(char c) { return c == kZeroPlace || c == kDigitPlace; }
char to_lower_ascii(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }

/// Removes the text up to `end` and `end` itself, and returns the text.
std::string_view take_until(std::string_view& code, char end) {
    const auto text = code.substr(0, code.find(end));
    code.remove_prefix(std::min(code.size(), text.size() + 1));
    return text;
}

std::string_view take_character(std::string_view& code) {
    std::size_t size = std::min<std::size_t>(code.size(), 1);
    while (size < code.size() && (code[size] & 0xC0) == 0x80) ++size;
    const auto character = code.substr(0, size);
    code.remove_prefix(size);
    return character;
}

bool take_word(std::string_view& code, std::string_view word) {
    if (!std::ranges::equal(code.substr(0, word.size()), word, {}, to_lower_ascii)) return false;
    code.remove_prefix(word.size());
    return true;
}

/// Fills the placeholders from the right.  The first one takes all digits that are left.
std::string fill_whole(std::string_view pattern, std::string digits, bool has_groups) {
    auto places = std::ranges::count_if(pattern, is_digit_place);
    std::string reversed;
    int written = 0;
    const auto write_digit = [&] {
        if (has_groups && written > 0 && written % 3 == 0) reversed += ',';
        ++written;
        reversed += digits.empty() ? '0' : digits.back();
        if (!digits.empty()) digits.pop_back();
    };
    if (places == 0) return std::string{pattern} + digits;
    for (auto at = pattern.rbegin(); at != pattern.rend(); ++at) {
        if (!is_digit_place(*at)) {
            reversed += *at;
            continue;
        }
        if (!digits.empty() || *at == kZeroPlace) write_digit();
        if (--places == 0)
            while (!digits.empty()) write_digit();
    }
    return {reversed.rbegin(), reversed.rend()};
}

std::string fill_fraction(std::string_view pattern, std::string_view digits) {
    digits = digits.substr(0, digits.find_last_not_of('0') + 1);
    std::string text;
    std::size_t next = 0;
    for (const char c : pattern) {
        if (!is_digit_place(c))
            text += c == kPointPlace ? '.' : c;
        else if (next < digits.size())
            text += digits[next++];
        else if (c == kZeroPlace)
            text += '0';
    }
    return text;
}

}  // namespace

std::string_view NumberFormat::find_built_in(std::uint32_t id) {
    const auto is_in = [id](std::uint32_t first, std::uint32_t last) {
        return id >= first && id <= last;
    };
    // The ids from 27 on belong to East Asian and Thai versions.
    if (is_in(18, 21) || is_in(32, 33) || is_in(45, 47) || is_in(75, 76) || is_in(78, 80))
        return "h:mm";
    if (is_in(14, 22) || is_in(27, 36) || is_in(50, 58) || is_in(71, 81)) return "yyyy-mm-dd";
    if (id == 1) return "0";
    if (id == 2) return "0.00";
    if (id == 3 || is_in(5, 6) || is_in(37, 38) || is_in(41, 42)) return "#,##0";
    if (id == 4 || is_in(7, 8) || is_in(39, 40) || is_in(43, 44)) return "#,##0.00";
    if (id == 9) return "0%";
    if (id == 10) return "0.00%";
    return id == 11 || id == 48 ? "0.00E+00" : "General";
}

NumberFormat::NumberFormat(std::string_view code) : sections_(1) {
    for (auto rest = code; !rest.empty() && code.size() - rest.size() < 255;) {
        if (!take_word(rest, ";"))
            sections_.back().read_symbol(rest);
        else if (sections_.size() < 3)
            sections_.emplace_back();
        else
            break;  // the fourth section is for text
    }
    if (sections_.size() > 1 && sections_.back().pattern.empty() && code.ends_with('@'))
        sections_.pop_back();
}

void NumberFormat::Section::read_bracket(std::string_view text) {
    const auto operand = std::min(text.find_first_not_of("<=>"), text.size());
    if (const auto number = Decimal::parse(text.substr(operand)); number && operand > 0) {
        comparison = text.substr(0, std::min<std::size_t>(operand, 2));
        bound = number->to_double();
    } else if (take_word(text, "$")) {  // a currency and a locale, as in [$€-407]
        pattern += take_until(text, '-');
    } else if (!text.empty() && text.find_first_not_of("hmsHMS") == std::string_view::npos) {
        has_time = true;
    }
}

void NumberFormat::Section::read_symbol(std::string_view& code) {
    const bool follows_digit = !pattern.empty() && is_digit_place(pattern.back());
    if (take_word(code, "general") || take_word(code, "standard")) {
        pattern += kGeneralPlace;
    } else if (take_word(code, "e+") || take_word(code, "e-")) {
        pattern += kExponentPlace;
    } else if (take_word(code, "am/pm") || take_word(code, "a/p")) {
        has_time = true;
    } else if (take_word(code, "\"")) {
        if (const auto text = take_until(code, '"'); text.size() < 255) pattern += text;
    } else if (take_word(code, "[")) {
        if (const auto text = take_until(code, ']'); text.size() < 255) read_bracket(text);
    } else if (take_word(code, "\\")) {
        pattern += take_character(code);
    } else if (take_word(code, "_") || take_word(code, "*")) {  // padding
        take_character(code);
    } else if (follows_digit && take_word(code, ",")) {
        const bool is_between_digits = code.starts_with('#') || code.starts_with('0');
        has_groups = has_groups || is_between_digits;
        if (!is_between_digits) shift -= 3;
    } else if (follows_digit && code.starts_with("/?")) {
        *this = {};
        code = {};
    } else {
        const auto character = take_character(code);
        const char c = to_lower_ascii(character.front());
        has_date = has_date || c == 'y' || c == 'd' || (c == 'e' && !follows_digit);
        has_time = has_time || c == 'h' || c == 's';
        has_month_or_minute = has_month_or_minute || c == 'm';
        if (c == '%') shift += 2;
        if (c == '0' || c == '#' || c == '?')
            pattern += c == '0' ? kZeroPlace : kDigitPlace;
        else if (c == '.')
            pattern += kPointPlace;
        else if (c != '@')
            pattern += character;
    }
}

bool NumberFormat::Section::accepts(double number) const {
    return comparison.contains(number < bound ? '<' : number > bound ? '>' : '=');
}

std::string NumberFormat::Section::write(const Decimal& number) const {
    std::string text = pattern;
    if (const auto at = text.find(kGeneralPlace); at != std::string::npos) {
        text.replace(at, 1, number.to_general().substr(number.to_double() < 0 ? 1 : 0));
    } else if (std::ranges::any_of(pattern, is_digit_place)) {
        std::string_view rest = pattern;
        const auto mantissa = take_until(rest, kExponentPlace);
        const bool has_exponent = mantissa.size() < pattern.size();
        const auto whole = mantissa.substr(0, mantissa.find(kPointPlace));
        const auto fraction = mantissa.substr(whole.size());
        const auto decimals = static_cast<int>(std::ranges::count_if(fraction, is_digit_place));
        int exponent = has_exponent ? number.exponent() : 0;
        if (has_exponent && number.round(-exponent, decimals).whole.size() > 1) ++exponent;
        const auto digits = number.round(has_exponent ? -exponent : shift, decimals);
        text =
            fill_whole(whole, digits.whole, has_groups) + fill_fraction(fraction, digits.fraction);
        if (has_exponent)
            text += (exponent < 0 ? "E-" : "E+") +
                    fill_whole(rest, std::to_string(std::abs(exponent)), false);
    }
    std::ranges::replace(text, kPointPlace, '.');
    std::erase_if(text, [](unsigned char c) { return c < ' '; });
    text.erase(text.find_last_not_of(' ') + 1);
    return text.erase(0, text.find_first_not_of(' '));
}

OwnedCell NumberFormat::make_cell(const Decimal& number, bool counts_from_1904) const {
    const double value = number.to_double();
    const bool has_conditions = !sections_.front().comparison.empty();
    std::size_t index = value < 0 ? 1 : value == 0 ? 2 : 0;
    if (has_conditions)
        for (index = 0; index < sections_.size(); ++index)
            if (sections_[index].comparison.empty() || sections_[index].accepts(value)) break;
    if (index >= sections_.size()) index = 0;
    const auto& section = sections_[index];
    if (section.has_date || (section.has_month_or_minute && !section.has_time))
        return make_date_cell(value, counts_from_1904);
    if (section.has_time) return make_time_cell(value);
    auto shown = section.write(number);
    // The section for negative numbers has its own sign.
    if (value < 0 && !shown.empty() && (index == 0 || has_conditions) && !shown.starts_with('-'))
        shown.insert(0, 1, '-');
    return make_number_cell(number, std::move(shown));
}

}  // namespace sheets
