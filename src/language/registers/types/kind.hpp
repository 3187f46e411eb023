// SPDX-License-Identifier: Apache-2.0
// The list of the types that a member can have.  kind.cpp has a row for each of them, which names
// the ValueType of its values.
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "base/json.hpp"

namespace lang {
struct Type;
}  // namespace lang

namespace registers {

struct ValueType;

enum class Kind : std::uint8_t {
    string,  // on one line
    text,
    integer,
    decimal,
    date,
    boolean,
    choice,
    ref,
    file,
    time,
    organisation,
    wallet,
    email,
    number,    // a running number
    computed,  // it has a formula
    list,
    object,
    any,
};
inline constexpr std::size_t kKindCount = 18;

/// These two use the names of the API, such as `int`.  A list, an object and `any` have none.
std::optional<Kind> parse_kind(std::string_view name);
std::string_view name_kind(Kind kind);

/// Several kinds can have the same values: those of a choice and of a reference are texts.
const ValueType& value_type_of(Kind kind);

/// These two return the kind of the values.  So each text is a `string`, a file is an `object`, and
/// a computed member has the kind of its result.  A private value is a `list`, as it is stored.
Kind read_kind(const base::Json& schema);
Kind kind_of(const lang::Type& type);

}  // namespace registers
