// SPDX-License-Identifier: Apache-2.0
#include "oidc/endpoints.hpp"

#include <optional>
#include <system_error>
#include <vector>

#include "base/base64.hpp"
#include "base/percent.hpp"
#include "http/outside_request.hpp"
#include "oidc/answers.hpp"
#include "oidc/provider_text.hpp"
#include "os/whole_file.hpp"
#include "text/input_limits.hpp"
#include "text/saved_text.hpp"

namespace oidc {

namespace {

/// A `form` makes it a POST request.
Result<http::HttpReply> send_request(const std::string& url, std::vector<std::string> headers,
                                     const std::string& form, const std::stop_token& stop) {
    constexpr std::size_t kAnswerBytesMax = 256 * text::kKiB;
    headers.emplace_back("Accept: application/json");
    const auto provider = "The provider at " + http::outside_host(url).value_or("");
    try {
        http::OutsideConnection connection{url, {kAnswerBytesMax, Provider::kRequestSeconds}};
        auto reply = form.empty() ? connection.get(headers, stop)
                                  : connection.post({"application/x-www-form-urlencoded", form},
                                                    std::move(headers), stop);
        if (reply.is_cut)
            return fail(Failure::Kind::misconfigured, provider + " has sent more than 256 KiB.");
        return http::HttpReply{std::move(reply)};
    } catch (const http::ConnectionError& error) {
        return fail(Failure::Kind::unavailable, provider + " cannot be reached. " + error.what());
    }
}

Result<base::Json> fetch_document(const std::string& url, const std::stop_token& stop) {
    const auto reply = send_request(url, {}, {}, stop);
    if (!reply) return std::unexpected{reply.error()};
    return read_document(*reply, "The provider's address " + quote(url));
}

Result<Metadata> fetch_metadata(const std::string& issuer, const std::stop_token& stop) {
    const auto document = fetch_document(write_discovery_url(issuer), stop);
    if (!document) return std::unexpected{document.error()};
    return read_metadata(*document, issuer);
}

/// Without the file, the node is a public client, which only PKCE protects.
Result<std::string> read_client_secret(const std::string& path) {
    try {
        const auto content = os::read_file(path, text::kLineLimit.bytes).value_or("");
        return std::string{text::trim_blanks(text::decode_saved_text(content))};
    } catch (const std::system_error& error) {
        return fail(Failure::Kind::misconfigured,
                    "The client secret cannot be read: " + error.code().message() +
                        ". Store it again with `jotchain sign-on secret`.");
    }
}

}  // namespace

Result<Metadata> Endpoints::discover(std::int64_t now, const std::stop_token& stop) {
    if (const std::scoped_lock lock{mutex_}; metadata_.is_current(now)) return metadata_.value;
    auto metadata = fetch_metadata(settings_->issuer, stop);
    const std::scoped_lock lock{mutex_};
    if (metadata) metadata_ = {*metadata, now + kKeepSeconds};
    return metadata;
}

Result<void> Endpoints::check(const std::stop_token& stop) const {
    const auto metadata = fetch_metadata(settings_->issuer, stop);
    if (!metadata) return std::unexpected{metadata.error()};
    return {};
}

Result<base::Json> Endpoints::request_tokens(const Metadata& metadata, const Parameters& form,
                                             const std::stop_token& stop) {
    const auto secret = read_client_secret(settings_->secret_file);
    if (!secret) return std::unexpected{secret.error()};
    const auto basic = base::base64(base::percent_encode(settings_->client_id) + ':' +
                                    base::percent_encode(*secret));
    std::vector secrets{*secret, basic};
    for (const auto& [name, value] : form)
        if (name != "grant_type" && name != "redirect_uri") secrets.push_back(value);

    const auto ask = [&](bool in_form) -> Result<base::Json> {
        auto body = form;
        std::vector<std::string> headers;
        if (in_form)
            body.emplace_back("client_id", settings_->client_id);
        else
            headers.push_back("Authorization: Basic " + basic);
        if (in_form && !secret->empty()) body.emplace_back("client_secret", *secret);
        const auto reply = send_request(metadata.token_url, headers, write_parameters(body), stop);
        if (!reply) return std::unexpected{reply.error()};
        return read_tokens(*reply, form.front().second == "refresh_token", secrets);
    };
    if (secret->empty() || !metadata.takes_basic) return ask(true);
    // A provider can offer both ways, and allow each client only one.
    const bool in_form = metadata.takes_form && prefers_form_;
    auto tokens = ask(in_form);
    if (tokens || tokens.error().kind != Failure::Kind::misconfigured || !metadata.takes_form)
        return tokens;
    auto again = ask(!in_form);
    if (again) prefers_form_ = !in_form;
    // Some providers use the code up at the first attempt, and then hide the cause.
    return again || again.error().kind == Failure::Kind::unavailable ? again : tokens;
}

Result<void> Endpoints::verify(const Metadata& metadata, const Signature& signature,
                               std::int64_t now, const std::stop_token& stop) {
    std::optional<Verdict> verdict;
    bool may_fetch = true;
    if (const std::scoped_lock lock{mutex_}; keys_.is_current(now)) {
        verdict = verify_signature(signature, keys_.value);
        may_fetch = verdict != Verdict::valid && refetches_.take(kRefetchSeconds, now * 1'000);
    }
    if (may_fetch) {
        auto keys = fetch_document(metadata.keys_url, stop);
        if (!keys) return std::unexpected{keys.error()};
        verdict = verify_signature(signature, *keys);
        const std::scoped_lock lock{mutex_};
        keys_ = {std::move(*keys), now + kKeepSeconds};
    }
    if (verdict == Verdict::valid) return {};
    if (verdict == Verdict::invalid)
        return fail(Failure::Kind::refused, "The provider's ID token has a wrong signature.");
    const auto reason = "The provider's ID token names the key " + quote(signature.key_id);
    if (may_fetch)
        return fail(Failure::Kind::refused,
                    reason + ", which the provider does not publish, or which is too weak.");
    return fail(Failure::Kind::unavailable, reason + ", which is unknown. Try again in a minute.");
}

Result<base::Json> Endpoints::request_userinfo(const Metadata& metadata, const std::string& token,
                                               Failure::Kind if_denied,
                                               const std::stop_token& stop) {
    if (!is_printable(token))
        return fail(Failure::Kind::misconfigured, "The provider has given no valid access token.");
    const auto reply =
        send_request(metadata.userinfo_url, {"Authorization: Bearer " + token}, {}, stop);
    if (!reply) return std::unexpected{reply.error()};
    auto claims = read_document(*reply, "The provider's UserInfo endpoint");
    if (reply->status == 401) claims.error().kind = if_denied;
    return claims;
}

}  // namespace oidc
