// SPDX-License-Identifier: Apache-2.0
#include "lang/rights/rights_description.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "base/loose_json.hpp"
#include "lang/cursor.hpp"
#include "lang/registers/parse_register.hpp"
#include "lang/registers/presentation.hpp"
#include "lang/rights/columns.hpp"
#include "lang/rights/paths.hpp"
#include "lang/rights/right_searches.hpp"

namespace lang {

using base::Json;

namespace {

Json describe_name_list(const std::vector<std::string>& names) {
    return Json(Json::Array(names.begin(), names.end()));
}

std::expected<Json::Array, Diagnostic> describe_right_filters(
    const std::vector<MemberFilter>& filters, const Collection& collection, const File& file) {
    const auto record = add_path_fields(collection.type, filters, collection, file);
    if (!record) return std::unexpected{record.error()};
    return describe_filters(filters, *record, file, "a right");
}

Json describe_holders(const std::vector<std::string>& roles, const std::string& condition,
                      Json::Array where) {
    auto entry = Json::object({{"roles", describe_name_list(roles)}});
    if (!condition.empty()) entry.set("condition", condition);
    if (!where.empty()) entry.set("where", std::move(where));
    return entry;
}

void add_right_columns(const Collection& collection, const std::vector<Token>& columns,
                       Json& entry) {
    if (!columns.empty())
        entry.set("columns", describe_name_list(list_column_members(collection, columns)));
}

Json describe_update(const Right& right, const Collection& collection, const File& file) {
    auto entry =
        describe_holders(right.roles, right.condition ? spell(right.condition->tokens) : "",
                         describe_where(right, collection, file));
    if (right.needs_reason) entry.set("reason", true);
    if (right.needs_own_key) entry.set("own_key", true);
    if (!right.step) {
        add_right_columns(collection, right.columns, entry);
        return entry;
    }
    Json::Array from;
    from.reserve(right.step->from.size());
    for (const Token& state : right.step->from) from.emplace_back(state.text);
    entry.set("column", find_column(collection, right.columns.front().text)->name);
    entry.set("from", std::move(from));
    entry.set("to", right.step->to.text);
    if (!right.step->label.empty()) entry.set("label", right.step->label);
    return entry;
}

}  // namespace

Json describe_rights(const Collection& collection, const File& file) {
    std::map<std::string, Json::Array> lists;
    for (const auto& right : collection.declared->reads) {
        auto entry = describe_holders(right.roles, right.condition,
                                      describe_where(right, collection, file).value());
        add_right_columns(collection, right.columns, entry);
        if (right.is_without_history) entry.set("present", true);
        const bool is_narrow = right.is_without_history || !right.searches.empty();
        lists[is_narrow ? kNarrowReads : "read"].push_back(std::move(entry));
    }
    for (const auto& right : collection.declared->updates)
        lists[right.step ? "steps" : "update"].push_back(describe_update(right, collection, file));
    for (const auto& name : list_reached_members(collection, file))
        lists["reached"].emplace_back(name);
    auto rights = Json::object();
    for (auto& [name, list] : lists) rights.set(name, std::move(list));
    auto states = Json::object();
    for (const auto& [member, first, creators] : list_state_columns(collection, file)) {
        auto entry = Json::object({{"first", first}});
        if (!creators.empty()) entry.set("creators", describe_name_list(creators));
        states.set(member->name, std::move(entry));
    }
    if (!states.members()->empty()) rights.set("states", std::move(states));
    return rights;
}

std::expected<Json::Array, Diagnostic> describe_where(const ReadRight& right,
                                                      const Collection& collection,
                                                      const File& file) {
    auto where = describe_right_filters(right.filters, collection, file);
    if (!where) return where;
    for (const auto& search : right.searches) {
        auto described = describe_right_search(search, collection, file);
        if (!described) return std::unexpected{described.error()};
        where->push_back(std::move(*described));
    }
    return where;
}

Json describe_certificate_rights(const Certificate& certificate, const File& file) {
    const auto& name = certificate.collection.text;
    const auto& certified = *std::ranges::find(file.collections, name, &Collection::name);
    Json::Array rights;
    for (const auto& right : certificate.reads) {
        auto where = describe_where(right, certified, file).value();
        for (Json& one : where)
            one.set("member", "record." + base::loose::text_or_empty(one, "member"));
        rights.push_back(describe_holders(right.roles, right.condition, std::move(where)));
        rights.back().set("present", true);
    }
    if (rights.empty()) return Json::object();
    return Json::object({{"certified", name}, {kNarrowReads, std::move(rights)}});
}

Json::Array describe_where(const Right& right, const Collection& collection, const File& file) try {
    if (!right.condition) return {};
    auto tokens = right.condition->tokens;
    tokens.emplace_back();  // the end
    std::vector<Diagnostic> errors;
    Cursor cursor{std::move(tokens), errors, true};
    const auto filters = parse_filters(cursor);
    if (!cursor.at_end() || !errors.empty()) return {};
    return describe_right_filters(filters, collection, file).value_or(Json::Array{});
} catch (const ParseFailure&) {
    return {};
}

}  // namespace lang
