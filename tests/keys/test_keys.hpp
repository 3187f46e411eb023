// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <memory>
#include <sstream>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>

#include "base/base64url.hpp"
#include "jose/jws.hpp"
#include "tests/source_tree.hpp"

/// Fixed RSA keys for tests.  They have 2048 bits, except `heidi`, which has 3072.  They are
/// public, so never use them for anything else.
namespace test_keys {

/// Returns the private key as PKCS#1 DER.
inline std::string private_der(std::string_view name) {
    std::istringstream file{source_tree::read("tests/keys/" + std::string{name} + ".pem")};
    std::string body;
    for (std::string line; std::getline(file, line);)
        if (!line.starts_with("-----")) body += line;
    std::ranges::replace(body, '+', '-');
    std::ranges::replace(body, '/', '_');
    body.erase(std::min(body.find('='), body.size()));
    const auto der = base::base64url_decode(body);
    if (!der || der->empty()) throw std::runtime_error{"no such test key: " + std::string{name}};
    return *der;
}

inline std::unique_ptr<jose::Signer> signer(std::string_view name) {
    auto signer_or_fault = jose::signer_from_der(private_der(name));
    if (!signer_or_fault) throw std::runtime_error{"bad test key: " + std::string{name}};
    return std::move(*signer_or_fault);
}

}  // namespace test_keys
