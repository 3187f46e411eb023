// SPDX-License-Identifier: Apache-2.0
// The words by which a record is found, and the keys by which it is sorted and filtered.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"
#include "registers/register.hpp"

namespace read_model {

class Database;

/// Changes whenever words, sort keys or look-alike keys can, so that the file is made again.
std::string terms_version();

/// Appends the folded words of all texts and numbers in a value, each after a space.  Leaves out
/// digests and ids of wallets, takes 4 KiB of each text, and stops at 8 KiB of words.
void append_words(const base::Json& value, std::string& words);
/// Does the same for the index, but a date is one word and a time has none.  Their parts would
/// match in any order and in UTC, and search/typed_search.hpp finds them.
void append_indexed_words(const base::Json& value, std::string& words);

/// The bytes of the keys have this order: numbers and decimals, texts in the order of the
/// collation, other values, dates, an empty list, and last a missing value, which is a null
/// pointer.  Different numbers, texts and Booleans have different keys.
std::string sort_key_of(const base::Json* value,
                        const registers::ValueType* kind = &registers::kAnyType);
inline constexpr const char* kAfterSortKeys = "\xff";
/// That of a list or an object, and so of the digest of a private value.
inline constexpr std::string_view kContainerSortKey = "4";
/// Whether it is that of a missing value, null or an empty list, which an erasure leaves.
inline bool is_missing(std::string_view sort_key) { return sort_key.front() >= '8'; }
/// Returns the beginning that the keys of all forms of a text share.  Other keys stay as they are.
std::string_view cut_to_normal_form(std::string_view sort_key);
/// Returns the text that has this key, if it is short and in its normal form.
std::optional<std::string> restore_text(std::string_view sort_key);

/// Whether this row of the table `members` represents the key of a record.
bool is_key(std::string_view member);
/// Whether it represents the items of a member: its name is kItemsPrefix and a path.
bool is_items(std::string_view member);
inline constexpr std::string_view kItemsPrefix = "(items)";
/// The sort keys of a record for a row of the table `members`.  Unless that represents items, there
/// is exactly one.
std::vector<std::string> sort_keys_of(const std::string& member, const std::string& key,
                                      const base::Json& record,
                                      const registers::Table& description);

struct SortKeyRange {
    std::string first;
    std::string end;  // exclusive
};
using SortKeyRanges = std::vector<SortKeyRange>;
/// The sort keys of the values that equal that of a filter: for `5`, first the text and then the
/// number.  Unless it is exact, it accepts all texts that have the same normal form.
SortKeyRanges sort_keys_of_filter(const std::string& value, const registers::ValueType* kind,
                                  bool is_exact);
/// Those of a missing value, null, an empty text and an empty list.
SortKeyRanges sort_keys_of_empty();
/// Those of all values of the same type.
SortKeyRange sort_keys_like(const std::string& sort_key);

/// Parses a record from the file, and returns its current form.  One that is not an object becomes
/// `{"value":RECORD}`.  Throws DamagedFile.
base::Json parse_members(std::string_view text, const registers::Table& description = {});
/// Returns a table of a version of a contract, whose record is from the file.  Throws DamagedFile.
registers::SharedTable share_stored_table(Database& database, std::string_view record,
                                          const std::string& collection);

}  // namespace read_model
