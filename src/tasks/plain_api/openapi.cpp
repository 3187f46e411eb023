// SPDX-License-Identifier: Apache-2.0
#include "plain_api/openapi.hpp"

#include <algorithm>
#include <cctype>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "plain_api/catalog.hpp"
#include "plain_api/flat_record.hpp"
#include "registers/catalog.hpp"
#include "registers/schema.hpp"

namespace plain_api {

namespace loose = base::loose;
using base::Json;
using registers::Verb;

namespace {

constexpr std::string_view kCommonSchemas = R"({
  "Problem": {"type": "object", "required": ["code", "status"], "properties": {
    "code": {"type": "string"}, "status": {"type": "integer", "format": "int32"},
    "title": {"type": "string"}, "detail": {"type": "string"}, "field": {"type": "string"},
    "transaction": {"type": "string"}}},
  "MissingValues": {"type": "object", "additionalProperties": {"type": "string"},
    "description": "The cause by column, such as withheld, erased or not_delivered."},
  "ActionEvent": {"type": "object", "properties": {"text": {"type": "string"}, "data": {}}},
  "ActionOutcome": {"type": "object", "required": ["events", "transaction"], "properties": {
    "events": {"type": "array", "items": {"$ref": "#/components/schemas/ActionEvent"}},
    "transaction": {"type": "string"}}}
})";

Json make_type(const std::string& type) {
    auto schema = Json::object({{"type", type}});
    if (type == "integer") schema.set("format", "int64");
    return schema;
}

Json refer_to_schema(const std::string& name) {
    return Json::object({{"$ref", "#/components/schemas/" + name}});
}

Json make_object_type(const Json& properties, const Json::Array& required = {}) {
    auto schema = Json::object({{"properties", properties}, {"type", "object"}});
    if (!required.empty()) schema.set("required", required);
    return schema;
}

/// Any part of an answer can be missing, so only a request has required members.
enum class Members : std::uint8_t { as_declared, optional };

Json translate_schema(const Json& stored, Members members, bool is_nullable = false) {
    const auto plain = contract::plain_schema(stored).value_or(stored);
    const auto type = loose::text_or_empty(plain, "type");
    if (type.empty()) return Json::object();
    auto schema = make_type(type);
    if (type == "object") {
        auto properties = Json::object();
        Json::Array required;
        for (const auto& [name, member] : registers::list_member_schemas(plain)) {
            const bool is_required =
                members == Members::as_declared && registers::requires_member(plain, name);
            if (is_required) required.emplace_back(name);
            properties.set(name, translate_schema(member, members, !is_required));
        }
        schema = make_object_type(properties, required);
    } else if (type == "array") {
        const Json& item = loose::member_or_null(plain, "items");
        schema.set("items",
                   translate_schema(item, members, contract::plain_schema(item).has_value()));
    } else {
        schema.set("description", registers::describe_type(plain));
        if (loose::text_or_empty(plain, "format") == "date") schema.set("format", "date");
    }
    if (is_nullable) schema.set("nullable", true);
    return schema;
}

/// Describes the columns and the reason that a generated action takes.
Json describe_body(const Table& table, const client::ArgumentFields& action) {
    const Json& params = action.schema().document();
    const Json& record = registers::find_member_schema(params, registers::kRecordArgument);
    auto properties = Json::object();
    Json::Array required;
    const auto add = [&](const std::string& name, const Json& schema, bool is_required) {
        properties.set(name, translate_schema(schema, Members::as_declared, !is_required));
        if (is_required) required.emplace_back(name);
    };
    const bool creates = action.description().verb() == Verb::create;
    for (const auto& [name, schema] : registers::list_member_schemas(record))
        if (table.find(name) != nullptr)
            add(name, schema, creates && registers::requires_member(record, name));
    const Json& reason = registers::find_member_schema(params, client::kReasonArgument);
    if (!reason.is_null())
        add(kReasonMember, reason, registers::requires_member(params, client::kReasonArgument));
    return make_object_type(properties, required);
}

Json describe_flat_record(const Table& table) {
    auto properties = Json::object(
        {{kKeyMember, make_type("string")}, {kMissingMember, refer_to_schema("MissingValues")}});
    if (may_have_unsigned_columns(table))
        properties.set(kUnsignedMember,
                       Json::object({{"items", make_type("string")}, {"type", "array"}}));
    for (const auto& column : table.columns)
        properties.set(column.name, translate_schema(column.schema, Members::optional, true));
    return make_object_type(properties, Json::Array(1, Json{kKeyMember}));
}

Json describe_page(const Json& record) {
    const auto records = Json::object({{"items", record}, {"type", "array"}});
    return make_object_type(
        Json::object(
            {{"next", make_type("string")}, {"records", records}, {"total", make_type("integer")}}),
        Json::Array(1, Json{"records"}));
}

Json make_parameter(std::string_view place, const std::string& name, const char* description,
                    const char* type = "string") {
    return Json::object({{"description", description},
                         {"in", place},
                         {"name", name},
                         {"required", place == "path"},
                         {"schema", make_type(type)}});
}

Json::Array describe_list_parameters(const Table& table) {
    Json::Array all{make_parameter("query", "q", "Words to search for."),
                    make_parameter("query", "titles",
                                   "With true, q also searches the titles of the records that are "
                                   "one or two references away.",
                                   "boolean"),
                    make_parameter("query", "sort", "A column. A leading - reverses the order."),
                    make_parameter("query", "view", "The name of a view."),
                    make_parameter("query", "limit", "At most 1000; by default 50.", "integer"),
                    make_parameter("query", "after", "The member next of the page before."),
                    make_parameter("query", "at",
                                   "The height of a block. With newest, the answer has changes "
                                   "that are not final too.")};
    for (const auto& column : table.columns)
        if (!column.type.is(registers::kListType) && !column.type.is(registers::kObjectType))
            all.push_back(
                make_parameter("query", "where." + column.name, "The column has this value."));
    return all;
}

Json make_content(const Json& schema, const char* type = "application/json") {
    return Json::object({{type, Json::object({{"schema", schema}})}});
}

/// Turns `fee_rates` into `FeeRates`.
std::string write_pascal_case(std::string_view name) {
    std::string text;
    bool begins_word = true;
    for (const char c : name) {
        if (c != '_')
            text +=
                begins_word ? static_cast<char>(std::toupper(static_cast<unsigned char>(c))) : c;
        begins_word = c == '_';
    }
    return text;
}

struct Operation {
    std::string method;
    std::string path;
    std::string id;
    std::string summary;
    Json::Array parameters = {};
    Json body = {};
    std::string status = "200";
    Json answer = {};
};

class DocumentWriter {
  public:
    explicit DocumentWriter(const ledger::State& state) : state_{state} {}

    void add_table(const Table& table) {
        const auto name = take_name("table", table.name);
        const auto all = "/v1/tables/" + table.name;
        const auto one = all + "/{key}";
        const auto key = make_parameter("path", "key", "The member _key of the record.");
        const auto revision = make_parameter("header", "If-Match", "The expected revision.");
        const auto record = add_schema(name + "Record", describe_flat_record(table));
        const auto page = add_schema(name + "Page", describe_page(record));
        add(table.name, {.method = "get",
                         .path = all,
                         .id = "list" + name,
                         .summary = "Lists records.",
                         .parameters = describe_list_parameters(table),
                         .answer = page});
        add(table.name, {.method = "get",
                         .path = one,
                         .id = "get" + name,
                         .summary = "Returns a record.",
                         .parameters = Json::Array(1, key),
                         .answer = record});
        add_write(table, Verb::create, name,
                  {.method = "post",
                   .path = all,
                   .id = "create" + name,
                   .summary = "Creates a record.",
                   .status = "201",
                   .answer = record});
        add_write(table, Verb::update, name,
                  {.method = "patch",
                   .path = one,
                   .id = "update" + name,
                   .summary = "Changes the given columns. null empties a column.",
                   .parameters = {key, revision},
                   .answer = record});
        add_write(table, Verb::remove, name,
                  {.method = "delete",
                   .path = one,
                   .id = "delete" + name,
                   .summary = "Deletes a record.",
                   .parameters = {key, revision},
                   .status = "204"});
    }

    /// Leaves out the actions that a table has as methods, and those that no account can call.
    void add_action(const client::ArgumentFields& action) {
        const auto& about = action.description();
        if (about.takes_record() || about.verb() == Verb::remove || about.verb() == Verb::sign ||
            about.needs_own_key())
            return;
        const auto name = take_name("action", action.action());
        const auto arguments = translate_schema(action.schema().document(), Members::as_declared);
        add("actions", {.method = "post",
                        .path = "/v1/actions/" + action.action(),
                        .id = "run" + name,
                        .summary = "Runs the action " + action.action() + '.',
                        .parameters = describe_consent(action),
                        .body = add_schema(name + "Arguments", arguments),
                        .answer = refer_to_schema("ActionOutcome")});
    }

    [[nodiscard]] Json finish() const {
        std::int64_t version = 0;  // grows with each change of a contract
        for (const auto& one : registers::list_registers(state_)) version += one->version;
        const auto bearer = Json::object({{"scheme", "bearer"}, {"type", "http"}});
        const auto components = Json::object(
            {{"schemas", schemas_}, {"securitySchemes", Json::object({{"apiKey", bearer}})}});
        return Json::object(
            {{"components", components},
             {"info", Json::object({{"title", "Register"}, {"version", std::to_string(version)}})},
             {"openapi", "3.0.3"},
             {"paths", paths_},
             {"security", Json::Array(1, Json::object({{"apiKey", Json::Array{}}}))}});
    }

  private:
    /// `room_2` and `room2` must not get the same name.
    std::string take_name(const std::string& kind, const std::string& name) {
        auto taken = write_pascal_case(name);
        while (!names_.emplace(kind, taken).second) taken += 'X';
        return taken;
    }

    /// Returns the parameter `accept_new_readers` if the action needs it.
    [[nodiscard]] Json::Array describe_consent(const client::ArgumentFields& action) const {
        if (list_opened_arguments(state_, action).empty()) return {};
        return Json::Array(1, make_parameter("query", "accept_new_readers",
                                             "Agrees that values have more readers than before.",
                                             "boolean"));
    }

    Json add_schema(const std::string& name, Json schema) {
        schemas_.set(name, std::move(schema));
        return refer_to_schema(name);
    }

    void add_write(const Table& table, Verb verb, const std::string& name, Operation operation) {
        const auto action = name_action(state_, table, verb);
        if (!std::ranges::contains(actions_, action)) return;
        const auto fields = find_action(state_, action);
        for (auto& parameter : describe_consent(fields))
            operation.parameters.push_back(std::move(parameter));
        auto body = describe_body(table, fields);
        // Not all clients can send a DELETE with a body, so it has one only if it must.
        if (verb != Verb::remove || body.find("required") != nullptr)
            operation.body =
                add_schema(name + write_pascal_case(registers::name_verb(verb)), std::move(body));
        add(table.name, std::move(operation));
    }

    void add(const std::string& tag, Operation operation) {
        if (operation.method != "get") {
            operation.parameters.push_back(make_parameter(
                "header", "Idempotency-Key", "A repeat with this key applies only once."));
            operation.parameters.push_back(make_parameter(
                "query", "force", "The codes of the doubts that you have answered, or `true`."));
        }
        auto success = Json::object({{"description", "The request has succeeded."}});
        if (!operation.answer.is_null()) success.set("content", make_content(operation.answer));
        const auto failure = Json::object(
            {{"content", make_content(refer_to_schema("Problem"), "application/problem+json")},
             {"description", "The request has failed."}});
        auto json = Json::object(
            {{"operationId", operation.id},
             {"parameters", operation.parameters},
             {"responses", Json::object({{operation.status, success}, {"default", failure}})},
             {"summary", operation.summary},
             {"tags", Json::Array(1, Json{tag})}});
        if (!operation.body.is_null())
            json.set("requestBody",
                     Json::object({{"content", make_content(operation.body)}, {"required", true}}));
        const Json* known = paths_.find(operation.path);
        auto methods = known != nullptr ? *known : Json::object();
        methods.set(operation.method, std::move(json));
        paths_.set(operation.path, std::move(methods));
    }

    const ledger::State& state_;
    const std::vector<std::string> actions_ = list_actions(state_);
    Json schemas_ = *base::parse_json(kCommonSchemas);
    Json paths_ = Json::object();
    std::set<std::pair<std::string, std::string>> names_;
};

}  // namespace

Json describe_register(const ledger::State& state) {
    DocumentWriter writer{state};
    for (const auto& table : list_tables(state)) writer.add_table(table);
    for (const auto& name : list_actions(state)) writer.add_action(find_action(state, name));
    return writer.finish();
}

}  // namespace plain_api
