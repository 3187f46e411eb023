// SPDX-License-Identifier: Apache-2.0
#include "workbench/test_values.hpp"

#include <algorithm>

#include "contract/formats.hpp"
#include "lang/registers/declarations.hpp"
#include "lang/registers/file_types.hpp"
#include "lang/types.hpp"
#include "workbench/test_files.hpp"

namespace workbench {

using base::Json;
using lang::Type;

namespace {

// NOLINTNEXTLINE(bugprone-return-const-ref-from-parameter): no caller passes a temporary
const Type& plain_type(const Type& type) { return type.is(Type::Kind::sealed) ? *type.item : type; }

/// Returns the type of a member or, for a list, of its items.
Type part_type(const Type& whole, std::string_view name) {
    const Type& type = plain_type(whole);
    if (type.is(Type::Kind::list)) return *type.item;
    const auto* field = type.is(Type::Kind::record) ? lang::find_field(type, name) : nullptr;
    return field == nullptr ? Type{} : field->type;
}

bool equals_spelling(const Value& value, const std::string& text) {
    if (value.kind == Value::Kind::date) return contract::parse_date(text) == value.word;
    if (value.kind == Value::Kind::time) return contract::parse_instant(text) == value.word;
    const auto number = value.decimals > 0 ? Value::of_decimal(text) : std::nullopt;
    return number && std::is_eq(compare(value, *number));
}

}  // namespace

Value Value::of_number(std::int64_t units, int decimals) {
    return {.kind = Kind::decimal, .word = units, .decimals = decimals};
}

Value Value::of_date(std::int64_t days) { return {.kind = Kind::date, .word = days}; }

Value Value::of_time(std::int64_t seconds) { return {.kind = Kind::time, .word = seconds}; }

Value Value::of_parts(Kind kind, Parts parts) {
    Value value{.kind = kind};
    if (kind == Kind::object) std::ranges::sort(parts, {}, &Parts::value_type::first);
    for (const auto& [name, part] : parts) {
        value.size += name.size() + part.size;
        value.depth = std::max(value.depth, part.depth + 1);
    }
    value.parts = std::make_shared<const Parts>(std::move(parts));
    return value;
}

std::optional<Value> Value::of_decimal(std::string_view text) {
    const auto point = text.find('.');
    if (point == std::string_view::npos) return std::nullopt;
    const auto decimals = static_cast<int>(text.size() - point - 1);
    const auto units = contract::parse_decimal(text, decimals);
    return units ? std::optional{of_number(*units, decimals)} : std::nullopt;
}

Value Value::of_json(const Json& json, const Type& type) {
    if (const auto* number = json.integer()) return of_number(*number);
    if (const auto* text = json.string()) {
        const auto wanted = registers::kind_of(plain_type(type));
        if (wanted == Kind::date)
            if (const auto days = contract::parse_date(*text)) return of_date(*days);
        if (wanted == Kind::time)
            if (const auto seconds = contract::parse_instant(*text)) return of_time(*seconds);
        if (wanted == Kind::decimal)
            if (auto number = of_decimal(*text)) return std::move(*number);
        return {.plain = json, .size = text->size() + 1};
    }
    Parts parts;
    if (const auto* items = json.array()) {
        for (const Json& item : *items) parts.emplace_back("", of_json(item, part_type(type, {})));
        return of_parts(Kind::list, std::move(parts));
    }
    if (json.members() == nullptr) return {.plain = json};
    for (const auto& [name, member] : *json.members())
        parts.emplace_back(name, of_json(member, part_type(type, name)));
    return of_parts(Kind::object, std::move(parts));
}

const Value* Value::find(std::string_view name) const {
    if (kind != Kind::object) return nullptr;
    const auto found = std::ranges::find(*parts, name, &Parts::value_type::first);
    return found == parts->end() ? nullptr : &found->second;
}

std::optional<Value> Value::with_decimals(int wanted) const {
    const auto units = contract::scale_rounded(word, contract::power_of_ten(wanted),
                                               contract::power_of_ten(decimals));
    if (!units || std::is_neq(compare(*this, of_number(*units, wanted)))) return std::nullopt;
    if (wanted > 0 && !contract::write_decimal(*units, wanted)) return std::nullopt;
    return of_number(*units, wanted);
}

Json Value::to_json(const Type& type) const {
    if (kind == Kind::date) return contract::write_date(word).value();
    if (kind == Kind::time) return contract::write_instant(word).value();
    if (kind == Kind::decimal) {
        const Type& wanted = plain_type(type);
        const auto number =
            with_decimals(wanted.is(Type::Kind::decimal) ? wanted.decimals : decimals)
                .value_or(*this);
        if (number.decimals == 0) return number.word;
        return contract::write_decimal(number.word, number.decimals).value();
    }
    if (kind == Kind::list) {
        Json::Array items;
        for (const auto& [name, item] : *parts) items.push_back(item.to_json(part_type(type, {})));
        return items;
    }
    if (kind == Kind::object) {
        auto object = Json::object();
        for (const auto& [name, member] : *parts)
            object.set(name, member.to_json(part_type(type, name)));
        return lang::is_file(type) && type.has_private ? make_file_private(object) : object;
    }
    return plain;
}

std::string Value::to_source() const {
    if (kind == Kind::any || kind == Kind::time || is_integer()) return base::write_json(to_json());
    if (!parts) return *to_json().string();
    if (find(contract::kFileRootMember) != nullptr)
        if (auto file = write_test_file(to_json())) return std::move(*file);
    std::string text;
    for (const auto& [name, part] : *parts)
        text += (text.empty() ? "" : ", ") + (kind == Kind::object ? name + ": " : "") +
                part.to_source();
    if (kind == Kind::list) return '[' + text + ']';
    return text.empty() ? "{}" : "{ " + text + " }";
}

std::partial_ordering compare(const Value& left, const Value& right) {
    if (left.kind != right.kind || left.kind == Value::Kind::any || left.parts)
        return std::partial_ordering::unordered;
    // The whole part, and the fraction with as many decimals as any number can have.
    const auto split = [](const Value& value) {
        const auto one = contract::power_of_ten(value.decimals);
        return std::pair{value.word / one,
                         value.word % one *
                             contract::power_of_ten(contract::kDecimalDigitsMax - value.decimals)};
    };
    return split(left) <=> split(right);
}

bool is_equal(const Value& left, const Value& right) {
    if (left.kind != right.kind) {
        if (const auto* text = left.plain.string()) return equals_spelling(right, *text);
        return right.plain.string() != nullptr && equals_spelling(left, *right.plain.string());
    }
    if (left.kind == Value::Kind::any) return left.plain == right.plain;
    if (!left.parts) return std::is_eq(compare(left, right));
    // `file(…)` also equals the private form of this file.
    if (left.find(contract::kFileRootMember) != nullptr)
        return make_file_private(left.to_json()) == make_file_private(right.to_json());
    return std::ranges::equal(*left.parts, *right.parts, [](const auto& a, const auto& b) {
        return a.first == b.first && is_equal(a.second, b.second);
    });
}

Type make_stored_type(const lang::Collection& collection, const lang::File& file) {
    return collection.declared ? lang::type_of_any_version(collection, file) : collection.type;
}

}  // namespace workbench
