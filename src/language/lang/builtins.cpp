// SPDX-License-Identifier: Apache-2.0
#include "lang/builtins.hpp"

namespace lang {

namespace {

using enum Type::Kind;

/// Returns an empty name for numbers above the last enumerator.
constexpr Builtin describe(BuiltinId id) {
    switch (id) {
        case BuiltinId::exists:
            return {id,
                    "exists",
                    {unknown},
                    boolean,
                    "write exists(students[id]) for a record, or exists(student.email) for an "
                    "optional member"};
        case BuiltinId::len:
            return {id,
                    "len",
                    {unknown},
                    integer,
                    "len(x) returns the number of characters, items or members"};
        case BuiltinId::push:
            return {id,
                    "push",
                    {unknown, unknown},
                    list,
                    "push(list, item) returns a new list with the item at the end"};
        case BuiltinId::text:
            return {id, "text", {integer}, text, "text(n) converts a number to a string"};
        case BuiltinId::json:
            return {id, "json", {value}, text, "json(x) returns a value as JSON text"};
        case BuiltinId::slice:
            return {id,
                    "slice",
                    {text, integer, integer},
                    text,
                    "slice(string, from, count) returns a part of a string"};
        case BuiltinId::sha256:
            return {id, "sha256", {text}, text, "sha256(string) returns the hash in hex"};
        case BuiltinId::has_role:
            return {id,
                    "has_role",
                    {text},
                    boolean,
                    "has_role(\"registrar\") returns whether the caller has this role"};
        case BuiltinId::is_wallet:
            return {id,
                    "is_wallet",
                    {text},
                    boolean,
                    "is_wallet(id) returns whether a wallet with this id is registered and not "
                    "revoked"};
        case BuiltinId::to_int:
            return {id, "int", {value}, integer, "int(x) converts a `value` to int"};
        case BuiltinId::to_bool:
            return {id, "bool", {value}, boolean, "bool(x) converts a `value` to bool"};
        case BuiltinId::to_string:
            return {id, "string", {value}, text, "string(x) converts a `value` to string"};
    }
    return {};
}

constexpr std::size_t kCount = [] {
    std::size_t count = 0;
    while (!describe(static_cast<BuiltinId>(count)).name.empty()) ++count;
    return count;
}();

constexpr std::array kTable = [] {
    std::array<Builtin, kCount> table{};
    for (std::size_t i = 0; i < kCount; ++i) table[i] = describe(static_cast<BuiltinId>(i));
    return table;
}();

}  // namespace

std::span<const Builtin> builtins() { return kTable; }

const Builtin* find_builtin(std::string_view name) {
    const auto* const at = std::ranges::find(kTable, name, &Builtin::name);
    return at == kTable.end() ? nullptr : &*at;
}

bool is_builtin_value(std::string_view name) {
    return is_caller_value(name) || name == "height" || name == "time" || name == "today" ||
           name == "none";
}

bool is_caller_value(std::string_view name) { return name == "caller" || name == "organisation"; }

}  // namespace lang
