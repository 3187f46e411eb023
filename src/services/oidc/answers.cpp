// SPDX-License-Identifier: Apache-2.0
#include "oidc/answers.hpp"

#include <fmt/core.h>

#include <string_view>
#include <utility>

#include "base/loose_json.hpp"
#include "base/percent.hpp"
#include "oidc/provider_text.hpp"

namespace oidc {

namespace {

bool is_temporary(int status) { return status == 408 || status == 429 || status >= 500; }

std::string hide_secrets(std::string text, const std::vector<std::string>& secrets) {
    constexpr std::string_view kMask = "***";
    for (const auto& secret : secrets) {
        if (secret.empty() || !base::is_utf8(secret)) continue;
        for (const auto& spelling : {secret, base::percent_encode(secret)})
            for (auto at = text.find(spelling); at != std::string::npos;
                 at = text.find(spelling, at + kMask.size()))
                text.replace(at, spelling.size(), kMask);
    }
    return text;
}

}  // namespace

Result<base::Json> read_document(const http::HttpReply& reply, const std::string& what) {
    using enum Failure::Kind;
    if (reply.status != 200)
        return fail(is_temporary(reply.status) ? unavailable : misconfigured,
                    fmt::format("{} has answered with the status {}.", what, reply.status));
    auto document = parse_provider_json(reply.body);
    if (!document) return fail(misconfigured, what + " has not answered with a JSON object.");
    return std::move(*document);
}

Result<base::Json> read_tokens(const http::HttpReply& reply, bool is_refresh,
                               const std::vector<std::string>& secrets) {
    using enum Failure::Kind;
    const auto body = parse_provider_json(reply.body).value_or(base::Json{});
    const auto error = base::loose::text_or_empty(body, "error");
    // Dex answers like this if its connector no longer finds the person.
    const bool is_deleted = is_refresh && reply.status == 500 && error == "invalid_request";
    // A proxy or a firewall gives no `error`, and must not end a session.
    if ((is_temporary(reply.status) && !is_deleted) ||
        (error.empty() && reply.status != 400 && reply.status != 401))
        return read_document(reply, "The provider's token endpoint");
    auto said = error.empty() ? std::to_string(reply.status) : error;
    if (const auto more = base::loose::text_or_empty(body, "error_description"); !more.empty())
        said += ": " + more;
    said = quote(hide_secrets(std::move(said), secrets));
    if (error == "temporarily_unavailable" || error == "server_error")
        return fail(unavailable, "The provider has answered with " + said + '.');
    if (error == "invalid_client" || error == "unauthorized_client" ||
        (reply.status == 401 && error != "invalid_grant"))
        return fail(misconfigured, "The provider has refused this node as its client: " + said +
                                       ". Check sign_on_client_id. If the client secret has "
                                       "expired, store a new one with `jotchain sign-on secret`.");
    if (!is_refresh)
        return fail(refused, "The provider has refused the code: " + said + ". Sign in again.");
    // Not only invalid_grant ends a session: Dex says invalid_request, and Entra has more codes.
    Failure failure{ended, "The provider has ended the session: " + said + '.'};
    failure.is_replaced = error == "invalid_request" && said.contains("already been claimed");
    return std::unexpected{std::move(failure)};
}

}  // namespace oidc
