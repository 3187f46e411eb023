// SPDX-License-Identifier: Apache-2.0
#include "api/records/keys.hpp"

#include <algorithm>

#include "api/handler_checks.hpp"
#include "api/json_response.hpp"

namespace api {

using base::Json;

namespace {

constexpr std::size_t kComparedTextsMax = 2'000;

Response answer_keys(const Json::Array& texts, Queries& queries, const engine::View& /*view*/) {
    Json::Array keys;
    for (const Json& text : texts)
        for (const auto& [record, exists] : queries.find_similar_keys(*text.string()))
            keys.push_back(Json::object({{"collection", record.collection},
                                         {"exists", exists},
                                         {"key", record.key},
                                         {"text", text}}));
    return json_response(Json::object({{"keys", std::move(keys)}}));
}

}  // namespace

Outcome find_keys(const NodeRequest& request) {
    const auto body = base::parse_json(request.http.body);
    const auto* texts =
        body && base::has_members(*body, {"texts"}) ? body->find("texts")->array() : nullptr;
    if (texts == nullptr || texts->size() > kComparedTextsMax ||
        !std::ranges::all_of(*texts, [](const Json& text) { return text.string() != nullptr; }))
        return bad_request(R"(The body must be {"texts":[TEXT,…]}, with at most 2,000 texts.)");
    return Query{std::bind_front(answer_keys, *texts)};
}

}  // namespace api
