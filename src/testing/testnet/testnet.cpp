// SPDX-License-Identifier: Apache-2.0
#include "testnet/testnet.hpp"

#include <algorithm>
#include <iterator>

#include "base/assert.hpp"
#include "base/base64url.hpp"
#include "base/work.hpp"

namespace testnet {

using base::Json;

std::string sign_tx(jose::Signer& signer, const ledger::TxFields& fields) {
    return jose::sign_token(signer, jose::Typ::transaction, ledger::tx_payload(fields));
}

std::string sign_wallet(jose::Signer& signer, std::string_view name, const base::NetworkId* network,
                        base::Time iat, base::Time exp) {
    return jose::sign_token(signer, jose::Typ::wallet,
                            ledger::wallet_payload(name, signer.key(), network, iat, exp));
}

base::Json set_key(const base::WalletId& wallet, jose::Signer& new_key,
                   const base::NetworkId& network, base::Time iat) {
    const base::Time exp{iat.seconds + 30 * 24 * 60 * 60};
    const auto payload =
        ledger::wallet_payload("new key", new_key.key(), &network, iat, exp, &wallet);
    return ledger::set_key_action(wallet, jose::sign_token(new_key, jose::Typ::wallet, payload));
}

Json register_function(jose::Signer& author, const Json& payload) {
    return ledger::register_function_action(
        jose::sign_token(author, jose::Typ::function, base::write_json(payload)));
}

Json set_roles(const ledger::State& state, const base::WalletId& wallet,
               const std::set<std::string>& roles) {
    const auto found = ledger::find_wallet(state, wallet);
    std::vector<std::string> now;
    if (found) now = found->roles;
    Json::Array give;
    Json::Array take;
    std::ranges::set_difference(roles, now, std::back_inserter(give));
    std::ranges::set_difference(now, roles, std::back_inserter(take));
    return Json::object({{"action", "set_roles"},
                         {"give", std::move(give)},
                         {"take", std::move(take)},
                         {"wallet", base::text(wallet)}});
}

std::string sign_vote(jose::Signer& witness, const base::NetworkId& network,
                      const ledger::Checkpoint& source, const ledger::Checkpoint& target,
                      const base::Hash& finality) {
    return jose::sign_token(witness, jose::Typ::vote,
                            ledger::vote_payload(network, source, target, finality));
}

std::string sign_vote(jose::Signer& witness, const chain::ValidBlock& target) {
    return jose::sign_token(witness, jose::Typ::vote, chain::vote_payload(target));
}

std::string make_block_token(const chain::Header& header, const base::KeyId& miner,
                             jose::Signer& signer, bool has_work, bool is_follow_up) {
    const auto attempts = chain::attempts_needed(header, is_follow_up);
    // Only the end of the nonce changes between two attempts, so the rest is encoded once.
    const auto front = chain::payload_before_nonce(header);
    const auto padded = front + std::string((3 - front.size() % 3) % 3, 'A');
    const auto fixed = chain::draft_protected_header(miner) + base::base64url(padded);
    for (std::int64_t n = 100'000'000;; ++n) {
        const auto input = fixed + base::base64url("AAAAAAA" + std::to_string(n) + "\"}");
        if (base::meets_difficulty(base::sha256(input), attempts) == has_work)
            return jose::sign_input(signer, input);
    }
}

chain::Block make_block(const chain::Draft& draft, jose::Signer& signer) {
    auto token = chain::parse_block_token(
        make_block_token(draft.header, draft.miner, signer, true, draft.is_follow_up));
    JOT_ASSERT(token.has_value());
    return {std::move(*token), draft.entries};
}

chain::ValidBlockPtr make_genesis(const chain::GenesisOptions& options, jose::Signer& founder,
                                  ledger::ValidationCache& cache) {
    const chain::Draft draft{{}, founder.key().id(), chain::genesis_header(options), {}};
    auto genesis = chain::validate_genesis(make_block(draft, founder), cache);
    JOT_ASSERT(genesis.has_value());
    return std::move(*genesis);
}

void mine(chain::Chain& chain, const std::vector<std::string>& entries, base::Time time,
          jose::Signer& miner, ledger::ValidationCache& cache) {
    const auto draft = chain::draft_block(chain.tip(), entries, time, miner.key().id(), cache);
    JOT_ASSERT(draft.entries.size() == entries.size());
    JOT_ASSERT(chain.add(make_block(draft, miner), time, cache).has_value());
}

std::unique_ptr<chain::Chain> create_network(const chain::GenesisOptions& options,
                                             jose::Signer& founder,
                                             const std::vector<Json>& functions,
                                             const std::vector<Wallet>& wallets,
                                             ledger::ValidationCache& cache) {
    auto chain = std::make_unique<chain::Chain>(make_genesis(options, founder, cache));
    std::int64_t seq = 0;
    const auto mine_actions = [&](const std::vector<Json>& actions, base::Time time) {
        const base::Time exp{time.seconds + kTxSeconds};
        std::vector<std::string> entries;
        entries.reserve(actions.size());
        for (const auto& action : actions)
            entries.push_back(
                sign_tx(founder, {chain->genesis()->network, ++seq, time, exp, {action}}));
        mine(*chain, entries, time, founder, cache);
    };

    std::vector<Json> actions;
    for (const auto& payload : functions) actions.push_back(register_function(founder, payload));
    mine_actions(actions, {options.time.seconds + 1});

    actions.clear();
    const base::Time time{options.time.seconds + 2};
    for (const auto& wallet : wallets) {
        const auto token = sign_wallet(*wallet.signer, wallet.name, nullptr, options.time,
                                       {time.seconds + kTxSeconds});
        actions.push_back(ledger::register_wallet_action(token, wallet.roles));
    }
    mine_actions(actions, time);
    return chain;
}

std::string sign_staff(jose::Signer& signer, std::string_view name, std::string_view organisation,
                       const base::NetworkId& network, base::Time iat, ledger::Post post) {
    return sign_consent(signer, name, ledger::staff_subject(organisation, post), network, iat);
}

std::string sign_consent(jose::Signer& signer, std::string_view name, const std::string& subject,
                         const base::NetworkId& network, base::Time iat) {
    const base::Time exp{iat.seconds + (std::int64_t{30} * 24 * 60 * 60)};
    auto payload =
        *base::parse_json(ledger::wallet_payload(name, signer.key(), &network, iat, exp));
    payload.set("sub", subject);
    return jose::sign_token(signer, jose::Typ::wallet, base::write_json(payload));
}

ContractActions sign_contract(jose::Signer& admin, base::Json payload, const std::string& source,
                              const std::vector<base::Json>& functions) {
    using base::Json;
    const auto sign = [&](jose::Typ typ, Json content) {
        content.set("iat", 0);
        return jose::sign_token(admin, typ, base::write_json(content));
    };
    ContractActions actions;
    actions.uploads.push_back(Json::object({{"action", "contract.upload"}, {"source", source}}));
    Json::Array ids;
    for (const auto& function : functions) {
        const auto token = sign(jose::Typ::function, function);
        ids.emplace_back(base::hex(base::sha256(token)));
        actions.uploads.push_back(Json::object({{"action", "contract.upload"}, {"token", token}}));
    }
    payload.set("functions", std::move(ids));
    payload.set("source", base::hex(base::sha256(source)));
    actions.registration = Json::object(
        {{"action", "contract.register"}, {"token", sign(jose::Typ::contract, payload)}});
    return actions;
}

}  // namespace testnet
