// SPDX-License-Identifier: Apache-2.0
// A request of the plain API ends early by throwing its problem document.
#pragma once
#include <exception>
#include <string>
#include <utility>

#include "api/request.hpp"
#include "base/json.hpp"
#include "http/http_client.hpp"

namespace plain_api {

struct Refusal : std::exception {
    explicit Refusal(api::Response problem) : response{std::move(problem)} {}

    api::Response response;
};

/// Returns 429 or 503 with `Retry-After`.
api::Response ask_to_repeat(int status, const std::string& why);

/// `detail` must not quote the value, which may be private.
[[noreturn]] void refuse_field(const std::string& field, const std::string& detail);
[[noreturn]] void refuse_stale_revision();
/// `failure` is the member of a transaction that its contract has refused.
[[noreturn]] void refuse_failure(const base::Json& failure);

/// Gives the caller an error of the node as it is.
[[noreturn]] void pass_on(const http::HttpReply& reply);
/// Returns the document of a successful reply.
base::Json read_or_pass_on(const http::HttpReply& reply);

}  // namespace plain_api
