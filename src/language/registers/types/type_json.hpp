// SPDX-License-Identifier: Apache-2.0
// The type of a column or of an argument as the API serves it, so that no client reads a schema.
#pragma once
#include <string_view>

#include "base/json.hpp"

namespace registers {

/// Returns a RegisterType of openapi/schemas.json.  `name` is that of the column or the argument.
/// The schema need not be valid.
base::Json write_type(const base::Json& schema, std::string_view name = {});

/// Whether a text without a format is probably a date, by its hints or by its name and length.
bool is_presumed_date(const base::Json& schema, std::string_view name);

}  // namespace registers
