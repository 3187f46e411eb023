// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "base/json.hpp"
#include "registers/register.hpp"

namespace registers {

/// Returns a Register of openapi/schemas.json, with the labels of one language.
base::Json write_register(const Register& parsed, const std::string& language);

}  // namespace registers
