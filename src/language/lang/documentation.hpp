// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>

#include "base/json.hpp"

namespace lang {

/// What a source says about one of its actions.
struct Documentation {
    std::string contract;  // the comment at the top of the file
    std::string action;    // the comment directly above the action
    /// The arguments, by name, of the calls in tests that must succeed and contain only literals.
    base::Json::Array calls;
};

/// Parses the source, but neither compiles it nor runs its tests.  The result is empty if the
/// source has a syntax error or lacks the action.
Documentation read_documentation(std::string_view source, std::string_view action);

/// Returns the comment directly above a line, as one paragraph.
std::string comment_above(std::string_view source, int line);

}  // namespace lang
