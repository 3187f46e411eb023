// SPDX-License-Identifier: Apache-2.0
// Walks a schema, and a value together with it.  No schema need be valid.
#pragma once
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"

namespace registers {

/// These three are for the schema of an object.  `find_member_schema` returns null for no member.
const base::Json::Object& list_member_schemas(const base::Json& schema);
const base::Json& find_member_schema(const base::Json& schema, std::string_view name);
bool requires_member(const base::Json& schema, const std::string& name);

/// Whether the schema is that of a private value, or has a part that is.
bool has_private_part(const base::Json& schema);

/// Returns the schema of an object in which `change` has replaced that of each member.  Only those
/// members are required for which it leaves `is_required` true.
using MemberChange = std::function<void(const std::string& name, base::Json&, bool& is_required)>;
base::Json change_members(base::Json schema, const MemberChange& change);

/// A value, one of its members, or the items of a list.
struct SchemaPart {
    base::Json schema;                    // for a private value, that of the plain one
    std::vector<std::string> steps = {};  // names of members; lists do not show
    bool is_required = true;              // as are all parts that contain it
    bool is_private = false;              // it is sealed, or a part that contains it is
    bool is_sealed = false;

    /// Returns the steps with dots between them.
    [[nodiscard]] std::string path() const;
};

/// Visits the part, and those inside it unless `visit` returns false.
void walk_schema(SchemaPart part, const std::function<bool(const SchemaPart&)>& visit);

/// Does the same for the parts that a value has, which `visit` can change.
using ValueVisitor = std::function<bool(const SchemaPart&, base::Json& value)>;
base::Json rewrite_value(SchemaPart part, base::Json value, const ValueVisitor& visit);

}  // namespace registers
