// SPDX-License-Identifier: Apache-2.0
#include "plain_api/refusal.hpp"

#include "api/access/credentials.hpp"
#include "api/problems.hpp"
#include "base/loose_json.hpp"
#include "client/node_reply.hpp"

namespace plain_api {

namespace loose = base::loose;
using base::Json;

api::Response ask_to_repeat(int status, const std::string& why) {
    auto response = api::problem(
        status, status == 429 ? "Too Many Requests" : "Service Unavailable", why + " Try again.");
    response.headers.emplace_back("Retry-After", "1");
    return response;
}

void refuse_field(const std::string& field, const std::string& detail) {
    throw Refusal{api::problem(api::kInvalidField, detail, Json::object({{"field", field}}))};
}

void refuse_stale_revision() {
    throw Refusal{api::problem(api::kStaleRevision,
                               "The record has changed since this revision. Read it again.")};
}

void refuse_failure(const Json& failure) {
    auto members = Json::object({{"failure", failure}});
    const Json& values = loose::member_or_null(failure, "values");
    if (const auto path = loose::text_or_empty(values, "path"); !path.empty())
        members.set("field", path.substr(1));
    else if (const Json* column = values.find("column"))
        members.set("field", *column);
    const auto detail = "The contract has refused: " + loose::text_or_empty(failure, "message");
    throw Refusal{api::problem(api::kTransactionFails, detail, std::move(members))};
}

Json read_or_pass_on(const http::HttpReply& reply) {
    if (reply.status >= 300) pass_on(reply);
    return client::read_reply(reply);
}

void pass_on(const http::HttpReply& reply) {
    api::Response response{reply.status, reply.type, reply.body, {}};
    if (reply.status == 401) response.headers = api::unauthorized({}).headers;
    if (reply.retry_after_seconds >= 0)
        response.headers.emplace_back("Retry-After", std::to_string(reply.retry_after_seconds));
    throw Refusal{std::move(response)};
}

}  // namespace plain_api
