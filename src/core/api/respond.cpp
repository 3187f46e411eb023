// SPDX-License-Identifier: Apache-2.0
#include "api/respond.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "api/access/credentials.hpp"
#include "api/access/same_origin.hpp"
#include "api/functions/functions.hpp"
#include "api/problems.hpp"
#include "api/records/documents.hpp"
#include "api/rights/read_rights.hpp"
#include "base/assert.hpp"
#include "base/overloaded.hpp"
#include "base/percent.hpp"
#include "chain/genesis.hpp"

namespace api {

using base::Fault;
using base::Json;

namespace {

Response document(int status, std::string type, const Json& json) {
    return {status, std::move(type), base::write_json(json) + '\n', {}};
}

/// Returns 400, 404 or 405 for a request that has no row, or 204 where OPTIONS is allowed.
Response answer_without_row(const Request& request) {
    const auto path = split_path(request.path);
    if (!path)
        return refused({Fault::bad_hex, "percent-encoding of the path, or more than 8 segments"});
    const auto allowed = list_methods(request.path);
    if (request.method == "OPTIONS" && request.audience() != Audience::members)
        return {204, "", "", {{"Allow", allowed}}};
    std::string name = request.method + ' ';
    for (const auto& segment : *path) name += '/' + base::percent_encode(segment);
    if (allowed.empty())
        return problem(404, "Not Found",
                       "No such endpoint: " + name + ". /v1/openapi.json lists all endpoints.");
    auto response = problem(405, "Method Not Allowed",
                            "No such endpoint: " + name + ". Allowed methods: " + allowed);
    response.headers.emplace_back("Allow", allowed);
    return response;
}

/// An API key lasts, and lies in the settings of other programs.  So it opens less than a login.
bool needs_person(Access access, const Request& request) {
    return access != Access::outsiders && access != Access::anyone && !request.is_safe() &&
           !request.route.policy().takes_account_key;
}

std::optional<Response> refuse_access(Access access, const Request& request) {
    if (!request.caller.account_key.empty() && needs_person(access, request))
        return problem(403, "Forbidden",
                       "An API key cannot do this. It needs the login of a person.");
    switch (access) {
        case Access::outsiders:
        case Access::anyone: return std::nullopt;
        case Access::reader:
            if (request.caller.has_api_key) return std::nullopt;
            if (!request.caller.wallet && request.audience() == Audience::programs)
                return unauthorized(kAccountKeyAdvice);
            return refuse_without_scope(request.caller, "private");
        case Access::signed_in:
            if (request.caller.has_api_key || request.caller.wallet) return std::nullopt;
            return unauthorized("This request needs a login. See `jotchain login --help`.");
        case Access::browser_command: return refuse_without_scope(request.caller, "browser");
        case Access::browser_page: return refuse_without_scope(request.caller, "page");
        case Access::held_key: return refuse_without_scope(request.caller, "sign");
        case Access::node_operator:
            if (request.caller.has_api_key) return std::nullopt;
            return refuse_caller(request.caller,
                                 "Only the operator of the node can do this. Send "
                                 "the content of its file api.key as a bearer token.");
        case Access::monitoring:
            if (request.caller.has_api_key) return std::nullopt;
            return refuse_caller(request.caller,
                                 "This request needs a metrics token. The operator of the node "
                                 "can create one with `jotchain metrics-token create NAME`.");
    }
    std::unreachable();
}

}  // namespace

bool is_outsider(const Request& request, const engine::View& view) {
    return !request.caller.has_api_key && !request.caller.wallet && chain::is_closed(*view.genesis);
}

std::optional<Response> refuse_outsider(const Request& request, const engine::View& view) {
    if (!is_outsider(request, view)) return std::nullopt;
    const auto* endpoint = request.route.endpoint;
    if (endpoint == nullptr) return answer_without_row(request);
    if (endpoint->policy.audience == Audience::programs) return unauthorized(kAccountKeyAdvice);
    // The other kinds of access refuse such a caller with a sentence of their own.
    if (endpoint->access != Access::anyone) return std::nullopt;
    return members_only();
}

Response members_only() {
    auto response = problem(kMembersOnly, "This network is closed, so the request needs the login "
                                          "of a member. See `jotchain login --help`.");
    response.headers = unauthorized({}).headers;
    return response;
}

Outcome respond(const Request& request, const engine::View& view, const NodeInfo& info) {
    if (auto refusal = refuse_outsider(request, view)) return std::move(*refusal);
    const auto& [endpoint, path] = request.route;
    if (endpoint == nullptr) return answer_without_row(request);
    if (auto refusal = refuse_access(endpoint->access, request)) return std::move(*refusal);
    if (!endpoint->body_type.empty())
        if (auto refusal = refuse_other_type(request, endpoint->body_type))
            return std::move(*refusal);
    if (const auto* handler = std::get_if<ChainHandler>(&endpoint->handler))
        return (*handler)({path, request.query, *view.tip, view.blocks});
    auto outcome = std::get<NodeHandler>(endpoint->handler)({path, request, view, info});
    // The present record decides about a `read` right, and not that of a lagging read model.
    if (auto* query = std::get_if<Query>(&outcome); query != nullptr && query->may_be_stale)
        query->may_be_stale =
            list_partly_readable(view.tip->state, find_caller_wallet(view, request.caller)).empty();
    return outcome;
}

bool depends_only_on_state(const Request& request) {
    const auto* endpoint = request.route.endpoint;
    // A shared response is sent without any check of access but `refuse_outsider`.
    return endpoint != nullptr &&
           (endpoint->access == Access::anyone || endpoint->access == Access::outsiders) &&
           std::holds_alternative<ChainHandler>(endpoint->handler);
}

Response refused(const base::Refusal& why) {
    const auto& rule = base::rule(why.fault);
    return problem(problem_type_of(rule), sentence(why),
                   Json::object({{"name", rule.name}, {"rule", rule.number}}));
}

namespace {

Response present_acceptance(const engine::Acceptance& accepted, bool has_backups) {
    auto json = Json::object({{"id", accepted.id.hex()}, {"status", "pending"}});
    auto warning = accepted.warning;
    if (accepted.is_saved) json.set("private", *accepted.is_saved ? "saved" : "only_here");
    if (accepted.is_saved == false && !has_backups)
        warning +=
            std::string{warning.empty() ? "" : " "} +
            "Only this node has the private values so far. It copies them to any other member "
            "that may read them, and to its backups when those work. If its disk fails before "
            "that, they are lost.";
    if (!warning.empty()) json.set("warning", warning);
    return document(202, "application/json", json);
}

Response present_one(const engine::ContractRefusal& refusal) {
    const auto failure = failure_document(*refusal.tip, refusal.token, refusal.receipt);
    JOT_ASSERT(failure.has_value());
    return problem(
        kTransactionFails, failure_reason(refusal.receipt),
        Json::object({{"failure", *failure}, {"receipt", ledger::to_json(refusal.receipt)}}));
}

Response present_one(const engine::DoubtRefusal& refusal) { return refuse_doubts(refusal.doubts); }

Response present_one(const engine::ExportResult& exported) {
    return document(201, "application/json",
                    Json::object({{"first", exported.offer.first.value},
                                  {"id", exported.offer.id.hex()},
                                  {"last", exported.offer.last.value},
                                  {"name", exported.offer.name}}));
}

Response present_one(const base::Refusal& why) { return refused(why); }

}  // namespace

Response to_response(const engine::Answer& answer, bool has_backups) {
    return std::visit(base::Overloaded{[&](const engine::Acceptance& accepted) {
                                           return present_acceptance(accepted, has_backups);
                                       },
                                       [](const auto& other) { return present_one(other); }},
                      answer);
}

}  // namespace api
