// SPDX-License-Identifier: Apache-2.0
#include "registers/types/kind.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "base/loose_json.hpp"
#include "contract/formats.hpp"
#include "lang/syntax.hpp"
#include "registers/types/value_type.hpp"

namespace registers {

namespace {

struct KindRow {
    Kind kind;
    std::string_view name;
    const ValueType* values;
};

/// A schema has the kind of the first row whose values it describes.  So a type with a format comes
/// before the one that takes all other schemas of its JSON type.
constexpr auto kKindRows = std::to_array<KindRow>({
    {Kind::boolean, "bool", &kBooleanType},
    {Kind::integer, "int", &kIntegerType},
    {Kind::date, "date", &kDateType},
    {Kind::decimal, "decimal", &kDecimalType},
    {Kind::time, "time", &kInstantType},
    {Kind::organisation, "organisation", &kOrganisationType},
    {Kind::wallet, "wallet", &kWalletType},
    {Kind::string, "string", &kTextType},
    {Kind::text, "text", &kTextType},
    {Kind::email, "email", &kTextType},
    {Kind::choice, "choice", &kTextType},
    {Kind::ref, "ref", &kTextType},
    {Kind::list, "", &kListType},
    {Kind::object, "", &kObjectType},
    {Kind::file, "file", &kObjectType},
    {Kind::any, "", &kAnyType},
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
    if (name.empty() || row == kKindRows.end()) return std::nullopt;
    return row->kind;
}

std::string_view name_kind(Kind kind) { return find_kind_row(kind).name; }

const ValueType& value_type_of(Kind kind) { return *find_kind_row(kind).values; }

Kind read_kind(const base::Json& schema) {
    const auto format = contract::Format::of_schema(schema);
    const auto json_type = base::loose::text_or_empty(schema, "type");
    for (const auto& [kind, name, values] : kKindRows)
        if (values->json_type == json_type &&
            (!values->format || (format && format->kind == values->format)))
            return kind;
    return Kind::any;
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
