// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace published {

/// The fields of a form that are no columns.  No form follows a reference with the name `form`.
inline constexpr std::string_view kTicketField = "form.ticket";
inline constexpr std::string_view kDeclarationField = "form.declaration";
inline constexpr std::string_view kTicked = "yes";  // the value of the second one

struct UploadedFile {
    std::string name;          // as the sender's device calls it
    std::string_view content;  // a part of the request's body
};

/// What a stranger has sent.  The texts can be any bytes.
struct Submission {
    std::map<std::string, std::string> answers = {};  // by the name of the field
    std::string ticket = {};  // see receipts.hpp; a program need not send one
    bool has_declared = false;
    std::map<std::string, UploadedFile> files = {};  // by the name of the field

    /// Reads `application/x-www-form-urlencoded`.  Returns nothing for a wrong escape, a repeated
    /// or very long name, or more fields than a form can have.
    static std::optional<Submission> parse(std::string body);
    /// Does the same for `multipart/form-data`.  The body must outlive the files.
    static std::optional<Submission> parse_parts(std::string_view body,
                                                 std::string_view content_type);

    /// Returns an empty text for a field that was not sent.
    [[nodiscard]] std::string find_answer(const std::string& name) const;
};

}  // namespace published
