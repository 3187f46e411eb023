// SPDX-License-Identifier: Apache-2.0
// What a contract tells pages, commands and clients about its collections (SPEC, section 5,
// "Contracts").
#pragma once
#include <cstddef>
#include <string_view>
#include <vector>

#include "base/json.hpp"
#include "lang/types.hpp"

namespace lang {

/// Returns the member `collections` of the contract token.  Reports a description that no token
/// could contain.  Requires: the checker has accepted the file.
base::Json describe_collections(const File& file, std::string_view source, const TypeTable& types,
                                std::vector<Diagnostic>& diagnostics);
/// Does the same for the member `description`.
base::Json describe_contract(const File& file, const base::Json& collections,
                             const TypeTable& types, std::vector<Diagnostic>& diagnostics);

/// Both count the bytes of these two members together.  The limit is that of a whole contract.
std::size_t measure_description(const base::Json& collections, const base::Json& description);
std::size_t find_description_limit(const File& file);

/// Returns `members`, `was`, `replaced` and `removed`, as far as they are not empty.
base::Json describe_names(const Declaration& declared);

}  // namespace lang
