// SPDX-License-Identifier: Apache-2.0
#include "lang/description.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "contract/parts.hpp"
#include "contract/role_limit.hpp"
#include "contract/values.hpp"
#include "lang/cursor.hpp"
#include "lang/derived/derived_columns.hpp"
#include "lang/documentation.hpp"
#include "lang/ownership.hpp"
#include "lang/registers/certificates.hpp"
#include "lang/registers/declarations.hpp"
#include "lang/registers/literals.hpp"
#include "lang/registers/outline.hpp"
#include "lang/registers/presentation.hpp"
#include "lang/registers/readers.hpp"
#include "lang/rights/columns.hpp"
#include "lang/rights/forms.hpp"
#include "lang/rights/rights_description.hpp"

namespace lang {

using base::Json;

namespace {

/// With the ids of 64 functions, the token then fits into a transaction that proposes it.
constexpr std::size_t kDescriptionBytesMax = 28 * 1024;
constexpr std::size_t kDescribedCollectionsMax = 64;
constexpr std::size_t kDescribedRolesMax = 64;  // in `powerful_roles`
constexpr int kDescribedDepthMax = 24;

std::string name_description_limit(const File& file) {
    return std::to_string(find_description_limit(file) / 1024) +
           " KiB, or about 70 private columns";
}

void set_unless_empty(Json& entry, const char* name, Json object) {
    if (!object.members()->empty()) entry.set(name, std::move(object));
}

Json describe_sign_off(const SignOff& sign_off) {
    auto entry =
        Json::object({{"meaning", sign_off.meaning},
                      {"name", sign_off.name},
                      {"roles", Json::Array(sign_off.roles.begin(), sign_off.roles.end())}});
    if (sign_off.excludes_authors) entry.set("not_author", true);
    if (sign_off.locks) entry.set("locks", true);
    return entry;
}

Json::Array list_retired_choices(const MemberRules& member) {
    Json::Array choices;
    choices.reserve(member.retired_choices.size());
    for (const Token& choice : member.retired_choices) choices.emplace_back(choice.text);
    return choices;
}

void describe_rules(const Collection& collection, const File& file, std::string_view source,
                    Json& entry) {
    const auto& declared = *collection.declared;
    std::map<std::string, Json::Array> lists;
    std::map<std::string, Json> by_member;
    const auto add = [&](const char* part, const MemberRules& member, Json value) {
        by_member.try_emplace(part, Json::object())
            .first->second.set(member.name, std::move(value));
    };
    std::set<std::string> readers;
    int line = collection.position.line;
    for (const auto& member : declared.members) {
        if (member.is_key) lists["key"].emplace_back(member.name);
        if (member.is_unique) lists["unique"].emplace_back(member.name);
        if (member.is_initial) lists["initial"].emplace_back(member.name);
        if (member.formula) add("computed", member, spell(member.formula->tokens));
        if (!member.retired_choices.empty()) add("retired", member, list_retired_choices(member));
        if (const auto& pattern = member.number_pattern)
            entry.set("number",
                      pattern->empty() ? Json::object() : Json::object({{"pattern", *pattern}}));
        if (member.office_pattern) add("numbers", member, *member.office_pattern);
        for (const auto& name : list_readers(find_field(collection.type, member.name)->type))
            readers.insert(name);
        if (member.value && member.value->kind == Expr::Kind::name && file.generation >= 2)
            if (const auto& name = member.value->text;
                name == "today" ||
                (name == "now" && resolve_constant(*member.value, file).text == name))
                lists[name].emplace_back(member.name);
        const bool begins_line = std::exchange(line, member.position.line) != member.position.line;
        if (auto hint = begins_line ? comment_above(source, line) : ""; !hint.empty())
            add("hints", member, std::move(hint));
    }
    const auto names = describe_names(declared);
    for (const auto& [part, value] : *names.members())
        if (part != "members") entry.set(part, value);
    set_unless_empty(entry, "predecessors", declared.lineage.describe_predecessors());
    set_unless_empty(entry, "rights", describe_rights(collection, file));
    for (const auto& check : declared.checks) lists["checks"].emplace_back(spell(check.tokens));
    for (const auto& one : declared.sign_offs) lists["signs"].push_back(describe_sign_off(one));
    if (!declared.derived.empty()) lists["derived"] = describe_derived_columns(collection, source);
    if (const auto& history = declared.history)
        entry.set("history",
                  history->years == 0 ? Json::object() : Json::object({{"years", history->years}}));
    for (auto& [name, list] : lists) entry.set(name, std::move(list));
    for (auto& [name, object] : by_member) entry.set(name, std::move(object));
    if (!readers.empty()) entry.set("readers", Json::Array(readers.begin(), readers.end()));
    if (!declared.title.empty()) entry.set("title", declared.title);
    entry.set("singular", declared.singular);
    const auto stored = list_defaults(collection, file);
    auto changed = list_source_defaults(collection, file);
    for (const auto& [name, value] : *stored.members())
        if (*changed.find(name) == value) changed.erase(name);
    entry.set("defaults", stored);
    set_unless_empty(entry, "create_defaults", std::move(changed));
}

std::optional<Json> describe_collection(const Collection& collection, const File& file,
                                        std::string_view source, const TypeTable& types) {
    auto type = collection.type_expr;
    auto members = types.members_of(type);
    if (collection.is_owned &&
        !std::ranges::contains(members, kOwnerMember, &TypeExpr::Member::name)) {
        members.push_back({{}, kOwnerMember, {}, false});
        members.back().type_expr.name = "string";
        type.name = "{}";
        type.members = members;
    }
    auto schema = types.schema(type);
    if (!schema) return std::nullopt;
    Json::Array order;
    for (const auto& member : members) order.emplace_back(member.name);
    auto entry = Json::object({{"members", std::move(order)}, {"schema", std::move(*schema)}});
    if (collection.is_hidden) {
        entry.set("hidden", true);
        return entry;
    }
    if (auto paths = list_member_paths(members, types); paths.size() > members.size())
        entry.set("order", std::move(paths));
    if (collection.declared) describe_rules(collection, file, source, entry);
    for (const auto& certificate : file.certificates) {
        if (certificate.collection.text == collection.name)
            entry.set("certificate", describe_certificate(certificate, file).value());
        if (name_issued_collection(certificate) == collection.name)
            set_unless_empty(entry, "rights", describe_certificate_rights(certificate, file));
    }
    if (auto text = comment_above(source, collection.position.line); !text.empty())
        entry.set("description", std::move(text));
    if (collection.type.has_private)
        entry.set("private", collection.type.has_own ? "owner" : "readers");
    if (collection.is_owned) entry.set("owned", true);
    if (collection.is_shared) entry.set("shared", true);
    return entry;
}

}  // namespace

std::size_t measure_description(const Json& collections, const Json& description) {
    return base::write_json(collections).size() + base::write_json(description).size();
}

// Generation 4 describes more than the source says, and the transaction has room for that.
std::size_t find_description_limit(const File& file) {
    return kDescriptionBytesMax + (file.generation >= 4 ? 1024U : 0U);
}

Json describe_collections(const File& file, std::string_view source, const TypeTable& types,
                          std::vector<Diagnostic>& diagnostics) {
    auto all = Json::object();
    const auto count_max =
        file.has_parts() ? contract::kPartedCollectionsMax : kDescribedCollectionsMax;
    for (const auto& collection : file.collections) {
        if (collection.is_foreign) continue;
        auto entry = describe_collection(collection, file, source, types);
        if (entry) all.set(collection.name, *entry);
        if (entry && all.members()->size() <= count_max &&
            contract::depth_of(*entry) < kDescribedDepthMax &&
            (file.has_parts() || base::write_json(all).size() <= find_description_limit(file)))
            continue;
        diagnostics.push_back(
            {collection.position,
             "with " + quoted(collection.name) + ", the collections of this contract are too large",
             "a contract can have " + std::to_string(count_max) +
                 " collections, whose schemas have 22 levels" +
                 (file.has_parts() ? "" : " and " + name_description_limit(file))});
        break;
    }
    return all;
}

Json describe_contract(const File& file, const Json& collections, const TypeTable& types,
                       std::vector<Diagnostic>& diagnostics) {
    auto description = describe_presentation(file, types, diagnostics);
    if (!file.forms.empty() && diagnostics.empty())
        description.set("forms", describe_forms(file, collections, diagnostics));
    if (file.generation > 1) description.set("compiler", file.generation);
    if (file.utc_offset) description.set("utc_offset", file.utc_offset->minutes);
    if (const auto outline = read_outline(file); outline && file.generation >= 4) {
        const auto& [contracts, tables] = *outline;
        description.set("register",
                        Json::object({{"name", contracts.front()},
                                      {"tables", Json::Array(tables.begin(), tables.end())}}));
    }
    const auto role_limit =
        file.has_parts() ? contract::kManyRoles : contract::RoleLimit{kDescribedRolesMax};
    if (file.generation >= 4 && !role_limit.allows(list_powerful_roles(file)))
        diagnostics.push_back(
            {{},
             "this contract has more than " + std::to_string(role_limit.count) +
                 " roles that need approval" +
                 (file.has_parts() ? ", or their names have more than 12,000 bytes" : ""),
             "these are the roles of `read` and of `for any owner`; one role "
             "with `if assigned == caller` can replace many"});
    if (diagnostics.empty() && !file.has_parts() &&
        measure_description(collections, description) > find_description_limit(file))
        diagnostics.push_back({{},
                               "the description of this contract is too large",
                               "its collections, parameters, views and labels can have " +
                                   name_description_limit(file)});
    return description;
}

Json describe_names(const Declaration& declared) {
    Json::Array members;
    Json::Array removed;
    auto was = Json::object();
    auto replaced = Json::object();
    for (const auto& member : declared.members) {
        members.emplace_back(member.name);
        if (const auto& names = member.former_names; !names.empty())
            was.set(member.name, Json::Array(names.begin(), names.end()));
        if (!member.successor.empty()) replaced.set(member.name, member.successor);
    }
    removed.reserve(declared.removed.size());
    for (const auto& name : declared.removed) removed.emplace_back(name.text);
    auto entry = Json::object({{"members", std::move(members)}});
    if (!removed.empty()) entry.set("removed", std::move(removed));
    set_unless_empty(entry, "was", std::move(was));
    set_unless_empty(entry, "replaced", std::move(replaced));
    return entry;
}

}  // namespace lang
