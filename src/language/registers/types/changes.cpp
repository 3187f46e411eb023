// SPDX-License-Identifier: Apache-2.0
#include "registers/types/changes.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "contract/formats.hpp"
#include "registers/column.hpp"

namespace registers {

using base::Json;

bool has_adjustable_length(Kind kind) { return kind == Kind::string || kind == Kind::text; }

bool is_convertible(const ChangingType& old, const ChangingType& next) {
    using enum Kind;
    if (old.kind == list || old.kind == object || old.kind == any) return false;
    if (next.kind == number) return has_adjustable_length(old.kind) || old.kind == integer;
    if (old.has_values_of(next))
        return old.is_private != next.is_private && old.kind != ref &&
               (old.kind != file || old.is_private);
    if (old.kind == integer || old.kind == decimal)
        return next.kind == decimal && next.decimals > old.decimals;
    return (has_adjustable_length(old.kind) || old.kind == choice) && is_read_from_texts(next.kind);
}

std::optional<Json> write_changes(const Column& column) {
    const auto schema = column.plain_schema();
    const auto kind = read_declared_kind(schema);
    const ChangingType old{kind, static_cast<std::size_t>(column.type.decimals),
                           kind == Kind::file ? column.has_private_part() : column.type.is_private};
    const bool is_free = !column.is_key && column.origin == Origin::entered;
    const bool has_length = !column.is_key && has_adjustable_length(kind) &&
                            (is_free || column.origin == Origin::initial);
    Json::Array kinds;
    for (const Kind next : list_kinds())
        if (is_free && is_convertible(old, {next, contract::kDeclaredDecimalsMax, old.is_private}))
            kinds.emplace_back(std::string{name_kind(next)});
    const bool has_privacy = is_free && is_convertible(old, {kind, old.decimals, !old.is_private});
    if (kinds.empty() && !has_length && !has_privacy) return std::nullopt;
    return Json::object(
        {{"kinds", std::move(kinds)}, {"length", has_length}, {"privacy", has_privacy}});
}

}  // namespace registers
