// SPDX-License-Identifier: Apache-2.0
#include "mail/address.hpp"

#include <algorithm>
#include <cctype>

namespace mail {

namespace {

constexpr std::size_t kAddressBytesMax = 254;  // RFC 5321
constexpr std::size_t kLocalPartBytesMax = 64;

/// Returns true for words with single dots between them.
bool is_dotted(std::string_view text, std::string_view signs) {
    const auto is_allowed = [&](unsigned char c) {
        return c < 128 && (std::isalnum(c) != 0 || signs.contains(static_cast<char>(c)));
    };
    return !text.empty() && std::ranges::all_of(text, is_allowed) && !text.starts_with('.') &&
           !text.ends_with('.') && !text.contains("..");
}

}  // namespace

bool is_address(std::string_view text) {
    const auto at = text.find('@');
    if (text.size() > kAddressBytesMax || at > kLocalPartBytesMax) return false;
    const auto domain = text.substr(at + 1);
    return is_dotted(text.substr(0, at), ".-_+'&=#") && is_dotted(domain, ".-") &&
           domain.contains('.');
}

std::string mailbox_of(std::string_view address) {
    std::string mailbox{address.substr(0, address.find_first_of("+@"))};
    std::erase(mailbox, '.');
    mailbox += address.substr(address.find('@'));
    for (char& c : mailbox) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    return mailbox;
}

}  // namespace mail
