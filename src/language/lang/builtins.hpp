// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <array>
#include <cstddef>
#include <span>
#include <string_view>

#include "lang/syntax.hpp"

namespace lang {

/// The built-in functions of the language.  Every `switch` over this enum lists all functions and
/// has no `default`.  So the compiler reports each place that needs a change when you add one.
enum class BuiltinId {
    exists,
    len,
    push,
    text,
    json,
    slice,
    sha256,
    has_role,
    is_wallet,
    to_int,
    to_bool,
    to_string
};

struct Builtin {
    BuiltinId id;
    std::string_view name;
    /// `none` after the last parameter.  `unknown` if the checker has a rule of its own for it.
    std::array<Type::Kind, 3> parameters;
    Type::Kind result;
    std::string_view usage;  // hint of error messages

    [[nodiscard]] constexpr std::size_t parameter_count() const {
        return static_cast<std::size_t>(std::ranges::find(parameters, Type::Kind::none) -
                                        parameters.begin());
    }
};

/// In the order of BuiltinId.
std::span<const Builtin> builtins();
/// Returns null if the language has no function with this name.
const Builtin* find_builtin(std::string_view name);
/// Returns true for the names that have a value in each contract, such as `caller`.
bool is_builtin_value(std::string_view name);
/// Returns true for those of them that depend on who calls.
bool is_caller_value(std::string_view name);

}  // namespace lang
