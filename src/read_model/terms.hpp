// SPDX-License-Identifier: Apache-2.0
// The words by which a record is found, and the keys by which it is sorted and filtered.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"

namespace read_model {

/// Changes whenever words, sort keys or look-alike keys can, so that the file is made again.
std::string terms_version();

/// Appends the folded words of all texts and numbers in a value, each after a space.  Leaves out
/// digests and ids of wallets, takes 4 KiB of each text, and stops at 8 KiB of words.
void append_words(const base::Json& value, std::string& words);

/// The bytes of the keys have this order: numbers, texts in the order of the collation, other
/// values, and last a missing value, which is a null pointer.  Different numbers, texts and
/// Booleans have different keys.
std::string sort_key_of(const base::Json* value);
/// Whether this row of the table `members` represents the key of a record.
bool is_key(std::string_view member);
/// The sort key of a record for a row of the table `members`.
std::string sort_key_of(const std::string& member, const std::string& key,
                        const base::Json& record);

struct SortKeyRange {
    std::string first;
    std::string last;  // inclusive
};
/// The sort keys of the values that a filter accepts: `5` accepts the text and the number.  Unless
/// it is exact, it accepts all texts that have the same normal form.
std::vector<SortKeyRange> sort_keys_of_filter(const std::string& value, bool is_exact);

/// Parses a record from the file.  One that is not an object becomes `{"value":RECORD}`.  Throws
/// DamagedFile.
base::Json parse_members(std::string_view text);

}  // namespace read_model
