// SPDX-License-Identifier: Apache-2.0
#include "registers/types/kind.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "base/loose_json.hpp"
#include "contract/file_schema.hpp"
#include "contract/formats.hpp"
#include "lang/syntax.hpp"
#include "registers/types/value_type.hpp"

namespace registers {

namespace {

enum class Offer : std::uint8_t { none, for_new_columns, also_for_texts };

struct KindRow {
    Kind kind;
    std::string_view name;
    const ValueType* values;
    Offer offer = Offer::for_new_columns;
    const TextPattern* pattern = nullptr;
};

/// A schema has the kind of the first row whose values it describes.  So a type with a format comes
/// before the one that takes all other schemas of its JSON type.
constexpr auto kKindRows = std::to_array<KindRow>({
    {Kind::boolean, "bool", &kBooleanType, Offer::also_for_texts},
    {Kind::integer, "int", &kIntegerType, Offer::also_for_texts},
    {Kind::date, "date", &kDateType, Offer::also_for_texts},
    {Kind::decimal, "decimal", &kDecimalType, Offer::also_for_texts},
    {Kind::time, "time", &kInstantType},
    {Kind::organisation, "organisation", &kOrganisationType},
    {Kind::wallet, "wallet", &kWalletType},
    {Kind::string, "string", &kTextType},
    {Kind::text, "text", &kTextType},
    {Kind::email, "email", &kTextType, Offer::also_for_texts, &kEmailPattern},
    {Kind::choice, "choice", &kTextType, Offer::also_for_texts},
    {Kind::ref, "ref", &kTextType, Offer::also_for_texts},
    {Kind::list, "list", &kListType, Offer::none},
    {Kind::object, "object", &kObjectType, Offer::none},
    {Kind::file, "file", &kObjectType},
    {Kind::any, "any", &kAnyType, Offer::none},
    {Kind::number, "number", &kAnyType},
    {Kind::computed, "computed", &kAnyType},
});
static_assert(kKindRows.size() == kKindCount);

const KindRow& find_kind_row(Kind kind) {
    const auto* row = std::ranges::find(kKindRows, kind, &KindRow::kind);
    return kKindRows.at(static_cast<std::size_t>(row - kKindRows.begin()));
}

}  // namespace

std::optional<Kind> parse_kind(std::string_view name) {
    const auto* row = std::ranges::find(kKindRows, name, &KindRow::name);
    if (row == kKindRows.end() || row->offer == Offer::none) return std::nullopt;
    return row->kind;
}

std::string_view name_kind(Kind kind) { return find_kind_row(kind).name; }

std::vector<Kind> list_kinds() {
    std::vector<Kind> kinds;
    for (const auto& row : kKindRows)
        if (row.offer != Offer::none) kinds.push_back(row.kind);
    return kinds;
}

bool is_read_from_texts(Kind kind) { return find_kind_row(kind).offer == Offer::also_for_texts; }

const TextPattern* find_pattern(std::string_view name) {
    const auto kind = parse_kind(name);
    return kind ? find_kind_row(*kind).pattern : nullptr;
}

const ValueType& value_type_of(Kind kind) { return *find_kind_row(kind).values; }

Kind read_kind(const base::Json& schema) {
    const auto format = contract::Format::of_schema(schema);
    const auto json_type = base::loose::text_or_empty(schema, "type");
    for (const auto& [kind, name, values, offer, pattern] : kKindRows)
        if (values->json_type == json_type &&
            (!values->format || (format && format->kind == values->format)))
            return kind;
    return Kind::any;
}

Kind read_declared_kind(const base::Json& schema) {
    if (contract::read_file_limits(schema)) return Kind::file;
    const auto type = read_column_type(schema);
    if (!type.is(kTextType)) return read_kind(schema);
    if (!type.choices.empty()) return Kind::choice;
    if (type.pattern != nullptr) return parse_kind(type.pattern->name).value();
    const auto format = contract::Format::of_schema(schema);
    if (format && format->kind == contract::Format::Kind::ref) return Kind::ref;
    return format && format->kind == contract::Format::Kind::text ? Kind::text : Kind::string;
}

Kind kind_of(const lang::Type& type) {
    using Compiled = lang::Type::Kind;
    switch (type.kind) {
        case Compiled::integer: return Kind::integer;
        case Compiled::boolean: return Kind::boolean;
        case Compiled::date: return Kind::date;
        case Compiled::instant: return Kind::time;
        case Compiled::decimal: return Kind::decimal;
        case Compiled::text:
            if (type.party == lang::Party::none) return Kind::string;
            return type.party == lang::Party::wallet ? Kind::wallet : Kind::organisation;
        case Compiled::record: return Kind::object;
        case Compiled::list:
        case Compiled::sealed: return Kind::list;
        case Compiled::none:
        case Compiled::value:
        case Compiled::unknown: return Kind::any;
    }
    std::unreachable();
}

}  // namespace registers
