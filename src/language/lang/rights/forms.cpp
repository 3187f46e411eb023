// SPDX-License-Identifier: Apache-2.0
#include "lang/rights/forms.hpp"

#include <algorithm>
#include <expected>
#include <utility>

#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "contract/formats.hpp"
#include "lang/cursor.hpp"
#include "lang/ownership.hpp"
#include "lang/registers/parse_register.hpp"

namespace lang {

namespace loose = base::loose;
using base::Json;

namespace {

std::optional<std::string_view> find_type_obstacle(const Json& schema) {
    using FormatKind = contract::Format::Kind;
    const auto type = loose::text_or_empty(schema, "type");
    if (type != "string" && type != "integer" && type != "boolean")
        return "it is a file, or not a single value";
    const auto kind = contract::Format::of_schema(schema).value_or(contract::Format{}).kind;
    if (kind == FormatKind::ref) return "it refers to another record";
    if (kind == FormatKind::wallet || kind == FormatKind::organisation)
        return "it names a wallet or an organisation";
    return std::nullopt;
}

std::expected<Json, Diagnostic> describe_form(const Form& form, const File& file,
                                              const Json& collections) {
    const auto refuse = [](Position position, std::string message, std::string hint = {}) {
        return std::unexpected{Diagnostic{position, std::move(message), std::move(hint)}};
    };
    const Json& entry = loose::member_or_null(collections, form.collection.text);
    if (entry.find("singular") == nullptr)
        return refuse(form.collection.position,
                      "a form can fill only a collection that this contract declares",
                      "write `collection NAME { … }`");
    if (&*std::ranges::find(file.forms, form.name, &Form::name) != &form ||
        std::ranges::count(file.views, form.name, &View::name) > 0)
        return refuse(form.position, "each form and each view needs a name of its own");
    if (const auto mistake = find_form_mistake(form.name, form.columns.size(), form.introduction))
        return refuse(form.position, std::string{*mistake});
    const auto members = loose::list_texts(entry, "members");
    Json::Array columns;
    for (const Token& column : form.columns) {
        if (const auto obstacle = find_asking_obstacle(entry, column.text))
            return refuse(column.position,
                          "a form cannot ask for " + quoted(column.text) + ", because " +
                              std::string{*obstacle},
                          std::ranges::count(members, column.text) > 0
                              ? "leave it out"
                              : suggest_name(column.text, members));
        if (std::ranges::count(columns, Json{column.text}) > 0)
            return refuse(column.position, "the form asks for " + quoted(column.text) + " twice");
        columns.emplace_back(column.text);
    }
    return Json::object({{"collection", form.collection.text},
                         {"columns", std::move(columns)},
                         {"introduction", form.introduction},
                         {"name", form.name}});
}

}  // namespace

std::optional<std::string_view> find_asking_obstacle(const Json& entry, const std::string& column) {
    const auto is_in = [&](const char* part) {
        return loose::member_or_null(entry, part).find(column) != nullptr ||
               std::ranges::count(loose::list_texts(entry, part), column) > 0;
    };
    const Json& schema = loose::part_or_null(entry, {"schema", "properties", column});
    if (entry.find("singular") == nullptr || schema.is_null()) return "it is not a stored column";
    if (column == kRevisionMember || (column == kOwnerMember && entry.find("owned") != nullptr) ||
        is_in("computed") || is_in("initial") || (is_in("key") && entry.find("number") != nullptr))
        return "the contract sets it";
    if (!loose::part_or_null(entry, {"rights", "states", column}).is_null())
        return "only its steps change it";
    if (is_in("replaced")) return "it is being replaced";
    if (is_in("readers")) return "it decides who reads the record";
    return find_type_obstacle(contract::plain_schema(schema).value_or(schema));
}

std::optional<std::string_view> find_form_mistake(std::string_view name, std::size_t columns,
                                                  std::string_view introduction) {
    if (name.empty() || name == "." || name == "..")
        return "this name cannot be a part of an address";
    if (columns == 0 || columns > kFormColumnsMax) return "a form asks for 1 to 32 columns";
    if (base::code_points(introduction) > kIntroductionCharactersMax)
        return "the introduction of a form has at most 2,000 characters";
    return std::nullopt;
}

Json::Array describe_forms(const File& file, const Json& collections,
                           std::vector<Diagnostic>& diagnostics) {
    Json::Array forms;
    for (const auto& form : file.forms) {
        if (auto entry = describe_form(form, file, collections))
            forms.push_back(std::move(*entry));
        else
            diagnostics.push_back(entry.error());
    }
    return forms;
}

}  // namespace lang
