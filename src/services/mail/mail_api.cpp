// SPDX-License-Identifier: Apache-2.0
#include "mail/mail_api.hpp"

#include <fmt/core.h>

#include <utility>

#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "base/loose_json.hpp"
#include "mail/address.hpp"
#include "mail/letters.hpp"
#include "os/random.hpp"
#include "text/saved_text.hpp"

namespace mail {

namespace loose = base::loose;
using base::Json;

namespace {

/// Returns eight digits.
std::string make_code() {
    std::uint64_t number = 0;
    for (const char byte : os::random_bytes(sizeof number))
        number = (number << 8U) | static_cast<unsigned char>(byte);
    return fmt::format("{:08}", number % 100'000'000);
}

/// A limit is not 429, because a client that waits for some seconds would not succeed.
std::optional<api::Response> explain(std::optional<Subscriptions::Refusal> refusal) {
    using enum Subscriptions::Refusal;
    if (!refusal) return std::nullopt;
    const auto conflict = [](std::string why) {
        return api::problem(409, "Conflict", std::move(why));
    };
    switch (*refusal) {
        case too_many_codes:
            return conflict("The node has sent too many codes in the last 24 hours: for this "
                            "wallet, to this mailbox, or in all. Try again tomorrow.");
        case full:
            return conflict(
                fmt::format("The node sends its mail to at most {} people.", kSubscribersMax));
        case no_code: return conflict("The code is no longer valid. Ask for a new one.");
        case wrong_code: return api::bad_request("The code is wrong.");
    }
    std::unreachable();
}

/// Returns the error, if there is one.
std::optional<api::Response> change_subscription(const MailCall& call,
                                                 Subscriptions* subscriptions) {
    if (subscriptions == nullptr)
        return api::problem(
            409, "Conflict",
            "This node sends no mail. Its operator can set that up with --mail-server.");
    const auto wallet = call.request.caller.wallet.value();
    const auto body = base::parse_json(call.request.body).value_or(Json{});
    if (call.what == api::WorkerRequest::unsubscribe_mail) {
        if (!base::has_members(body, {})) return api::bad_request("The body must be {}.");
        subscriptions->unsubscribe(wallet);
        return std::nullopt;
    }
    if (!call.has_right)
        return api::problem(403, "Forbidden",
                            "This node sends mail only to people of its own organisation. Ask at a "
                            "node of yours.");
    if (call.what == api::WorkerRequest::confirm_mail) {
        if (!base::has_members(body, {"code"}) || body.find("code")->string() == nullptr)
            return api::bad_request(R"(The body must be {"code":"12345678"}.)");
        const auto code = text::unwrap_token(loose::text_or_empty(body, "code"));
        return explain(subscriptions->confirm(wallet, code, call.now));
    }
    const auto language = loose::text_or_empty(body, "language");
    if (!base::has_members(body, {"address", "language"}) || !is_language(language))
        return api::bad_request(R"(The body must have `address`, and "en" or "de" as `language`.)");
    const std::string address{text::trim_blanks(loose::text_or_empty(body, "address"))};
    if (!is_address(address))
        return api::bad_request("`address` must be one address such as anna@example.org, with at "
                                "most 254 characters of ASCII.");
    return explain(subscriptions->subscribe({wallet, address, language, make_code()}, call.now));
}

Json describe_subscription(const MailCall& call, const Subscriptions* subscriptions) {
    if (subscriptions == nullptr) return Json::object({{"service", "off"}});
    const auto own = subscriptions->find(call.request.caller.wallet.value(), call.now);
    const char* service = call.is_failing ? "failing" : "on";
    auto json = Json::object({{"service", call.has_right ? service : "other_organisation"}});
    if (!own.address.empty()) {
        json.set("address", own.address);
        json.set("language", own.language);
    }
    if (!own.unconfirmed_address.empty()) json.set("unconfirmed", own.unconfirmed_address);
    if (own.is_refused) json.set("refused", true);
    return json;
}

}  // namespace

bool may_get_mail(const ledger::State& state, const base::WalletId& wallet,
                  const std::optional<base::KeyId>& node) {
    const auto person = ledger::find_wallet(state, wallet);
    const auto own = node ? ledger::find_wallet_by_key(state, *node) : std::nullopt;
    if (!person || person->revoked) return false;
    if (!own || !own->staff) return !person->staff || person->has_role("admin");
    return person->staff ? person->organisation() == own->organisation() : own->has_role("admin");
}

api::Response answer_mail_request(const MailCall& call, Subscriptions* subscriptions) {
    if (!call.request.caller.wallet)
        return api::problem(403, "Forbidden", "Mail belongs to a person. Log in with a wallet.");
    if (call.what != api::WorkerRequest::describe_mail)
        if (auto error = change_subscription(call, subscriptions)) return std::move(*error);
    auto response = api::json_response(describe_subscription(call, subscriptions));
    response.headers.emplace_back("Cache-Control", "no-store");
    return response;
}

}  // namespace mail
