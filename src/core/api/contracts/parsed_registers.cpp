// SPDX-License-Identifier: Apache-2.0
#include "api/contracts/parsed_registers.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <utility>

#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "base/loose_json.hpp"
#include "jose/jws.hpp"
#include "ledger/contracts/records.hpp"
#include "registers/catalog.hpp"
#include "registers/parser/parser.hpp"
#include "registers/register_json.hpp"

namespace api {

using base::Json;

namespace {

constexpr std::size_t kLabelLanguageBytesMax = 35;  // as RFC 5646 recommends

static_assert(kHttpBodyBytesMax >= 2 * jose::kTokenBytesMax,
              "a body must have room for the payload of a contract token, and for the token");

std::optional<Response> refuse_label_language(const std::string& language) {
    if (language.size() <= kLabelLanguageBytesMax) return std::nullopt;
    return bad_request("`language` must be a code of at most 35 bytes, such as de.");
}

}  // namespace

Response list_parsed_registers(const ChainRequest& request) {
    const auto language = query_value(request.query, "language").value_or("");
    if (auto refusal = refuse_label_language(language)) return std::move(*refusal);
    Json::Array items;
    const auto schemas = query_value(request.query, "table_schemas") == "false"
                             ? registers::TableSchemas::empty
                             : registers::TableSchemas::whole;
    for (const auto& parsed : registers::list_registers(request.tip.state))
        items.push_back(registers::write_register(*parsed, language, schemas));
    return json_response(Json::object({{"registers", std::move(items)}}));
}

Response get_parsed_register(const ChainRequest& request) {
    const auto language = query_value(request.query, "language").value_or("");
    if (auto refusal = refuse_label_language(language)) return std::move(*refusal);
    const auto parsed = registers::find_register(request.tip.state, request.path.at("contract"));
    if (parsed->name.empty()) return not_found("There is no such contract.");
    return json_response(registers::write_register(*parsed, language));
}

Response answer_posted_contract(const Request& request, const ledger::State& state) {
    const auto body = base::parse_json(request.body).value_or(Json{});
    if (!base::has_members(body, {"contract"}, {"language"}) ||
        body.find("contract")->members() == nullptr ||
        (body.find("language") != nullptr && body.find("language")->string() == nullptr))
        return bad_request(
            R"(The body must be {"contract":{…}}, with the payload of a contract )"
            R"(token or the record of a contract. It can also have "language":CODE.)");
    const auto language = base::loose::text_or_empty(body, "language");
    if (auto refusal = refuse_label_language(language)) return std::move(*refusal);
    const auto contract = ledger::join_contract(*body.find("contract"), state);
    return json_response(registers::write_register(*registers::parse_register(contract), language));
}

}  // namespace api
