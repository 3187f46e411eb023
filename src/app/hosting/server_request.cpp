// SPDX-License-Identifier: Apache-2.0
#include "hosting/server_request.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <ranges>
#include <string_view>

#include "client/errors.hpp"
#include "text/saved_text.hpp"

namespace hosting {

namespace {

constexpr std::size_t kDomainBytesMax = 253;
constexpr std::size_t kLabelBytesMax = 63;
constexpr std::size_t kDirectoryBytesMax = 512;

bool is_host_label(std::string_view label) {
    return !label.empty() && label.size() <= kLabelBytesMax && !label.starts_with('-') &&
           !label.ends_with('-') &&
           label.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == label.npos;
}

std::string_view last_label(std::string_view domain) {
    return domain.substr(domain.rfind('.') + 1);
}

}  // namespace

std::string check_domain(std::string text) {
    for (char& c : text)
        if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
    if (text.ends_with('.')) text.pop_back();
    const auto is_label = [](const auto& part) {
        return is_host_label(std::string_view{part.begin(), part.end()});
    };
    if (text.empty() || text.size() > kDomainBytesMax ||
        !std::ranges::all_of(std::views::split(text, '.'), is_label))
        throw client::UsageError{
            "--domain takes a host name such as ledger.example.org, without https://, a port or a "
            "path. It has at most 253 letters, digits, hyphens and dots. Write a name with other "
            "letters in its form with xn--."};
    // A browser reads a name that ends with a number as an IPv4 address.
    if (const auto last = last_label(text); last == "localhost" || last.front() <= '9')
        throw client::UsageError{"--domain: " + text +
                                 " is not a name under which other machines find this one. Add a "
                                 "name for its address to the DNS, and pass that."};
    return text;
}

std::string check_authority(const std::string& text) {
    const auto is_plain = [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
               std::string_view{":/._~%-"}.contains(c);
    };
    if (text != kInternalAuthority &&
        (!text.starts_with("https://") || text.ends_with("//") ||
         text.size() > kDirectoryBytesMax || !std::ranges::all_of(text, is_plain)))
        throw client::UsageError{
            "--acme takes the word internal, or the address of an ACME directory, such as "
            "https://ca.example.org/acme/directory. The address has at most 512 letters, digits "
            "and the signs :/._~%-"};
    return text;
}

std::string check_authority_root(const std::string& text, const std::string& file) {
    auto pem = ::text::unwrap_pem(text);
    if (pem.contains("PRIVATE KEY"))
        throw client::UsageError{file + " contains a private key. Pass a file that has only the "
                                        "root certificate."};
    if (!pem.contains("-----BEGIN CERTIFICATE-----") || !pem.contains("-----END CERTIFICATE-----"))
        throw client::UsageError{file + " has no certificate in PEM format. Convert one in DER "
                                        "format with `openssl x509 -inform der`."};
    return pem;
}

bool may_be_public(const std::string& domain) {
    constexpr std::array<std::string_view, 10> kPrivate{"arpa",     "corp",     "example", "home",
                                                        "internal", "intranet", "invalid", "lan",
                                                        "local",    "test"};
    return domain.contains('.') && !std::ranges::contains(kPrivate, last_label(domain));
}

}  // namespace hosting
