// SPDX-License-Identifier: Apache-2.0
#include "inbox/mark.hpp"

#include <algorithm>
#include <cstddef>

#include "base/base64url.hpp"
#include "base/hash.hpp"

namespace inbox {

namespace {

constexpr std::string_view kMarkDigits = " \t\n\r";
constexpr std::string_view kMarkPrefix = "form";
/// Crockford's Base32 has no letters that look like digits.
constexpr std::string_view kNumberDigits = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
constexpr std::size_t kMarkPartBytes = 12;
constexpr std::size_t kMarkSize = 4 * (kMarkPrefix.size() + 2 * kMarkPartBytes);

std::string derive_part(std::string_view secret, std::string_view subject) {
    const auto hash = base::sha256_of({secret, subject});
    return std::string{base::view(hash).substr(0, kMarkPartBytes)};
}

std::string write_number(std::string_view part) {
    std::string number;
    for (const char byte : part) {
        if (number.size() % 5 == 4) number += '-';
        number += kNumberDigits[static_cast<std::size_t>(byte & 31)];
    }
    return number;
}

}  // namespace

std::string derive_number(std::string_view secret) { return write_number(derive_part(secret, "")); }

std::optional<std::string> read_number(std::string_view typed) {
    std::string part;
    for (char sign : typed) {
        if (sign == '-' || sign == ' ') continue;
        if (sign >= 'a' && sign <= 'z') sign = static_cast<char>(sign - 'a' + 'A');
        if (sign == 'O') sign = '0';
        if (sign == 'I' || sign == 'L') sign = '1';
        if (!kNumberDigits.contains(sign)) return std::nullopt;
        part += static_cast<char>(kNumberDigits.find(sign));
    }
    return part.size() == kMarkPartBytes ? std::optional{write_number(part)} : std::nullopt;
}

std::string make_mark(std::string_view secret, const base::WalletId& wallet) {
    std::string mark;
    for (const char byte :
         std::string{kMarkPrefix} + derive_part(secret, "") + derive_part(secret, wallet.hex()))
        for (const int shift : {6, 4, 2, 0})
            mark += kMarkDigits[static_cast<std::size_t>((byte >> shift) & 3)];
    return mark;
}

std::optional<Mark> find_mark(std::string_view token) {
    auto payload = token.substr(token.find('.') + 1);
    payload = payload.substr(0, payload.find('.'));
    const auto groups = payload.size() / 4;
    payload.remove_prefix(4 * (groups - std::min(groups, kMarkSize / 3 + 1)));
    auto text = base::base64url_decode(payload).value_or("");
    if (text.size() < kMarkSize) return std::nullopt;
    text.erase(0, text.size() - kMarkSize);
    if (text.find_first_not_of(kMarkDigits) != std::string::npos) return std::nullopt;
    std::string bytes;
    for (std::size_t i = 0, bits = 0; i < kMarkSize; ++i) {
        bits = (bits * 4 + kMarkDigits.find(text[i])) % 256;
        if (i % 4 == 3) bytes += static_cast<char>(bits);
    }
    if (!bytes.starts_with(kMarkPrefix)) return std::nullopt;
    return Mark{text, write_number(bytes.substr(kMarkPrefix.size(), kMarkPartBytes))};
}

}  // namespace inbox
