// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <string_view>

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
/// rule of the language, they need no generation of the compiler of their own.
inline constexpr const char* kColourLanguage = "x-colour";
/// The label of a table in this language names the group of tables in which it stands.
inline constexpr const char* kGroupLanguage = "x-group";

/// The label of a table, a column or an action in this language names its Prominence.
inline constexpr const char* kProminenceLanguage = "x-page";
/// The label of an argument in this language is `TABLE.COLUMN`; see Argument::offered_column.
inline constexpr const char* kOfferLanguage = "x-offer";

/// How much the web application shows of a table, a column or an action.  It is no right.
enum class Prominence : std::uint8_t {
    usual,
    main,       // a column that also a narrow screen shows
    technical,  // people see it when they ask for it
    programs,   // people do not see it
};

/// These use the name of the enumerator.  An unknown name gives `usual`.
std::string_view name_prominence(Prominence prominence);
Prominence parse_prominence(std::string_view name);

/// Turns `valid_until` into `Valid until`.
std::string write_in_words(std::string name);

}  // namespace registers
