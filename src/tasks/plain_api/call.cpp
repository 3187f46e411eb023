// SPDX-License-Identifier: Apache-2.0
#include "plain_api/call.hpp"

#include <utility>

#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "api/services/plain_endpoints.hpp"
#include "client/errors.hpp"
#include "plain_api/final_reads.hpp"
#include "plain_api/openapi.hpp"
#include "plain_api/reads.hpp"
#include "plain_api/refusal.hpp"
#include "plain_api/writes.hpp"

namespace plain_api {

namespace {

api::Response answer_openapi(const Call& call) {
    return api::json_response(describe_register(call.state));
}

api::Response call_handler(api::PlainRequest what, const Call& call) {
    using Kind = api::PlainRequest;
    switch (what) {
        case Kind::tables: return read_final(call, answer_tables);
        case Kind::openapi: return read_final(call, answer_openapi);
        case Kind::list: return read_final(call, answer_list);
        case Kind::read: return read_final(call, answer_record);
        case Kind::create: return create_record(call);
        case Kind::update: return update_record(call);
        case Kind::remove: return delete_record(call);
        case Kind::action: return run_action(call);
    }
    std::unreachable();
}

}  // namespace

std::string Call::wallet() const {
    return request.caller.wallet ? base::text(*request.caller.wallet) : "";
}

api::Response serve(api::PlainRequest what, const Call& call) {
    api::Response response;
    try {
        response = call_handler(what, call);
    } catch (const Refusal& refusal) {
        response = refusal.response;
    } catch (const client::UsageError& error) {
        response = api::bad_request(error.what());
    } catch (const client::RefusedError& error) {
        response = api::problem(409, "Conflict", error.what());
    }
    response.headers.emplace_back("X-Accel-Buffering", "no");  // a proxy would use its disk
    return response;
}

}  // namespace plain_api
