// SPDX-License-Identifier: Apache-2.0
#include "sign_on/signing.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "base/loose_json.hpp"
#include "jose/value_jwe.hpp"
#include "ledger/actions.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/functions.hpp"
#include "ledger/organisations/organisation.hpp"
#include "os/random.hpp"
#include "registers/action_description.hpp"
#include "registers/catalog.hpp"

namespace sign_on {

namespace loose = base::loose;
using base::Json;

namespace {

/// A miner whose clock is behind would not take a token from now.
constexpr std::int64_t kMinerLagSeconds = 300;

Json read_signed_part(std::string_view part) {
    constexpr std::size_t kValuesMax = 200'000;
    const auto text = base::base64url_decode(part).value_or("");
    return base::has_at_most_values(text, kValuesMax) ? base::parse_json(text).value_or(Json{})
                                                      : Json{};
}

bool is_sign_off(const std::string& function, const ledger::State& state) {
    auto owner = registers::find_register(state, ledger::function_owner(state, function));
    return registers::ActionDescription{std::move(owner), function}.verb() == registers::Verb::sign;
}

}  // namespace

std::int64_t next_seq_of(const engine::View& view, const base::WalletId& wallet) {
    const auto* after_pending = view.next_seq.find(wallet.hash);
    return after_pending != nullptr ? *after_pending
                                    : ledger::last_seq(view.tip->state, wallet).seq + 1;
}

std::string sign_transaction(jose::Signer& key, const base::NetworkId& network, std::int64_t seq,
                             Json::Array actions, base::Time now, std::string_view mark) {
    auto payload = ledger::tx_payload({network,
                                       seq,
                                       {now.seconds - kMinerLagSeconds},
                                       {now.seconds + kHeldTransactionSeconds},
                                       std::move(actions)});
    // The payload has no member for a nonce, so random whitespace follows it.
    for (const char byte : os::random_bytes(24)) payload += " \t\n\r"[byte & 3];
    return jose::sign_token(key, jose::Typ::transaction, payload.append(mark));
}

std::string sign_staff_request(jose::Signer& key, const std::string& name,
                               const std::string& organisation, const base::NetworkId& network,
                               base::Time now) {
    constexpr std::int64_t kLifetime = std::int64_t{30} * 24 * 60 * 60;
    auto payload = base::parse_json(ledger::wallet_payload(name, key.key(), &network,
                                                           {now.seconds - kMinerLagSeconds},
                                                           {now.seconds + kLifetime}))
                       .value();
    payload.set("sub", ledger::held_subject(organisation));
    return jose::sign_token(key, jose::Typ::wallet, base::write_json(payload));
}

bool is_privileged(const ledger::Wallet& wallet) {
    return wallet.staff->is_manager || std::ranges::any_of(wallet.roles, ledger::is_network_role);
}

Result<bool> check_actions(const Json::Array& actions, const ledger::State& state) {
    std::set<std::string> names;
    for (const Json& action : actions) names.insert(loose::text_or_empty(action, "action"));
    // The actions of later versions of the protocol have a dot, so they are no names.
    if (std::ranges::any_of(names, [](const std::string& name) {
            return !contract::is_name(name) || ledger::find_protocol_action(name) != nullptr;
        }))
        return refuse(Reason::not_allowed, "The node signs only actions of contracts. All other "
                                           "actions need a wallet with an own key.");
    return std::ranges::any_of(names, [&](const auto& name) { return is_sign_off(name, state); });
}

Result<void> check_signing_input(std::string_view input, const ledger::Wallet& wallet,
                                 const base::NetworkId& network) {
    const auto dot = input.find('.');
    const auto header = read_signed_part(input.substr(0, dot));
    const auto payload = dot == input.npos ? Json{} : read_signed_part(input.substr(dot + 1));
    const auto typ = loose::text_or_empty(header, "typ");
    const auto kid = loose::text_or_empty(header, "kid");
    const auto own = base::text(wallet.key.id());
    const bool is_journal = typ == "import-journal+jwt" && kid == own &&
                            base::has_members(payload, {"action", "aud", "file"}) &&
                            loose::text_or_empty(payload, "aud") == network.hex();
    const bool is_proof = typ == "proof+jwt" && kid == own &&
                          loose::text_or_empty(payload, "iss") == own &&
                          loose::member_or_null(payload, "jwk") == jose::to_jwk(wallet.key);
    const bool is_credential =
        typ == "JWT" && kid.ends_with("/key-" + own + ".json") && wallet.has_role("registrar") &&
        std::ranges::contains(loose::list_texts(payload, "type"), "OpenBadgeCredential");
    if (base::has_members(header, {"alg", "kid", "typ"}) &&
        loose::text_or_empty(header, "alg") == "RS256" && (is_journal || is_proof || is_credential))
        return {};
    return refuse(Reason::not_allowed, "The node signs only the journal of an import, a proof, and "
                                       "the credential of a registrar.");
}

std::string make_ticket(std::string_view token, const jose::Secret& key) {
    return jose::encrypt_directly(token, key, os::random_bytes);
}

bool has_ticket(std::string_view submission) {
    return std::ranges::count(submission.substr(0, submission.find('~')), '.') == 4;
}

Result<std::string> open_ticket(std::string_view submission, const base::WalletId& wallet,
                                const jose::Secret& key) {
    const auto ticket = submission.substr(0, submission.find_first_of("~\n"));
    auto token = jose::decrypt_directly(ticket, key).value_or("");
    const auto header = jose::peek_header(token);
    if (!header || header->kid.hash != wallet.hash)
        return refuse(Reason::not_allowed, "This node has not made the ticket for this wallet.");
    return token.append(submission.substr(ticket.size()));
}

}  // namespace sign_on
