// SPDX-License-Identifier: Apache-2.0
// A member of a collection, and its text in a source.
#pragma once
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace design {

enum class Kind : std::uint8_t { string, text, integer, decimal, date, boolean, choice, ref, file };
inline constexpr std::array<std::string_view, 9> kKindNames{
    "string", "text", "int", "decimal", "date", "bool", "choice", "ref", "file"};
std::optional<Kind> parse_kind(std::string_view name);
inline std::string_view name_kind(Kind kind) {
    return kKindNames.at(static_cast<std::size_t>(kind));
}

struct Member {
    std::string name = {};
    std::string label = {};
    Kind kind = Kind::string;
    std::size_t characters = 200;  // of a string, at most
    std::size_t decimals = 2;
    std::vector<std::string> choices = {};
    std::string target = {};  // the collection of a ref
    bool is_key = false;
    bool is_optional = false;
    bool is_private = false;
    bool is_for_owner = false;  // `private(owner)` or `ref(owner)`
    std::string default_literal = {};
};

/// Returns the declaration with its `;`.
std::string write_member(const Member& member);
/// Returns ` label "…"`, or nothing if the name says the same.
std::string write_label(const std::string& name, const std::string& label);

}  // namespace design
