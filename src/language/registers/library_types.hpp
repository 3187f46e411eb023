// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <string>

#include "base/json.hpp"
#include "registers/register.hpp"

namespace registers {

enum class TypeLanguage : std::uint8_t { typescript, python };

/// Returns a source file with the types of the records and actions of a contract, for the client
/// libraries.  `actions` has the schemas of the arguments by name.  A schema that is not
/// understood has no type of its own.
std::string write_library_types(TypeLanguage language, const Register& contract,
                                const std::map<std::string, base::Json>& actions);

}  // namespace registers
