// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace published {

/// The name of the hidden field of a form.  No column has a dot in its name.
inline constexpr std::string_view kTicketField = "form.ticket";

/// What a stranger has sent.  The texts can be any bytes.
struct Submission {
    std::map<std::string, std::string> answers = {};  // by the name of the field
    std::string ticket = {};  // see receipts.hpp; a program need not send one

    /// Reads `application/x-www-form-urlencoded`.  Returns nothing for a wrong escape, a repeated
    /// or very long name, or more fields than a form can have.
    static std::optional<Submission> parse(std::string body);

    /// Returns an empty text for a field that was not sent.
    [[nodiscard]] std::string find_answer(const std::string& name) const;
};

}  // namespace published
