// SPDX-License-Identifier: Apache-2.0
#include "text/written_numbers.hpp"

#include <algorithm>

#include "text/spellings.hpp"

namespace text {

namespace {

constexpr std::string_view kNumberDigits = "0123456789";

/// Returns the digits of 1,234,567, or of 12,34,567 as India writes it.
std::optional<std::string> remove_group_separators(std::string_view whole, char mark) {
    if (whole.empty()) return std::nullopt;
    const auto first = whole.find_first_not_of(kNumberDigits);
    if (first == std::string_view::npos) return std::string{whole};
    const char separator = whole[first];
    if (first == 0 || first > 3 || whole[0] == '0' || separator == mark ||
        !std::string_view{".,' "}.contains(separator))
        return std::nullopt;
    std::string digits{whole.substr(0, first)};
    for (auto at = first; at < whole.size();) {
        const auto end = std::min(whole.find_first_not_of(kNumberDigits, at + 1), whole.size());
        const auto group = whole.substr(at + 1, end - at - 1);
        const bool is_indian = group.size() == 2 && separator == ',' && end < whole.size();
        if (whole[at] != separator || (group.size() != 3 && !is_indian)) return std::nullopt;
        digits += group;
        at = end;
    }
    return digits;
}

/// Makes 120 of 1.20E+02.  Leaves 1.2E+02 as it is, because that may be 123.
std::string apply_exponent(std::string number) {
    const auto e = number.find_first_of("eE");
    const auto mark = number.find_first_of(".,");
    if (e == std::string::npos || mark > e || mark != (number.starts_with('-') ? 2 : 1))
        return number;
    const auto exponent = number.substr(e + (number[e + 1] == '+' ? 2 : 1));
    if (exponent.empty() || exponent.size() > 3 ||
        exponent.find_first_not_of(kNumberDigits) != std::string::npos)
        return number;
    const auto end = mark + 1 + std::stoul(exponent);  // of the whole part
    if (end > e || number.find_first_not_of('0', end) != e) return number;
    return number.erase(end).erase(mark, 1);
}

}  // namespace

std::optional<std::string> read_local_number(std::string_view cell, DecimalMark decimal_mark) {
    const auto ascii = apply_exponent(to_ascii_numerals(cell));
    std::string_view rest = ascii;
    const bool is_negative = rest.starts_with('-');
    if (is_negative || rest.starts_with('+')) rest.remove_prefix(1);
    const char mark = decimal_mark == DecimalMark::point ? '.' : ',';
    const auto at = std::min(rest.find(mark), rest.size());
    auto fraction = rest.substr(std::min(at + 1, rest.size()));
    auto number = remove_group_separators(rest.substr(0, at), mark);
    if (!number || fraction.find_first_not_of(kNumberDigits) != std::string_view::npos)
        return std::nullopt;
    number->erase(0, std::min(number->find_first_not_of('0'), number->size() - 1));
    fraction = fraction.substr(0, fraction.find_last_not_of('0') + 1);
    if (!fraction.empty()) (*number += '.') += fraction;
    return is_negative && number != "0" ? '-' + *number : number;
}

}  // namespace text
