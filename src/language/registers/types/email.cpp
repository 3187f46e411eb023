// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <array>
#include <cctype>

#include "registers/types/value_type.hpp"

namespace registers {

namespace {

/// It allows all scripts, unlike the stricter test for the recipients of a node's own mail.
bool is_email_address(std::string_view text) {
    const auto is_separator = [](unsigned char c) {
        return c <= ' ' || std::string_view{",;<>"}.contains(static_cast<char>(c));
    };
    const auto at = text.find('@');
    if (at == 0 || at == std::string_view::npos || std::ranges::any_of(text, is_separator))
        return false;
    const auto domain = text.substr(at + 1);
    return domain.contains('.') && !domain.contains('@') && !domain.contains("..") &&
           !domain.starts_with('.') && !domain.ends_with('.');
}

/// Standards allow some of these addresses, but in a register they come from a link or a sentence.
bool is_mistyped_email_address(std::string_view text) {
    const auto name = text.substr(0, text.find('@'));
    const auto domain = text.substr(name.size() + 1);
    const auto ending = domain.substr(domain.rfind('.') + 1);
    const auto fits_domain = [](unsigned char c) {
        return c >= 0x80 || std::isalnum(c) != 0 || c == '-' || c == '.';
    };
    constexpr std::array kForeignMarks{"\u00a0", "«", "»", "‘", "“", "”", "„", "…", "\u200b"};
    return name.find_first_of(":()[]\"\\") != std::string_view::npos || name.contains("..") ||
           name.starts_with('.') || name.ends_with('.') ||
           !std::ranges::all_of(domain, fits_domain) || domain.contains("’") ||
           domain.starts_with('-') || domain.ends_with('-') || domain.contains(".-") ||
           domain.contains("-.") || ending.size() < 2 ||
           std::isdigit(static_cast<unsigned char>(ending.front())) != 0 ||
           std::ranges::any_of(kForeignMarks, [text](auto mark) { return text.contains(mark); });
}

}  // namespace

constinit const TextPattern kEmailPattern{.name = "email",
                                          .noun = "an e-mail address",
                                          .example = "ada@example.org",
                                          .matches = is_email_address,
                                          .is_mistyped = is_mistyped_email_address};

}  // namespace registers
