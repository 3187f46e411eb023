// SPDX-License-Identifier: Apache-2.0
// Generates the OpenAPI document.  The table of endpoints gives the paths, the methods, the
// summaries, the credentials and the types of bodies.  The files in openapi/ add the rest:
//
// - schemas.json has the JSON Schemas of requests and responses.
// - components.json has the other components of OpenAPI, above all the parameters.  A parameter in
//   a path has the same name there.
// - tags.json groups the operations by the first segment of their path, apart from /v1.
// - operations.json has an entry "METHOD PATH" for each endpoint, with these members:
//     id          the `operationId`, from which generators name a function
//     parameters  the names of the components for the query and the headers (optional)
//     body        the name of the schema of the request (only for POST and PATCH)
//     response    the name of the schema of the response, unless that has no body
//     status      the status of this response (default: "200")
//     type        its content type (default: "application/json")
//     also        further content types in which it is text (optional)
//     others      other responses, each with its status and the name of its component (optional)
#include "api/openapi.hpp"

#include <algorithm>
#include <cctype>
#include <utility>

#include "api/built_in_files.hpp"
#include "api/endpoints.hpp"
#include "api/openapi/portable_schemas.hpp"
#include "api/problems.hpp"
#include "base/assert.hpp"

namespace api {

using base::Json;

namespace {

Json parse_embedded(std::string_view text) {
    auto json = base::parse_json(text);
    JOT_ASSERT(json.has_value());
    return std::move(*json);
}

Json refer_to(std::string_view kind, std::string_view name) {
    return Json::object({{"$ref", "#/components/" + std::string{kind} + '/' + std::string{name}}});
}

/// Lists the credentials of which a caller needs one.
Json::Array list_credentials(Access access) {
    const auto key = Json::object({{"api_key", Json::Array{}}});
    const auto token = [](Json::Array scopes) {
        return Json::object({{"access_token", std::move(scopes)}});
    };
    switch (access) {
        case Access::outsiders: return {};
        case Access::anyone: return {Json::object(), key, token({})};  // none in an open network
        case Access::reader: return {key, token({"private"})};
        case Access::signed_in: return {key, token({})};
        case Access::browser_command: return {token({"browser"})};
        case Access::browser_page: return {token({"page"})};
        case Access::held_key: return {token({"sign"})};
        case Access::node_operator: return {key};
        case Access::monitoring: return {key, Json::object({{"metrics_token", Json::Array{}}})};
    }
    std::unreachable();
}

/// Adds the API key of a service account, where that works.
Json::Array list_credentials(const Endpoint& endpoint) {
    auto list = list_credentials(endpoint.access);
    const bool needs_login =
        endpoint.access == Access::reader || endpoint.access == Access::signed_in;
    if (endpoint.access == Access::anyone ||
        (needs_login && (endpoint.method == "GET" || endpoint.policy.takes_account_key)))
        list.push_back(Json::object({{"account_key", Json::Array{}}}));
    return list;
}

Json::Array find_tags(const Json& tags, std::string_view path) {
    path.remove_prefix(path.starts_with("/v1/") ? 4 : 1);
    const Json segment{path.substr(0, path.find('/'))};
    Json::Array names;
    for (const auto& [name, tag] : *tags.members())
        if (std::ranges::count(*tag.find("segments")->array(), segment) > 0)
            names.emplace_back(name);
    return names;
}

Json::Array describe_tags(const Json& tags) {
    Json::Array list;
    for (const auto& [name, tag] : *tags.members())
        list.push_back(Json::object({{"description", *tag.find("description")}, {"name", name}}));
    return list;
}

/// Combines a row of the table of endpoints with its entry in operations.json.
class OpenApiOperation {
  public:
    OpenApiOperation(const Endpoint& endpoint, const Json& entry)
        : endpoint_{endpoint}, entry_{entry} {}

    [[nodiscard]] Json to_json(const Json& tags) const {
        auto json = Json::object({{"operationId", text("id")},
                                  {"parameters", parameters()},
                                  {"responses", responses()},
                                  {"security", list_credentials(endpoint_)},
                                  {"summary", endpoint_.summary},
                                  {"tags", find_tags(tags, endpoint_.path)}});
        if (!endpoint_.body_type.empty())
            json.set("requestBody", Json::object({{"content", content(endpoint_.body_type, "body")},
                                                  {"required", true}}));
        return json;
    }

  private:
    [[nodiscard]] std::string text(std::string_view member, const char* preset = "") const {
        const Json* value = entry_.find(member);
        return value == nullptr ? preset : *value->string();
    }

    [[nodiscard]] Json content(std::string_view type, std::string_view member) const {
        auto schema = refer_to("schemas", text(member));
        // NSwag sends a body as JSON unless it finds this format without following a reference.
        if (member == "body" && type != "application/json")
            schema = Json::object(
                {{"allOf", Json::Array(1, schema)}, {"format", "binary"}, {"type", "string"}});
        return Json::object({{std::string{type}, Json::object({{"schema", schema}})}});
    }

    [[nodiscard]] Json::Array parameters() const {
        Json::Array list;
        for (auto rest = endpoint_.path; rest.contains('{');) {
            rest.remove_prefix(rest.find('{') + 1);
            list.push_back(refer_to("parameters", rest.substr(0, rest.find('}'))));
        }
        if (const Json* names = entry_.find("parameters"))
            for (const Json& name : *names->array())
                list.push_back(refer_to("parameters", *name.string()));
        return list;
    }

    [[nodiscard]] Json success() const {
        auto json = Json::object({{"description", "The request has succeeded."}});
        if (entry_.find("response") == nullptr) return json;
        auto types = content(text("type", "application/json"), "response");
        if (const Json* further = entry_.find("also"))
            for (const Json& type : *further->array())
                types.set(*type.string(), Json::object({{"schema", refer_to("schemas", "Text")}}));
        json.set("content", std::move(types));
        return json;
    }

    [[nodiscard]] Json responses() const {
        auto json = Json::object({{"default", refer_to("responses", "Problem")}});
        json.set(text("status", "200"), success());
        if (const Json* others = entry_.find("others"))
            for (const auto& [status, name] : *others->members())
                json.set(status, refer_to("responses", *name.string()));
        return json;
    }

    const Endpoint& endpoint_;
    const Json& entry_;
};

Json describe_paths(const Json& tags) {
    const auto entries = parse_embedded(built_in_files().at("operations.json"));
    auto paths = Json::object();
    for (const Endpoint& endpoint : endpoints()) {
        const std::string path{endpoint.path};
        const Json* entry = entries.find(std::string{endpoint.method} + ' ' + path);
        if (entry == nullptr) continue;  // openapi_test.cpp reports this
        auto methods = paths.find(path) == nullptr ? Json::object() : *paths.find(path);
        std::string method{endpoint.method};
        for (char& letter : method) letter = static_cast<char>(std::tolower(letter));
        methods.set(std::move(method), OpenApiOperation{endpoint, *entry}.to_json(tags));
        paths.set(path, std::move(methods));
    }
    return paths;
}

Json describe_components() {
    Json::Array codes;
    for (const auto& type : list_problem_types()) codes.emplace_back(type.code);
    auto schemas = parse_embedded(built_in_files().at("schemas.json"));
    schemas.set("ErrorCode", Json::object({{"enum", std::move(codes)}, {"type", "string"}}));
    auto components = parse_embedded(built_in_files().at("components.json"));
    components.set("schemas", std::move(schemas));
    return components;
}

Json describe_api() {
    const auto info = Json::object(
        {{"description",
          "The schemas list all members that this node sends. Later versions can add members and "
          "codes of errors, so a client must accept those that it does not know. Where credentials "
          "are optional, a closed network requires them."},
         {"license", Json::object({{"identifier", "Apache-2.0"}, {"name", "Apache License 2.0"}})},
         {"title", "The HTTP API of a jotchain node"},
         {"version", "1"}});
    const auto tags = parse_embedded(built_in_files().at("tags.json"));
    return Json::object({{"components", describe_components()},
                         {"info", info},
                         {"openapi", "3.1.0"},
                         {"paths", describe_paths(tags)},
                         {"tags", describe_tags(tags)}});
}

}  // namespace

const std::string& openapi_text() {
    static const std::string text = base::write_json(make_schemas_portable(describe_api()));
    return text;
}

}  // namespace api
