// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "lang/builder.hpp"
#include "lang/syntax.hpp"

namespace lang {

/// The cell of a variable in the memory of the running program, for traces.
struct VariableAddress {
    std::string function;
    std::string name;
    std::int64_t address = 0;
    Type::Kind kind = Type::Kind::none;
    int decimals = 0;
};

struct GeneratedCode {
    Builder::Program program;
    std::set<std::string> collections;  // that the action and the functions it calls use
    std::vector<VariableAddress> variables;
};

/// Generates the program of an action.  Returns nothing if it is too large for an image.  Requires
/// that the checker reported no error in the file.
std::optional<GeneratedCode> generate(const File& file, const Function& action);

}  // namespace lang
