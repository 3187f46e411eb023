// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace wallet {

/// A `pkcs11:` URI (RFC 7512) that names a module, a token and a key.
class Pkcs11Uri {
  public:
    /// Throws Error.  Its message contains no value of the URI, because one could be a PIN.
    /// Refuses unknown attributes: without them, the URI could match an unintended key.
    explicit Pkcs11Uri(std::string_view text);

    [[nodiscard]] const std::string& text() const { return text_; }
    /// Returns the decoded value of an attribute.
    [[nodiscard]] std::optional<std::string> find(std::string_view name) const;
    /// Returns the path of `pin-source`, or an empty string.
    [[nodiscard]] std::string pin_file() const;

  private:
    void read_attributes(std::string_view part, char separator,
                         std::initializer_list<std::string_view> names);

    std::string text_;
    std::map<std::string, std::string, std::less<>> attributes_;
};

}  // namespace wallet
