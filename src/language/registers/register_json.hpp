// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <string>

#include "base/json.hpp"
#include "registers/register.hpp"

namespace registers {

/// The schema of a table repeats those of its columns.
enum class TableSchemas : std::uint8_t { whole, empty };

/// Returns a Register of openapi/schemas.json, with the labels of one language.
base::Json write_register(const Register& parsed, const std::string& language,
                          TableSchemas schemas = TableSchemas::whole);

}  // namespace registers
