// SPDX-License-Identifier: Apache-2.0
// Reads the values in the body of a write.  All functions throw Refusal, which names the field.
#pragma once
#include <string>
#include <string_view>

#include "base/json.hpp"

namespace plain_api {

/// Returns an object, also for an empty body.  A number with a fraction or an exponent becomes a
/// text, so it is never rounded.
base::Json parse_body(std::string_view body);

/// Returns the value in the form that the schema needs.  As in `jotchain submit`, a number can be
/// in quotes, and a decimal can lack its zeros.  A member of an object that is null is absent.
base::Json read_value(const std::string& name, const base::Json& schema, const base::Json& given);
/// Does the same for each member of an object, and refuses unknown and missing ones.
base::Json read_members(const base::Json& schema, const base::Json& given);
/// Checks the members that normalising has changed.  For example, a blank text has become empty.
void check_normalised(const base::Json& schema, const base::Json& given, const base::Json& normal);

}  // namespace plain_api
