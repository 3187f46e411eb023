// SPDX-License-Identifier: Apache-2.0
// A majority of the admins can register a version of a function under which new values have more
// readers.  The node tells each client of this, and the clients tell their users.
#pragma once
#include <optional>

#include "base/json.hpp"

namespace api {

/// Compares a function with its earlier versions.  Returns the OpenedArguments of
/// openapi/schemas.json, if possible for a version that has restricted them to organisations.
std::optional<base::Json> find_opened_arguments(const base::Json& params,
                                                const base::Json::Array& earlier_functions);

}  // namespace api
