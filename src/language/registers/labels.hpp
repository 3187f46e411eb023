// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <string>

namespace registers {

/// What people read in place of one name or one comment of the source.
struct Labels {
    /// No text is empty.  The language "" stands for all that have no text of their own.
    std::map<std::string, std::string> by_language = {};

    /// Returns `otherwise` if there is no label for this language, and none for all.
    [[nodiscard]] std::string choose(const std::string& language,
                                     const std::string& otherwise = {}) const;

    bool operator==(const Labels&) const = default;
};

/// The labels of this language for private use (RFC 5646) are the colours of choices.  Unlike a new
/// rule of the language, they give the same contract in the compilers of earlier releases.
inline constexpr const char* kColourLanguage = "x-colour";
/// The label of a table in this language names the group of tables in which it stands.
inline constexpr const char* kGroupLanguage = "x-group";

/// Turns `valid_until` into `Valid until`.
std::string write_in_words(std::string name);

}  // namespace registers
