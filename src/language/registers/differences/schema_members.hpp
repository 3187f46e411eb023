// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <string>

#include "base/json.hpp"

namespace registers {

/// A member of a record or an argument of a function, which has no members of its own.
struct SchemaMember {
    /// That of the plain value, without texts for people.  It also has the limits of the lists
    /// that contain the member.
    base::Json type;
    bool is_required = true;
    bool is_private = false;
};

/// By path, such as `customer.name` or `readings[].value`.  A value without members has the path
/// "".
using SchemaMembers = std::map<std::string, SchemaMember>;

/// The schema may be null, and need not be valid.  The result lacks the argument `@readers`.
SchemaMembers list_schema_members(const base::Json* schema);

}  // namespace registers
