// SPDX-License-Identifier: Apache-2.0
#include "lang/types.hpp"

#include <algorithm>

#include "base/assert.hpp"
#include "contract/decimal_range.hpp"
#include "contract/disclosure.hpp"
#include "contract/formats.hpp"
#include "lang/ownership.hpp"
#include "lang/parser.hpp"
#include "lang/registers/file_types.hpp"

namespace lang {

using base::Json;

namespace {

using enum Type::Kind;

// Limits of arguments whose type has none.
constexpr std::int64_t kTextMax = 10'000;  // code points
constexpr std::int64_t kItemsMax = 100;

const char* name_of(Type::Kind kind) {
    switch (kind) {
        case none: return "nothing";
        case integer: return "int";
        case boolean: return "bool";
        case date: return "date";
        case instant: return "time";
        case decimal: return "decimal";
        case text: return "string";
        case value: return "value";
        case record: return "a record";
        case list: return "a list";
        case sealed: return "private";
        case unknown: break;
    }
    return "?";
}

std::string size_hint() {
    return "the limit is " + std::to_string(kTypeSizeMax) +
           " members, including the members of nested types";
}

bool names_format(const std::string& name) {
    return name == "date" || name == "decimal" || name == "text" || name == "key" || name == "ref";
}

/// Older sources can have declared types with these names, which then hide the built-in ones.
bool names_later_format(const std::string& name) {
    return name == "time" || name == "organisation" || name == "wallet" || name == "email";
}

Json format_schema(const TypeExpr& type_expr) {
    const auto& name = type_expr.name;
    // The formats of the protocol are frozen, and it ignores a title.
    if (name == "email")
        return Json::object(
            {{"maxLength", 254}, {"minLength", 3}, {"title", name}, {"type", "string"}});
    auto schema = Json::object({{"format", name}, {"type", "string"}});
    if (name == "decimal") schema.set("format", "decimal:" + std::to_string(type_expr.decimals));
    if (name == "decimal" && type_expr.min && type_expr.max)
        schema.set(
            "description",
            contract::DecimalRange{type_expr.decimals, *type_expr.min, *type_expr.max}.describe());
    if (name == "ref") schema.set("format", "ref:" + type_expr.target);
    if (name == "time") schema.set("format", "instant");
    if (name == "date" || name == "decimal" || names_later_format(name)) return schema;
    const bool is_key = name != "text";
    constexpr auto kKeyMax = static_cast<std::int64_t>(contract::kKeyBytesMax);
    schema.set("minLength", type_expr.min.value_or(is_key ? 1 : 0));
    schema.set("maxLength", type_expr.max.value_or(is_key ? kKeyMax : kTextMax));
    return schema;
}

/// Subtracts `count`, but stops at 0.  Returns whether something is left.
bool take(std::size_t& bytes, std::size_t count) {
    bytes -= std::min(bytes, count);
    return bytes > 0;
}

}  // namespace

Type basic_type(Type::Kind kind) { return {kind, name_of(kind), nullptr, nullptr}; }

Type make_decimal_type(int decimals) {
    Type type = basic_type(decimal);
    type.name += '(' + std::to_string(decimals) + ')';
    type.decimals = decimals;
    return type;
}

Type make_record_type(std::vector<Field> fields, std::string name) {
    std::size_t size = 1;
    bool has_common = false;
    bool has_own = false;
    for (const Field& field : fields) {
        size += field.type.size;
        has_common = has_common || field.type.has_common;
        has_own = has_own || field.type.has_own;
    }
    std::ranges::sort(fields, {}, &Field::name);
    return {record,
            std::move(name),
            std::make_shared<const std::vector<Field>>(std::move(fields)),
            nullptr,
            size,
            has_common || has_own,
            has_common,
            has_own};
}

Type make_list_type(Type item) {
    Type type{list,          '[' + item.name + ']', nullptr,         nullptr,
              item.size + 1, item.has_private,      item.has_common, item.has_own};
    type.item = std::make_shared<const Type>(std::move(item));
    return type;
}

Type make_private_type(Type plain, bool is_for_owner) {
    const bool is_named = !plain.is(unknown) && plain.name != name_of(record);
    const std::string word = is_for_owner ? "private(owner)" : "private";
    const std::string name = is_named ? word + ' ' + plain.name : "a " + word + " value";
    const bool has_common = !is_for_owner && !plain.is(unknown);  // `none` fits both kinds
    const auto size = plain.size + 1;
    return {sealed, name, nullptr,    std::make_shared<const Type>(std::move(plain)),
            size,   true, has_common, is_for_owner};
}

const Field* find_field(const Type& type, std::string_view name) {
    const auto at = std::ranges::lower_bound(*type.fields, name, {}, &Field::name);
    return at == type.fields->end() || at->name != name ? nullptr : &*at;
}

std::vector<std::string> list_field_names(const Type& type) {
    std::vector<std::string> names;
    for (const Field& field : *type.fields) names.push_back(field.name);
    return names;
}

bool contains_value(const Type& type) {
    if (type.is(list)) return contains_value(*type.item);
    if (!type.is(record)) return type.is(value);
    return std::ranges::any_of(*type.fields,
                               [](const Field& field) { return contains_value(field.type); });
}

bool is_own_ref(const Type& type) {
    return type.limits && type.limits->ref_owner == RefOwner::same;
}

bool is_ref(const Type& type) { return type.limits && !type.limits->target.empty(); }

bool is_party(const Type& type) { return type.party != Party::none; }

bool has_part(const Type& type, bool (*is_wanted)(const Type&)) {
    if (is_wanted(type)) return true;
    if (type.is(list)) return has_part(*type.item, is_wanted);
    return type.is(record) && std::ranges::any_of(*type.fields, [&](const Field& field) {
               return has_part(field.type, is_wanted);
           });
}

bool is_assignable(const Type& from, const Type& to) {
    if (from.is(unknown) || to.is(unknown)) return true;
    if (to.is(value)) return !from.is(none) && !from.has_private;
    if (from.kind != to.kind || from.decimals != to.decimals) return false;
    if (!to.readers.empty() && from.readers.empty() && from.has_own) return false;
    if (to.is(sealed) && ((from.has_own && to.has_common) || (from.has_common && to.has_own)))
        return false;
    if (to.is(list) || to.is(sealed))
        return from.item == to.item || is_assignable(*from.item, *to.item);
    if (!to.is(record) || from.fields == to.fields) return true;
    // Both lists of members are sorted by name.
    auto have = from.fields->begin();
    return std::ranges::all_of(*to.fields, [&](const Field& expected) {
        while (have != from.fields->end() && have->name < expected.name) ++have;
        if (have == from.fields->end() || have->name != expected.name) return expected.optional;
        return is_assignable(have->type, expected.type) && (expected.optional || !have->optional);
    });
}

TypeTable::TypeTable(const File& file, std::vector<Diagnostic>& diagnostics)
    : file_{file}, diagnostics_{diagnostics} {
    for (const auto& type : file.types) {
        if (entries_.contains(type.name))
            report(type.position, "type " + quoted(type.name) + " is declared twice");
        if (!file.name.empty() && names_format(type.name))
            report(type.position, quoted(type.name) + " is the name of a built-in type",
                   "choose another name");
        entries_[type.name].declaration = &type;
    }
    for (const auto& type : file.types) resolve_declaration(entries_.at(type.name));
}

void TypeTable::report(Position position, std::string message, std::string hint) {
    diagnostics_.push_back({position, std::move(message), std::move(hint)});
}

std::vector<std::string> TypeTable::names() const {
    std::vector<std::string> names{"bool", "int", "string", "value"};
    if (!file_.name.empty())
        names.insert(names.end(),
                     {"date", "decimal", "file", "organisation", "ref", "text", "time", "wallet"});
    for (const auto& [name, entry] : entries_) names.push_back(name);
    return names;
}

Type TypeTable::resolve(const TypeExpr& type_expr) {
    Type type = resolve_name(type_expr);
    if (type.size > kTypeSizeMax) {
        report(type_expr.position, "this type is too large", size_hint());
        return basic_type(unknown);
    }
    if (names_file(type_expr)) return type;
    check_limits(type_expr, type);
    if (type_expr.min || !type_expr.choices.empty() || !type_expr.target.empty())
        type.limits = std::make_shared<const TypeLimits>(
            TypeLimits{type_expr.min, type_expr.max, type_expr.choices, type_expr.target,
                       type_expr.ref_owner});
    return type;
}

Type TypeTable::resolve_name(const TypeExpr& type_expr) {
    if (type_expr.name == "[]") return make_list_type(resolve(type_expr.item.at(0)));
    if (type_expr.name == "private" && !type_expr.item.empty()) {
        auto type = resolve_private(type_expr.item[0], type_expr.is_for_owner);
        type.readers = type_expr.readers;
        std::string listed;
        for (const auto& reader : type.readers) listed += ", " + reader;
        if (const auto end = type.name.find("owner)"); end != std::string::npos)
            type.name.insert(type.name.find(')', end), listed);
        if (!type.readers.empty() && file_.generation < 3)
            diagnostics_.push_back(
                describe_missing_protocol(type_expr.position, "private(owner, …)"));
        return type;
    }
    if (type_expr.name == "{}")
        return make_record_type(resolve_members(type_expr.members), "a record");
    for (const auto kind : {integer, boolean, text, value})
        if (type_expr.name == name_of(kind)) return basic_type(kind);
    if (type_expr.name == kInstantType) return basic_type(text);
    const auto entry = entries_.find(type_expr.name);
    if (entry != entries_.end()) return resolve_declaration(entry->second);
    if (const auto alias = aliases_.find(type_expr.name); alias != aliases_.end())
        return alias->second;
    if (names_format(type_expr.name) || names_later_format(type_expr.name) || names_file(type_expr))
        return resolve_format(type_expr);
    auto hint = diagnostics_.size() < kDiagnosticsMax ? suggest_name(type_expr.name, names()) : "";
    if (hint.empty() && !file_.name.empty())
        hint = type_expr.name == "number"
                   ? "write int or decimal(2); only a key can be a running number: `key no: number`"
                   : "the built-in types are string, text, int, decimal(2), date, time, bool, "
                     "ref C, organisation, wallet, file and value";
    report(type_expr.position, "unknown type " + quoted(type_expr.name), std::move(hint));
    return basic_type(unknown);
}

bool TypeTable::names_file(const TypeExpr& type_expr) const {
    return type_expr.name == "file" && !entries_.contains(type_expr.name);
}

Type TypeTable::resolve_format(const TypeExpr& type_expr) {
    const auto& name = type_expr.name;
    if (file_.name.empty()) {
        report(type_expr.position, "only a contract knows the type " + quoted(name), kContractHint);
        return basic_type(unknown);
    }
    if (names_later_format(name)) return resolve_later_format(type_expr);
    if (name == "decimal") return make_decimal_type(type_expr.decimals);
    if (name == "date") return basic_type(date);
    if (name == "file") return make_file_type(limits_of_file(type_expr));
    if (!type_expr.choices.empty())
        report(type_expr.position, "only string can have a list of allowed values");
    std::vector<std::string> targets;
    for (const auto& collection : file_.collections)
        if (!collection.is_foreign) targets.push_back(collection.name);
    if (name == "ref" && std::ranges::find(targets, type_expr.target) == targets.end()) {
        const auto hint =
            diagnostics_.size() < kDiagnosticsMax ? suggest_name(type_expr.target, targets) : "";
        report(type_expr.position, "this contract has no collection " + quoted(type_expr.target),
               hint.empty() ? "a `ref` stays within one contract" : hint);
    } else if (type_expr.ref_owner == RefOwner::same &&
               !std::ranges::find(file_.collections, type_expr.target, &Collection::name)
                    ->is_owned) {
        report(type_expr.position, "the records of " + quoted(type_expr.target) + " have no owner",
               "write " + quoted("ref " + type_expr.target));
    }
    return basic_type(text);
}

Type TypeTable::resolve_later_format(const TypeExpr& type_expr) {
    const auto& name = type_expr.name;
    if (name == "email" && file_.generation < 5)
        report(type_expr.position, "`email` needs protocol version 4", "write string(3..254)");
    else if (file_.generation < 3)
        diagnostics_.push_back(describe_missing_protocol(type_expr.position, name));
    if (name == "time") return basic_type(instant);
    if (type_expr.min || !type_expr.choices.empty())
        report(type_expr.position, name + " cannot have limits");
    auto type = basic_type(text);
    if (name != "email") type.party = name == "wallet" ? Party::wallet : Party::organisation;
    return type;
}

Type TypeTable::resolve_private(const TypeExpr& plain, bool is_for_owner) {
    Type type = resolve(plain);
    if (is_file(type) && !type.has_private)
        return make_file_type(limits_of_file(plain, true), is_for_owner);
    if (has_part(type, is_file))
        report(plain.position, "a private value cannot contain a file",
               "make each file private, as in `[private file]`");
    if (type.has_private)
        report(plain.position, "a private value cannot contain another private value",
               "make either the whole value private, or its members");
    if (contains_value(type))
        report(plain.position, "a private value cannot contain a `value`",
               "declare a type: nodes check a private value before they store it");
    if (has_part(type, is_ref))
        report(plain.position, "a `ref` cannot be private",
               "a contract cannot read a private value, so it could not find the record");
    return make_private_type(std::move(type), is_for_owner);
}

Type TypeTable::resolve_declaration(Entry& entry) {
    const auto& declaration = *entry.declaration;
    if (entry.state == Entry::State::resolved) return entry.type;
    if (entry.state == Entry::State::resolving) {
        report(declaration.position, "type " + quoted(declaration.name) + " contains itself",
               "store the key of the other record instead of the record");
        return basic_type(unknown);
    }
    // A source can declare thousands of types that each contain the next one.  They could overflow
    // the stack.
    if (resolving_ == kNestingMax) {
        report(declaration.position, "type " + quoted(declaration.name) + " is nested too deeply",
               "the limit is " + std::to_string(kNestingMax) + " levels");
        return basic_type(unknown);
    }
    entry.state = Entry::State::resolving;
    ++resolving_;
    std::vector<Field> fields;
    bool valid = true;
    if (!declaration.base.empty()) {
        TypeExpr base_expr;
        base_expr.position = declaration.position;
        base_expr.name = declaration.base;
        const Type base = resolve(base_expr);
        valid = base.is(record);
        if (valid)
            fields = *base.fields;
        else if (!base.is(unknown))
            report(declaration.position, base.name + " has no members and cannot be extended");
    }
    for (auto& field : resolve_members(declaration.members)) {
        if (std::ranges::find(fields, field.name, &Field::name) != fields.end())
            report(declaration.position, "member " + quoted(field.name) + " is declared twice",
                   "type " + quoted(declaration.base) + " has a member with this name");
        fields.push_back(std::move(field));
    }
    entry.type =
        valid ? make_record_type(std::move(fields), declaration.name) : basic_type(unknown);
    if (entry.type.size > kTypeSizeMax) {
        report(declaration.position, "type " + quoted(declaration.name) + " is too large",
               size_hint());
        entry.type = basic_type(unknown);
    }
    entry.state = Entry::State::resolved;
    --resolving_;
    return entry.type;
}

std::vector<Field> TypeTable::resolve_members(const std::vector<TypeExpr::Member>& members) {
    std::vector<Field> fields;
    for (const auto& member : members) {
        if (std::ranges::find(fields, member.name, &Field::name) != fields.end())
            report(member.position, "member " + quoted(member.name) + " is declared twice");
        fields.push_back({member.name, resolve(member.type_expr), member.optional});
    }
    return fields;
}

void TypeTable::check_limits(const TypeExpr& type_expr, const Type& type) {
    if (type.is(unknown)) return;
    const Position position = type_expr.position;
    if (type_expr.name == "file" && type_expr.min)
        return report(position, "this source declares `file`, which hides the built-in type",
                      "give that type or collection another name");
    if (!type_expr.choices.empty() && !type.is(text))
        report(position, "only string can have a list of allowed values",
               "write string(\"open\", \"closed\")");
    if (!type_expr.min || type.is(decimal)) return;  // the parser has checked its range
    if (!type.is(integer) && !type.is(text) && !type.is(list))
        report(position, type.name + " cannot have limits",
               "types with limits are int(0..100), decimal(1, 1.0..5.0), string(1..20) and "
               "[T](0..10)");
    if (!type.is(integer) && *type_expr.min < 0) report(position, "a length cannot be negative");
    if (*type_expr.min < -base::kJsonIntegerMax || *type_expr.max > base::kJsonIntegerMax)
        report(position, "this limit is too large",
               "numbers in arguments and records have at most 53 bits");
}

std::vector<TypeExpr::Member> TypeTable::all_members(const TypeDeclaration& type) const {
    std::vector<TypeExpr::Member> members;
    if (!type.base.empty()) members = all_members(*entries_.at(type.base).declaration);
    members.insert(members.end(), type.members.begin(), type.members.end());
    return members;
}

std::vector<TypeExpr::Member> TypeTable::members_of(const TypeExpr& type_expr) const {
    const auto entry = entries_.find(type_expr.name);
    return entry == entries_.end() ? type_expr.members : all_members(*entry->second.declaration);
}

std::optional<Json> TypeTable::schema(const TypeExpr& type_expr) const {
    std::size_t bytes = kSchemaBytesMax;
    auto json = schema(type_expr, bytes);
    if (bytes == 0) return std::nullopt;
    return json;
}

Json TypeTable::object_schema(const std::vector<TypeExpr::Member>& members,
                              std::size_t& bytes) const {
    auto properties = Json::object();
    Json::Array required;
    for (const auto& member : members) {
        if (!take(bytes, member.name.size())) return {};
        properties.set(member.name, schema(member.type_expr, bytes));
        if (!member.optional) required.emplace_back(member.name);
    }
    std::ranges::sort(required, {}, [](const Json& name) { return *name.string(); });
    return Json::object({{"additionalProperties", false},
                         {"properties", std::move(properties)},
                         {"required", std::move(required)},
                         {"type", "object"}});
}

Json TypeTable::schema(const TypeExpr& type_expr, std::size_t& bytes) const {
    const auto& [position, name, min, max, choices, item, members, is_for_owner, decimals, target,
                 ref_owner, readers] = type_expr;
    std::size_t length = std::string_view{R"({"type":"boolean"})"}.size();  // the shortest schema
    for (const auto& choice : choices) length += choice.size() + 3;
    if (!take(bytes, length)) return {};
    if (name == "value") return Json::object();  // only in the description of a collection
    if (name == "bool") return Json::object({{"type", "boolean"}});
    if (name == kInstantType) return Json::object({{"format", "instant"}, {"type", "string"}});
    if (name == "int")
        return Json::object({{"maximum", max.value_or(base::kJsonIntegerMax)},
                             {"minimum", min.value_or(-base::kJsonIntegerMax)},
                             {"type", "integer"}});
    if (name == "string" && !choices.empty())
        return Json::object(
            {{"enum", Json::Array(choices.begin(), choices.end())}, {"type", "string"}});
    if (name == "string")
        return Json::object({{"maxLength", max.value_or(kTextMax)},
                             {"minLength", min.value_or(0)},
                             {"type", "string"}});
    if (name == "[]")
        return Json::object({{"items", schema(item.at(0), bytes)},
                             {"maxItems", max.value_or(kItemsMax)},
                             {"minItems", min.value_or(0)},
                             {"type", "array"}});
    if (const auto& plain = name == "private" ? item.at(0) : type_expr; names_file(plain)) {
        auto file = contract::make_file_schema(limits_of_file(plain, name == "private"));
        take(bytes, base::write_json(file).size());
        return file;
    }
    if (name == "private") return contract::private_schema(schema(item.at(0), bytes));
    if (name == "{}") return object_schema(members, bytes);
    const auto entry = entries_.find(name);
    if (entry == entries_.end()) {
        JOT_ASSERT(names_format(name) || names_later_format(name));
        return format_schema(type_expr);
    }
    return object_schema(all_members(*entry->second.declaration), bytes);
}

}  // namespace lang
