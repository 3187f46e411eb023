// SPDX-License-Identifier: Apache-2.0
#include "client/argument_fields.hpp"

#include <algorithm>
#include <cctype>
#include <set>
#include <span>

#include "api/request.hpp"
#include "base/nearest.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/files/file_arguments.hpp"
#include "client/lists/collections.hpp"
#include "client/user_files.hpp"
#include "contract/contract.hpp"
#include "contract/disclosure.hpp"
#include "contract/file_schema.hpp"
#include "registers/schema.hpp"
#include "registers/types/type_json.hpp"
#include "registers/types/value_type.hpp"
#include "templates/catalog.hpp"

namespace client {

using base::Json;
using registers::Mistake;
using FormatKind = contract::Format::Kind;

namespace {

// All schemas in this file have passed `Schema::parse`.

/// Like `plain_schema`, whose result comes from a description that no node has checked.
std::optional<Json> checked_plain_schema(const Json& schema) {
    auto plain = contract::plain_schema(schema);
    if (plain && !contract::Schema::parse(*plain))
        throw RefusedError{"The function has a private argument without a valid schema. Ask an "
                           "admin to register its contract again."};
    return plain;
}

Json unseal_member_schemas(Json schema) {
    if (auto plain = checked_plain_schema(schema)) return std::move(*plain);
    return registers::change_members(std::move(schema),
                                     [](const std::string&, Json& member, bool&) {
                                         member = unseal_member_schemas(std::move(member));
                                     });
}

std::string append_field_step(const std::string& path, const std::string& name) {
    return path.empty() ? name : path + '.' + name;
}

std::int64_t schema_limit(const Json& schema, const char* name, std::int64_t preset) {
    return schema.find(name) ? number_of(schema, name) : preset;
}

std::string describe_unknown_field(const std::string& path, const std::vector<std::string>& known) {
    auto meant = base::closest_match(path, known);
    for (const auto& other : known)
        if (other.ends_with('.' + path)) meant = other;
    return "There is no field " + path + '.' +
           (meant.empty() ? "" : " Did you mean " + meant + '?');
}

std::string describe_value_mistake(Mistake mistake, const Json& schema, const std::string& path) {
    switch (mistake) {
        case Mistake::bad_characters: return path + " is not valid text in UTF-8.";
        case Mistake::not_of_type:
            return path + " must be a date, written as YYYY-MM-DD. For example, 3 April 2004 is "
                          "2004-04-03.";
        case Mistake::no_such_day:
            return path + " is a day that does not exist. Check the month and the day.";
        case Mistake::early_year: return path + ' ' + kEarlyYearAdvice;
        case Mistake::too_many_bytes:
            return path + " is too long. A private value has at most 12,000 bytes as JSON in "
                          "UTF-8, where a letter can need several bytes.";
        case Mistake::not_of_pattern:
        case Mistake::skipped_time:
        case Mistake::outside_schema: break;
    }
    return path + " must be " + registers::describe_type(schema) + '.';
}

std::optional<std::string> find_value_mistake(const Json& schema, const Json& value,
                                              const std::string& path);

std::optional<std::string> find_private_mistake(const Json& plain, const Json& value,
                                                const std::string& path) {
    auto mistake = find_value_mistake(plain, value, path);
    if (mistake || registers::fits_disclosure(value)) return mistake;
    return describe_value_mistake(Mistake::too_many_bytes, plain, path);
}

/// Reports unknown members first, because a member that is mistyped is also missing.
std::optional<std::string> find_member_mistake(const Json& schema, const Json& object,
                                               const std::string& path) {
    const auto& properties = registers::list_member_schemas(schema);
    for (const auto& member : *object.members()) {
        if (std::ranges::count(properties, member.name, &base::JsonMember::name) > 0) continue;
        std::vector<std::string> known;
        for (const auto& other : properties) known.push_back(append_field_step(path, other.name));
        return describe_unknown_field(append_field_step(path, member.name), known);
    }
    for (const auto& [name, property] : properties) {
        const auto at = append_field_step(path, name);
        if (const Json* member = object.find(name)) {
            if (auto mistake = find_value_mistake(property, *member, at)) return mistake;
        } else if (registers::requires_member(schema, name)) {
            return at + " is missing.";
        }
    }
    return std::nullopt;
}

std::optional<std::string> find_value_mistake(const Json& schema, const Json& value,
                                              const std::string& path) {
    if ((value.is_null() || contract::digest_in(value) || value == Json{Json::Array{}}) &&
        contract::plain_schema(schema))
        return std::nullopt;
    if (const auto plain = checked_plain_schema(schema))
        return find_private_mistake(*plain, value, path);
    const auto type = text_of(schema, "type");
    if (type == "object" && value.members()) return find_member_mistake(schema, value, path);
    if (type == "array" && value.array()) {
        std::int64_t count = 0;
        for (const Json& item : *value.array())
            if (auto mistake = find_value_mistake(member_of(schema, "items"), item,
                                                  path + '[' + std::to_string(count++) + ']'))
                return mistake;
        if (count >= schema_limit(schema, "minItems", 0) &&
            count <= schema_limit(schema, "maxItems", count))
            return std::nullopt;
    } else if (registers::fits_schema(*contract::Schema::parse(schema), value)) {
        return std::nullopt;
    }
    const bool lacks_quotes = schema.find("format") && !value.string();
    return path + " must be " + registers::describe_type(schema) +
           (lacks_quotes ? ", in quotes." : ".");
}

/// Inside a list or an object, JSON already has the types, but a decimal can lack its zeros,
/// and a time can have an offset or a fraction.
bool respell_part(const registers::SchemaPart& part, Json& value) {
    if (const auto type = registers::read_column_type(part.schema);
        (type.is(registers::kDecimalType) || type.is(registers::kInstantType)) &&
        (value.string() || value.integer()))
        value = type.kind->read(value.string() ? *value.string() : base::write_json(value), type);
    return true;
}

/// Returns the text itself unless it names exactly one choice, by its label or in another case.
std::string_view find_meant_choice(const ArgumentField& field, std::string_view text) {
    const Json* allowed = field.schema.find("enum");
    if (allowed == nullptr || std::ranges::count(*allowed->array(), Json{text}) > 0) return text;
    const auto is_meant = [text](std::string_view name) {
        const auto lower = [](unsigned char c) { return std::tolower(c); };
        return std::ranges::equal(name, text, {}, lower, lower);
    };
    std::set<std::string_view> meant;
    for (const auto& [label, value] : field.about.choice_labels)
        if (is_meant(label)) meant.insert(value);
    for (const Json& value : *allowed->array())
        if (field.about.is_generated && value.string() && is_meant(*value.string()))
            meant.insert(*value.string());
    return meant.size() == 1 ? *meant.begin() : text;
}

/// Without `checks_limits`, the caller must check the value together with the others.
std::expected<Json, std::string> read_field_text(const ArgumentField& field, std::string_view text,
                                                 const registers::Locale& locale,
                                                 bool checks_limits) {
    auto type = registers::read_column_type(field.schema);
    type.is_private = field.is_private;
    if (field.is_date()) type.kind = &registers::kDateType;
    const bool is_json = (type.is(registers::kListType) && text.starts_with('[')) ||
                         (type.is(registers::kObjectType) && text.starts_with('{'));
    const std::string meant{find_meant_choice(field, text)};
    auto value =
        checks_limits && !is_json
            ? registers::read_value(type, *contract::Schema::parse(field.schema), meant, locale)
            : registers::convert_text(type, meant, locale);
    if (!value)
        return std::unexpected{describe_value_mistake(value.error(), field.schema, field.path)};
    if (!is_json) return std::move(*value);
    try {
        value = registers::rewrite_value({field.schema}, parse_user_json(text, field.path),
                                         respell_part);
    } catch (const RefusedError& why) {
        return std::unexpected{std::string{why.what()} + '.'};
    }
    const auto find = field.is_private ? find_private_mistake : find_value_mistake;
    if (auto mistake = checks_limits ? find(field.schema, *value, field.path) : std::nullopt)
        return std::unexpected{std::move(*mistake)};
    return std::move(*value);
}

void set_field_value(Json& object, std::span<const std::string> steps, Json value) {
    if (steps.size() == 1) return object.set(steps.front(), std::move(value));
    if (object.find(steps.front()) == nullptr) object.set(steps.front(), Json::object());
    set_field_value(*object.find_mutable(steps.front()), steps.subspan(1), std::move(value));
}

/// Adds the objects that must exist although the user has given none of their fields.
void add_required_objects(const Json& schema, Json& object) {
    for (const auto& [name, property] : registers::list_member_schemas(schema)) {
        const Json* existing = object.find(name);
        if (existing ? !existing->members() : !registers::requires_member(schema, name)) continue;
        const auto inner_schema = contract::plain_schema(property);  // `add_fields` has checked it
        const Json& plain = inner_schema ? *inner_schema : property;
        if (text_of(plain, "type") != "object" || contract::read_file_limits(plain)) continue;
        if (!existing) object.set(name, Json::object());
        add_required_objects(plain, *object.find_mutable(name));
    }
}

std::string quote_shell_word(const std::string& text) {
    const auto is_plain = [](unsigned char c) {
        return std::isalnum(c) != 0 || c == '.' || c == '_' || c == '-';
    };
    if (std::ranges::all_of(text, is_plain)) return text;
    std::string word = "'";
    for (const char c : text) word += c == '\'' ? "'\\''" : std::string{c};
    return word + '\'';
}

[[noreturn]] void refuse_unknown_action(const Node& node, const std::string& name) {
    const auto functions = node.get("/v1/state/functions");
    std::vector<std::string> known;
    for (const auto& [key, function] : members_of(functions))
        if (!key.contains('@') && !function.find("retired")) known.push_back(key);
    const auto meant = base::closest_match(name, known);
    const RefusedError error{base::Refusal{base::Fault::unknown_action, name}};
    throw RefusedError{error.what() + (meant.empty() ? ". `jotchain actions` lists all actions."
                                                     : ". Did you mean " + meant + '?')};
}

}  // namespace

std::string ArgumentField::short_path() const {
    return about.is_generated && steps.size() > 1 ? path.substr(steps.front().size() + 1) : path;
}

bool ArgumentField::has_format(FormatKind kind) const {
    const auto format = contract::Format::of_schema(schema);
    return format && format->kind == kind;
}

bool ArgumentField::is_date() const {
    if (about.is_generated || schema.find("format")) return has_format(FormatKind::date);
    return registers::is_presumed_date(
        schema, templates::find_word(steps.back()).is_birth_date ? "date" : steps.back());
}

std::string ArgumentField::describe() const {
    return is_date() ? "a date as YYYY-MM-DD" : registers::describe_type(schema);
}

std::expected<Json, std::string> ArgumentField::parse(std::string_view text,
                                                      const registers::Locale& locale) const {
    return read_field_text(*this, text, locale, true);
}

const Json* ArgumentField::find_in(const Json& action) const {
    const Json* value = &action;
    for (const auto& step : steps) value = value ? value->find(step) : nullptr;
    return value;
}

void ArgumentField::set_in(Json& action, Json value) const {
    set_field_value(action, steps, std::move(value));
}

ArgumentFields::ArgumentFields(std::string action, const Json& params,
                               registers::ActionDescription description)
    : action_{std::move(action)}, description_{std::move(description)} {
    auto schema = contract::Schema::parse(params);
    if (!schema) throw RefusedError{schema.error()};
    schema_ = std::move(*schema);
    if (auto plain = contract::Schema::parse(unseal_member_schemas(params)))
        plain_schema_ = std::move(*plain);
    add_fields({{}, {}, params, true, false});
    std::ranges::stable_sort(fields_, {},
                             [](const ArgumentField& field) { return field.about.position; });
    // If the record has a member of this name, its short path must keep its meaning.
    const auto reason = std::ranges::find(fields_, kReasonArgument, &ArgumentField::path);
    if (reason != fields_.end() &&
        std::ranges::count(fields_, kReasonArgument, &ArgumentField::short_path) > 1)
        reason->path.insert(0, "@");
}

ArgumentFields ArgumentFields::request(const Node& node, const std::string& action) {
    const auto path = "/v1/state/functions/" + action;
    const auto current = contract::is_name(action) ? node.find(path) : std::nullopt;
    if (!current) refuse_unknown_action(node, action);
    if (const Json* retired = current->find("retired"))
        throw RefusedError{
            base::Refusal{base::Fault::unknown_action,
                          action + " was retired in block " + base::write_json(*retired)}};
    const auto function = node.get(path + '@' + std::to_string(number_of(*current, "version")));
    if (!current->find("contract")) return {action, member_of(function, "params")};
    return {action,
            member_of(function, "params"),
            {request_register(node, text_of(*current, "contract")), action}};
}

std::string ArgumentFields::find_update() const {
    const auto* update =
        description_.contract().find_action(description_.table().name, registers::Verb::update);
    return update == nullptr ? "" : update->name;
}

void ArgumentFields::add_fields(const ArgumentField& parent) {
    for (const auto& [name, property] : registers::list_member_schemas(parent.schema)) {
        if (parent.path.empty() && name == contract::kReadersArgument) continue;
        if (description_.verb() == registers::Verb::update &&
            name == contract::kRemoveFilesMember && parent.steps.size() == 1)
            continue;
        const auto plain = checked_plain_schema(property);
        const auto file = contract::read_file_limits(property);
        ArgumentField field{append_field_step(parent.path, name), parent.steps,
                            plain.value_or(property),
                            parent.is_required && registers::requires_member(parent.schema, name),
                            parent.is_private || plain.has_value() || (file && file->is_private)};
        field.steps.push_back(name);
        field.about = description_.describe_field(field.path);
        if (text_of(field.schema, "type") == "object" && !file)
            add_fields(field);
        else
            fields_.push_back(std::move(field));
    }
}

const ArgumentField* ArgumentFields::find(std::string_view path) const {
    auto found = std::ranges::find(fields_, path, &ArgumentField::path);
    if (found == fields_.end() && description_.takes_record())
        found = std::ranges::find(fields_, path, &ArgumentField::short_path);
    return found == fields_.end() ? nullptr : &*found;
}

std::expected<Json, std::string> ArgumentFields::make_action(const Texts& texts) const {
    // Checking single fields parses their schemas, so it only serves to name the first mistake.
    if (auto action = join_fields(texts, false); action && fits_plain_schema(*action))
        return action;
    auto action = join_fields(texts, true);
    if (auto mistake = action ? find_mistake(*action) : std::nullopt)
        return std::unexpected{std::move(*mistake)};
    return action;
}

bool ArgumentFields::fits_plain_schema(const Json& action) const {
    // If the whole action could be a private value, each of its parts can.
    return plain_schema_ && registers::fits_schema(*plain_schema_, action, "action") &&
           registers::fits_disclosure(action);
}

std::expected<Json, std::string> ArgumentFields::join_fields(const Texts& texts,
                                                             bool checks_limits) const {
    auto action = Json::object();
    std::set<const ArgumentField*> given;
    for (const auto& [path, text] : texts) {
        const auto* field = find(path);
        if (field == nullptr) {
            std::vector<std::string> known;
            for (const auto& other : fields_) known.push_back(other.short_path());
            return std::unexpected{describe_unknown_field(path, known)};
        }
        if (!given.insert(field).second) return std::unexpected{path + " is given twice."};
        auto value = read_field_text(*field, text, registers::make_program_locale(), checks_limits);
        if (!value) return value;
        set_field_value(action, field->steps, std::move(*value));
    }
    add_required_objects(schema_.document(), action);
    action.set("action", action_);
    return action;
}

std::optional<std::string> ArgumentFields::find_mistake(const Json& action) const {
    if (action.members() == nullptr) return "An action must be a JSON object.";
    // The search below parses the schema of each value, which is too slow for all rows of a file.
    if (fits_plain_schema(action)) return std::nullopt;
    auto arguments = action;
    arguments.erase("action");
    return find_member_mistake(schema_.document(), arguments, "");
}

std::string ArgumentFields::write_for_shell(const Json& arguments) const {
    auto text = quote_shell_word(action_);
    for (const auto& field : fields_) {
        const Json* value = field.find_in(arguments);
        // A field that begins with a dash would be an option of the command.
        if (value == nullptr || field.short_path().starts_with('-')) continue;
        text += ' ' + quote_shell_word(field.short_path()) + '=';
        if (takes_files(field))
            text += "@PATH";
        else
            text += quote_shell_word(value->string() ? *value->string() : base::write_json(*value));
    }
    return text;
}

}  // namespace client
