// SPDX-License-Identifier: Apache-2.0
// The list of the types that a member can have.  kind.cpp has a row for each of them, which names
// the ValueType of its values.
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "base/json.hpp"

namespace lang {
struct Type;
}  // namespace lang

namespace registers {

struct TextPattern;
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

/// These two use the names of the API, such as `int`.  No edit can name a list, an object or `any`.
std::optional<Kind> parse_kind(std::string_view name);
std::string_view name_kind(Kind kind);

/// Returns the kinds that an edit can name.
std::vector<Kind> list_kinds();
/// Whether a column of texts can be converted to this kind.
bool is_read_from_texts(Kind kind);
/// Returns null if no kind of this name has a pattern.
const TextPattern* find_pattern(std::string_view name);

/// Several kinds can have the same values: those of a choice and of a reference are texts.
const ValueType& value_type_of(Kind kind);

/// These two return the kind of the values.  So each text is a `string`, a file is an `object`, and
/// a computed member has the kind of its result.  A private value is a `list`, as it is stored.
Kind read_kind(const base::Json& schema);
Kind kind_of(const lang::Type& type);

/// Unlike `read_kind`, it also tells texts apart, and finds a file.
Kind read_declared_kind(const base::Json& schema);

}  // namespace registers
