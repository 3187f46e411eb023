// SPDX-License-Identifier: Apache-2.0
// Splits a contract into the parts that protocol version 4 registers (SPEC, "Contracts in parts").
//
// Each table gets one description part, so that a change of a table changes no other part.  The
// verifiers of statements and certificates read a table from its part alone.  So that part also has
// the table's labels, and those of each action that can write to it.
//
// A node verifies a source by comparing the ids of its parts.  So the description parts belong to
// the generation of the compiler, and must never change.  The source may be cut anywhere.
#pragma once
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"

namespace lang {

/// A larger part may not fit into a transaction whose signer has a large key.
inline constexpr std::size_t kPartBytesWithAnyKey = 48'000;

struct DescriptionPart {
    std::string table;  // empty for the part with everything that belongs to no table
    base::Json part;
};

struct ContractParts {
    /// `payload` and `functions` are those of the tokens of a whole contract.
    ContractParts(const base::Json& payload, const base::Json::Array& functions,
                  std::string_view source);

    /// Returns all parts, in the order in which a registration takes them.
    [[nodiscard]] base::Json::Array list() const;

    base::Json token;  // the payload without `iat`
    base::Json::Array source_parts;
    std::vector<DescriptionPart> description_parts;
    base::Json::Array function_parts;
};

}  // namespace lang
