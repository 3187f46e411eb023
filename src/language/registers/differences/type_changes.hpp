// SPDX-License-Identifier: Apache-2.0
// Decides whether each value of one type is also a value of another.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "base/json.hpp"

namespace registers {

/// What the actions of a new version expect of a stored value.
enum class Expectation : std::uint8_t {
    /// It fits the type with all limits, and has no other members: a contract.
    exact_type,
    /// It has the required members, each of the right kind: single functions.
    shape,
};

struct TypeChange {
    enum class Kind : std::uint8_t {
        narrowed,  // or replaced by another type
        gets_reference,
        becomes_public,
        becomes_private,
        required,  // a nested member that was optional or unknown
        removed,   // a nested member
    };
    Kind kind = Kind::narrowed;
    std::string path;         // such as `readings[].nominal`
    std::string before = {};  // of `narrowed`: both types as a source writes them
    std::string after = {};
};

/// Returns why a value of the schema `before` may not fit `after`.  `path` names the value.  The
/// schemas need not be valid.
std::vector<TypeChange> find_type_changes(const base::Json& before, const base::Json& after,
                                          const std::string& path, Expectation expectation);

/// Returns true if the schema or one of its parts has the format `ref:…`.
bool has_reference(const base::Json& schema);
/// Returns the schema in which each reference is a plain key.
base::Json without_references(base::Json schema);

}  // namespace registers
