// SPDX-License-Identifier: Apache-2.0
// The words by which a record is found, and the keys by which it is sorted and filtered.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"

namespace read_model {

/// Removes case, accents and punctuation: `Zoë Ünal-Øster` becomes `zoe unal oster`.  The rules are
/// the same for all languages.
std::string fold(std::string_view text);

/// Appends the folded words of all texts and numbers in a value, each after a space.  Leaves out
/// digests and ids of wallets, and stops at 4 KiB.
void append_words(const base::Json& value, std::string& words);

/// The bytes of the keys have this order: numbers, texts, other values, and last a missing value,
/// which is a null pointer.  Different numbers, texts and Booleans have different keys.
std::string sort_key_of(const base::Json* value);
/// The sort keys of the values that a filter accepts: `5` accepts the text and the number.
std::vector<std::string> sort_keys_of_filter(const std::string& value);

/// Parses a record from the file.  One that is not an object becomes `{"value":RECORD}`.  Throws
/// DamagedFile.
base::Json parse_members(std::string_view text);

}  // namespace read_model
