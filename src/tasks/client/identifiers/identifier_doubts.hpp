// SPDX-License-Identifier: Apache-2.0
// Asks a node whether the running numbers and unique values of some actions may be mistyped.
#pragma once
#include <cstddef>
#include <string>
#include <vector>

#include "client/argument_fields.hpp"
#include "client/node.hpp"

namespace client {

struct IdentifierDoubt {
    std::size_t action = 0;  // its index
    const ArgumentField* field = nullptr;
    bool is_jump = false;  // otherwise `text` looks like `other`
    std::string text;
    std::string other;  // the number that would be next, or the value of another record

    [[nodiscard]] std::string describe() const;
};

/// The actions must have the form of `fields`.  It also compares them with each other.  A node that
/// cannot answer now must not delay them, so it then finds nothing else.
std::vector<IdentifierDoubt> find_identifier_doubts(const Node& node, const ArgumentFields& fields,
                                                    const std::vector<const base::Json*>& actions);
/// Writes each of them as a note.
void warn_of_identifiers(const Node& node, const ArgumentFields& fields,
                         const std::vector<const base::Json*>& actions);

}  // namespace client
