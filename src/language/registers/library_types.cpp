// SPDX-License-Identifier: Apache-2.0
// Texts of a contract reach the result only as string literals of JSON, which both languages read
// alike, or as the letters and digits in the name of a type.
#include "registers/library_types.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <set>
#include <vector>

#include "contract/disclosure.hpp"
#include "registers/schema.hpp"
#include "registers/table.hpp"

namespace registers {

using base::Json;

namespace {

/// The formats have `{}` where a name or a type is inserted.
struct TypeSyntax {
    const char* start;
    const char* alias;
    const char* object;
    const char* member;
    const char* optional_member;
    const char* list;
    const char* choices;
    const char* between_choices;
    const char* text;
    const char* integer;
    const char* decimal_argument;
    const char* boolean;
    const char* null;
    const char* any;
    const char* never;
};

constexpr TypeSyntax kTypeScriptSyntax{
    .start =
        "// Made by `jotchain contract types --typescript`.\n\n"
        "/** YYYY-MM-DD */\nexport type DateText = string;\n"
        "/** It has all its decimals, such as \"1.500\". */\nexport type DecimalText = string;\n"
        "/** YYYY-MM-DDTHH:MM:SSZ, in UTC */\nexport type TimeText = string;\n"
        "export type OrganisationId = string;\nexport type WalletId = string;\n"
        "/** A private value that is not revealed, or was erased. */\n"
        "export type Sealed = [{\"...\": string}] | [];\n",
    .alias = "\nexport type {} = {};\n",
    .object = "\nexport type {0} = {{\n{1}}};\n",
    .member = "  {}: {};\n",
    .optional_member = "  {}?: {};\n",
    .list = "Array<{}>",
    .choices = "{}",
    .between_choices = " | ",
    .text = "string",
    .integer = "number",
    .decimal_argument = "DecimalText",
    .boolean = "boolean",
    .null = "null",
    .any = "unknown",
    .never = "never"};

constexpr TypeSyntax kPythonSyntax{
    .start =
        "\"\"\"Made by `jotchain contract types --python`.\"\"\"\nimport decimal\nimport typing\n\n"
        "DateText: typing.TypeAlias = str  # YYYY-MM-DD\n"
        "DecimalText: typing.TypeAlias = str  # It has all its decimals, such as \"1.500\".\n"
        "TimeText: typing.TypeAlias = str  # YYYY-MM-DDTHH:MM:SSZ, in UTC\n"
        "OrganisationId: typing.TypeAlias = str\nWalletId: typing.TypeAlias = str\n"
        "Sealed: typing.TypeAlias = list[dict[typing.Literal[\"...\"], str]]  "
        "# not revealed, or erased\n",
    .alias = "\n{}: typing.TypeAlias = {}\n",
    .object = "\n{0} = typing.TypedDict(\"{0}\", {{\n{1}}})\n",
    .member = "    {}: {},\n",
    .optional_member = "    {}: typing.NotRequired[{}],\n",
    .list = "list[{}]",
    .choices = "typing.Literal[{}]",
    .between_choices = ", ",
    .text = "str",
    .integer = "int",
    .decimal_argument = "DecimalText | decimal.Decimal | int",
    .boolean = "bool",
    .null = "None",
    .any = "object",
    .never = "typing.NoReturn"};

std::string to_camel_case(std::string_view name) {
    std::string result;
    for (bool begins_word = true; const char letter : name) {
        const auto c = static_cast<unsigned char>(letter);
        const bool is_kept = c < 0x80 && std::isalnum(c) != 0;
        if (is_kept) result += static_cast<char>(begins_word ? std::toupper(c) : c);
        begins_word = !is_kept;
    }
    return result;
}

class LibraryTypeWriter {
  public:
    explicit LibraryTypeWriter(const TypeSyntax& syntax) : syntax_{syntax}, text_{syntax.start} {}

    void add_table(const Table& table) {
        if (table.is_hidden) return;
        is_in_action_ = false;
        const auto type = write_type(table.schema, to_camel_case(table.name) + "Record");
        records_ += write_member(table.name, type, true);
    }

    void add_action(const std::string& name, const Json& schema) {
        is_in_action_ = true;
        const auto type = to_camel_case(name) + "Action";
        const auto first = write_member("action", write_choices({name}), true);
        actions_.push_back(declare_object(type, first + write_members(schema, type)));
    }

    std::string finish() && {
        const auto any =
            actions_.empty() ? syntax_.never : fmt::format("{}", fmt::join(actions_, " | "));
        return text_ + fmt::format(fmt::runtime(syntax_.object), "Records", records_) +
               fmt::format(fmt::runtime(syntax_.alias), "Action", any);
    }

  private:
    [[nodiscard]] std::string write_member(const std::string& name, const std::string& type,
                                           bool is_required) const {
        return fmt::format(fmt::runtime(is_required ? syntax_.member : syntax_.optional_member),
                           base::quote_json(name), type);
    }

    [[nodiscard]] std::string write_choices(std::vector<std::string> choices) const {
        for (auto& choice : choices) choice = base::quote_json(choice);
        const auto list = fmt::format("{}", fmt::join(choices, syntax_.between_choices));
        return fmt::format(fmt::runtime(syntax_.choices), list);
    }

    std::string write_members(const Json& schema, const std::string& owner) {
        std::string members;
        for (const auto& [name, member] : list_member_schemas(schema))
            members +=
                write_member(name, write_type(member, owner + to_camel_case(name)),
                             requires_member(schema, name) && name != contract::kReadersArgument);
        return members;
    }

    std::string declare_object(std::string name, const std::string& members) {
        if (std::isalpha(static_cast<unsigned char>(name.front())) == 0) name.insert(0, "Type");
        while (!names_.insert(name).second) name += '_';
        text_ += fmt::format(fmt::runtime(syntax_.object), name, members);
        return name;
    }

    /// An object is declared with this name.
    std::string write_type(const Json& schema, const std::string& name) {
        if (const auto plain = contract::plain_schema(schema))
            return write_type(*plain, name) + " | Sealed | " + syntax_.null;
        const Json* items = schema.find("items");
        const auto type = read_column_type(schema);
        if (is_in_action_ && type.is(kDecimalType)) return syntax_.decimal_argument;
        if (type.kind->library_alias != nullptr) return type.kind->library_alias;
        if (type.is(kTextType))
            return type.choices.empty() ? syntax_.text : write_choices(type.choices);
        if (type.is(kListType))
            return fmt::format(fmt::runtime(syntax_.list),
                               write_type(items != nullptr ? *items : Json{}, name));
        if (type.is(kObjectType)) return declare_object(name, write_members(schema, name));
        if (type.is(kIntegerType)) return syntax_.integer;
        return type.is(kBooleanType) ? syntax_.boolean : syntax_.any;
    }

    const TypeSyntax& syntax_;
    std::string text_;
    std::string records_;
    bool is_in_action_ = false;
    std::vector<std::string> actions_;
    std::set<std::string> names_{"Action", "Records"};
};

}  // namespace

std::string write_library_types(TypeLanguage language, const Register& contract,
                                const std::map<std::string, Json>& actions) {
    LibraryTypeWriter writer{language == TypeLanguage::python ? kPythonSyntax : kTypeScriptSyntax};
    for (const auto& table : contract.tables) writer.add_table(table);
    for (const auto& [name, schema] : actions) writer.add_action(name, schema);
    return std::move(writer).finish();
}

}  // namespace registers
