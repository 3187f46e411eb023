// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <string>
#include <string_view>

#include "base/json.hpp"

namespace lang {

/// What a source says about one of its actions.
struct ActionDocumentation {
    std::string comment;  // directly above the action
    /// The arguments, by name, of the calls in tests that must succeed and contain only literals.
    base::Json::Array calls;
};

struct Documentation {
    std::string comment;  // at the top of the file
    std::map<std::string, ActionDocumentation> actions;
};

/// Parses the source, but neither compiles it nor runs its tests.  The result is empty if the
/// source has a syntax error.
Documentation read_documentation(std::string_view source);

/// Returns the comment directly above a line, as one paragraph.
std::string comment_above(std::string_view source, int line);

}  // namespace lang
