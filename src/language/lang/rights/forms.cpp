// SPDX-License-Identifier: Apache-2.0
#include "lang/rights/forms.hpp"

#include <algorithm>
#include <expected>
#include <set>
#include <utility>

#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "contract/file_schema.hpp"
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
    if (const auto limits = contract::read_file_limits(schema)) {
        const auto is_allowed = [&](std::string_view type) { return limits->allows(type); };
        if (std::ranges::any_of(kFormFileTypes, is_allowed)) return std::nullopt;
        return "it takes no PDF, JPEG or PNG file";
    }
    const auto type = loose::text_or_empty(schema, "type");
    if (type != "string" && type != "integer" && type != "boolean")
        return "it is not a single value";
    const auto kind = contract::Format::of_schema(schema).value_or(contract::Format{}).kind;
    if (kind == FormatKind::ref) return "it refers to another record";
    if (kind == FormatKind::wallet || kind == FormatKind::organisation)
        return "it names a wallet or an organisation";
    return std::nullopt;
}

/// Says why a clerk cannot give this column a value that a stranger has chosen.
std::optional<std::string_view> find_writing_obstacle(const Json& entry,
                                                      const std::string& column) {
    const auto is_in = [&](const char* part) {
        return loose::member_or_null(entry, part).find(column) != nullptr ||
               std::ranges::contains(loose::list_texts(entry, part), column);
    };
    if (entry.find("singular") == nullptr ||
        loose::part_or_null(entry, {"schema", "properties", column}).is_null())
        return "it is not a stored column";
    if (column == kRevisionMember || (column == kOwnerMember && entry.find("owned") != nullptr) ||
        is_in("computed") || is_in("initial") || is_in("numbers") ||
        (is_in("key") && entry.find("number") != nullptr))
        return "the contract sets it";
    if (!loose::part_or_null(entry, {"rights", "states", column}).is_null())
        return "only its steps change it";
    if (is_in("replaced")) return "it is being replaced";
    if (is_in("readers")) return "it decides who reads the record";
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
        std::ranges::contains(file.views, form.name, &View::name))
        return refuse(form.position, "each form and each view needs a name of its own");
    auto described = write_form_entry(form);
    if (const auto mistake = find_form_mistake(described))
        return refuse(form.position, std::string{*mistake});
    const auto mistake = find_column_mistake(described, collections);
    if (!mistake) return described;
    const Token& column = form.columns.at(mistake->place);
    const auto members = loose::list_texts(entry, "members");
    return refuse(column.position,
                  "a form cannot ask for " + quoted(column.text) + ", because " + mistake->obstacle,
                  std::ranges::contains(members, column.text) || column.text.contains('.')
                      ? "leave it out"
                      : suggest_name(column.text, members));
}

/// Returns the collection to which a form can add a record through this column, or an empty text.
std::string find_filled_target(const Json& entry, const std::string& reference) {
    const Json& schema = loose::part_or_null(entry, {"schema", "properties", reference});
    const auto format = contract::Format::of_schema(schema).value_or(contract::Format{});
    // The fields of the page that are no columns begin with `form.`.
    const bool can_fill = format.kind == contract::Format::Kind::ref && reference != "form" &&
                          !find_writing_obstacle(entry, reference);
    return can_fill ? format.collection : "";
}

}  // namespace

std::optional<std::string_view> find_asking_obstacle(const Json& entry, const std::string& column) {
    if (const auto obstacle = find_writing_obstacle(entry, column)) return obstacle;
    const Json& schema = loose::part_or_null(entry, {"schema", "properties", column});
    return find_type_obstacle(contract::plain_schema(schema).value_or(schema));
}

std::optional<std::string_view> find_form_mistake(const Json& form) {
    const auto name = loose::text_or_empty(form, "name");
    const auto columns = loose::list_texts(form, "columns").size();
    const auto exceeds = [&form](const char* part, std::size_t characters) {
        return base::code_points(loose::text_or_empty(form, part)) > characters;
    };
    if (name.empty() || name == "." || name == "..")
        return "this name cannot be a part of an address";
    if (columns == 0 || columns > kFormColumnsMax) return "a form asks for 1 to 32 columns";
    if (exceeds("introduction", kIntroductionCharactersMax))
        return "the introduction of a form has at most 2,000 characters";
    if (exceeds("office", kOfficeCharactersMax))
        return "the name of the office has at most 200 characters";
    if (exceeds("declaration", kDeclarationCharactersMax))
        return "the declaration of a form has at most 1,000 characters";
    return std::nullopt;
}

std::optional<ColumnMistake> find_column_mistake(const Json& form, const Json& collections) {
    const Json& own = loose::member_or_null(collections, loose::text_or_empty(form, "collection"));
    std::set<std::string> asked;
    std::string reference;
    std::size_t files = 0;
    for (const auto& path : loose::list_texts(form, "columns")) {
        const auto dot = path.find('.');
        const auto column = path.substr(dot + 1);
        const auto refuse = [place = asked.size()](std::string_view why) {
            return ColumnMistake{place, std::string{why}};
        };
        if (!asked.insert(path).second) return refuse("it would ask twice");
        const Json* entry = &own;
        if (dot != std::string::npos) {
            if (!reference.empty() && reference != path.substr(0, dot))
                return refuse("a form follows only one reference");
            reference = path.substr(0, dot);
            entry = collections.find(find_filled_target(own, reference));
            if (entry == nullptr) return refuse("it follows no reference that a user can set");
        }
        if (const auto obstacle = find_asking_obstacle(*entry, column)) return refuse(*obstacle);
        if (contract::read_file_limits(
                loose::part_or_null(*entry, {"schema", "properties", column})) &&
            ++files > kFormFilesMax)
            return refuse("a form takes at most three files");
    }
    return std::nullopt;
}

Json write_form_entry(const Form& form) {
    Json::Array columns(form.columns.size());
    std::ranges::transform(form.columns, columns.begin(), &Token::text);
    auto entry = Json::object({{"collection", form.collection.text},
                               {"columns", std::move(columns)},
                               {"introduction", form.introduction},
                               {"name", form.name}});
    if (!form.office.empty()) entry.set("office", form.office);
    if (!form.declaration.empty()) entry.set("declaration", form.declaration);
    return entry;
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
