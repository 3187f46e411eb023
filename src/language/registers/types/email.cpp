// SPDX-License-Identifier: Apache-2.0
#include <algorithm>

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

bool is_mistyped_email_address(std::string_view text) {
    const auto name = text.substr(0, text.find('@'));
    return name.contains(':') || name.contains("..") || name.starts_with('.') ||
           name.ends_with('.');
}

}  // namespace

constinit const TextPattern kEmailPattern{.name = "email",
                                          .noun = "an e-mail address",
                                          .example = "ada@example.org",
                                          .matches = is_email_address,
                                          .is_mistyped = is_mistyped_email_address};

}  // namespace registers
