// SPDX-License-Identifier: Apache-2.0
#include "design/member.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/json.hpp"

namespace design {

namespace {

std::string write_member_type(const Member& member) {
    switch (member.kind) {
        case Kind::string: return fmt::format("string(1..{})", member.characters);
        case Kind::decimal: return fmt::format("decimal({})", member.decimals);
        case Kind::ref: return (member.is_for_owner ? "ref(owner) " : "ref ") + member.target;
        case Kind::choice: {
            auto choices = member.choices;
            for (auto& choice : choices) choice = base::quote_json(choice);
            return fmt::format("string({})", fmt::join(choices, ", "));
        }
        case Kind::text:
        case Kind::integer:
        case Kind::date:
        case Kind::file:
        case Kind::boolean: return std::string{name_kind(member.kind)};
    }
    std::unreachable();
}

}  // namespace

std::optional<Kind> parse_kind(std::string_view name) {
    const auto* found = std::ranges::find(kKindNames, name);
    if (found == kKindNames.end()) return std::nullopt;
    return static_cast<Kind>(found - kKindNames.begin());
}

std::string write_label(const std::string& name, const std::string& label) {
    auto plain = name;
    std::ranges::replace(plain, '_', ' ');
    if (label.empty() || label == name || label == plain) return {};
    plain[0] = static_cast<char>(plain[0] - 'a' + 'A');
    return label == plain ? "" : " label " + base::quote_json(label);
}

std::string write_member(const Member& member) {
    const char* privacy = member.is_for_owner ? "private(owner) " : "private ";
    return fmt::format("{}{}{}: {}{}{}{};", member.is_key ? "key " : "", member.name,
                       member.is_optional ? "?" : "", member.is_private ? privacy : "",
                       write_member_type(member),
                       member.default_literal.empty() ? "" : " default " + member.default_literal,
                       write_label(member.name, member.label));
}

}  // namespace design
