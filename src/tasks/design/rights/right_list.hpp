// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <string>
#include <vector>

#include "design/edited_collection.hpp"
#include "design/source_text.hpp"

namespace design {

/// The verb of `create with any COLUMN`.
inline constexpr const char* kCreateAnyVerb = "create_any";

/// One right as the source declares it.  A statement with several verbs, or with several states
/// after `from`, is several rights.
struct WrittenRight {
    std::string verb = {};
    std::vector<std::string> columns = {};  // present names; empty for all
    std::string from = {};
    std::string to = {};
    std::vector<std::string> roles = {};  // empty for everyone
    bool is_for_any_owner = false;
    bool needs_own_key = false;
    bool needs_reason = false;
    bool is_without_history = false;
    std::string label = {};
    std::string condition = {};            // all that follows `if`
    std::vector<std::string> tested = {};  // the members in the condition
    std::size_t statement = 0;             // its first token, or 0 for a new right

    bool operator==(const WrittenRight&) const = default;
};

using RightList = std::vector<WrittenRight>;

/// Returns the rights and the steps of the collection, without its sign-offs.
RightList read_right_list(const EditedCollection& edited);

/// Makes the source declare these rights.  It rewrites only the statements that differ.
void write_right_list(EditedCollection& edited, const RightList& rights);

}  // namespace design
