// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <string>

#include "base/loose_json.hpp"
#include "registers/parser/parser.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

Condition parse_condition(const Json& entry) {
    Condition condition{.column = loose::text_or_empty(entry, "member"),
                        .op = parse_operator(loose::text_or_empty(entry, "op")),
                        .value = loose::member_or_null(entry, "value"),
                        .variable = parse_variable(loose::text_or_empty(entry, "variable")),
                        .other = loose::text_or_empty(entry, "other"),
                        .is_negated = entry.find("not") != nullptr,
                        .table = loose::text_or_empty(entry, "collection"),
                        .reference = loose::text_or_empty(entry, "by"),
                        .where = parse_conditions(loose::member_or_null(entry, "where"))};
    if (const auto* days = loose::member_or_null(entry, "days").integer()) condition.days = *days;
    return condition;
}

Json write_condition(const Condition& condition) {
    auto entry = Json::object({{"op", name_operator(condition.op)}});
    const auto set_text = [&entry](const char* name, std::string_view text) {
        if (!text.empty()) entry.set(name, text);
    };
    set_text("member", condition.column);
    set_text("variable", name_variable(condition.variable));
    set_text("other", condition.other);
    set_text("collection", condition.table);
    set_text("by", condition.reference);
    if (!condition.value.is_null()) entry.set("value", condition.value);
    if (condition.days) entry.set("days", *condition.days);
    if (condition.is_negated) entry.set("not", true);
    if (condition.is_search()) entry.set("where", write_conditions(condition.where));
    return entry;
}

}  // namespace

Conditions parse_conditions(const Json& where) {
    Conditions conditions(loose::items_or_none(where).size());
    std::ranges::transform(loose::items_or_none(where), conditions.begin(), parse_condition);
    return conditions;
}

Json write_conditions(const Conditions& conditions) {
    Json::Array entries(conditions.size());
    std::ranges::transform(conditions, entries.begin(), write_condition);
    return Json(std::move(entries));
}

}  // namespace registers
