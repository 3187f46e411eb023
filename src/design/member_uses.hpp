// SPDX-License-Identifier: Apache-2.0
// Finds the uses of a member by their tokens.  The compiler reports one that this misses.
#pragma once
#include <string>

#include "design/source_text.hpp"

namespace design {

struct Renaming {
    std::string collection;
    std::string singular;
    std::string from;
    std::string to;
};

/// Returns the name of the member that a statement of a collection declares, or 0.
std::size_t find_member_name(const SourceText& text, TokenRange item);

/// Renames a member in checks, rights, views, certificates, actions, functions and tests.
void rename_uses(SourceText& text, const Renaming& renaming);

}  // namespace design
