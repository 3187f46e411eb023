// SPDX-License-Identifier: Apache-2.0
// Finds the places at which a contract gives other rights than its source suggests.
//
// The first generation of the compiler has accepted all of them, so registered contracts can have
// each one.  The second refuses those that only the author can resolve, and corrects the others.
// The fourth corrects the sign-offs and the reasons of the third.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "lang/syntax.hpp"

namespace lang {

struct RightsFault {
    enum class Kind : std::uint8_t {
        any_owner_without_role,  // `for any owner` without `by`, or with `by admin`
        ambiguous_name,          // a member hides a built-in value in a condition
        erase_for_anyone,
        unsaid_erase,      // the only right is a `create` for all; only a warning
        unsaid_reference,  // between `owned` collections; only a warning
        old_code,          // the next version corrects it without a change of the source
    };
    Kind kind;
    Diagnostic diagnostic;
    std::string collection = {};  // empty for a written action
    std::string member = {};      // of `ambiguous_name`
};

/// Requires: the collections have their types, and the file has no generated code yet.
std::vector<RightsFault> find_rights_faults(File& file);
/// Does the same for a source.  Finds nothing if it has errors in its syntax or its types.
std::vector<RightsFault> find_rights_faults(std::string_view source, int generation);

}  // namespace lang
