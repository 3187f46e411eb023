// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <string>
#include <vector>

#include "base/json.hpp"

namespace registers {

/// The labels of this language for private use (RFC 5646) are the colours of choices.  Unlike a new
/// rule of the language, they give the same contract in the compilers of earlier releases.
inline constexpr const char* kColourLanguage = "x-colour";

struct Label {
    std::string language;  // empty: for all languages that have none of their own
    std::string subject;   // as in SPEC, such as COLLECTION.PATH=CHOICE, but not escaped
    std::string text;
};

/// Returns the labels of a contract whose subjects begin with `prefix`, sorted by their language.
/// A derived column that only repeats a choice, such as `meter.tariff`, has the labels of that.
std::vector<Label> list_labels(const base::Json& contract, const std::string& prefix);
/// Returns the texts of these labels for one language, by the rest of their subjects.
std::map<std::string, std::string> choose_labels(const base::Json& contract,
                                                 const std::string& prefix,
                                                 const std::string& language);

/// Turns `valid_until` into `Valid until`.
std::string write_in_words(std::string name);

}  // namespace registers
