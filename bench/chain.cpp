// SPDX-License-Identifier: Apache-2.0
#include "bench/chain.hpp"

#include <algorithm>
#include <span>

#include "base/assert.hpp"
#include "contract/disclosure.hpp"
#include "contracts.hpp"
#include "testnet/testnet.hpp"
#include "tests/keys/test_keys.hpp"

namespace bench {

using base::Json;

namespace {

Json action(std::int64_t number) {
    const auto tag = std::to_string(number);
    const auto item = [](std::string id, const Json& name) {
        return Json::object(
            {{"department", "Computer Science"}, {"id", std::move(id)}, {"name", name}});
    };
    if (number % 4 == 0)
        return Json::object(
            {{"action", "register_student"},
             {"student", item("S" + tag, contract::sealed_value(contract::digest_of(tag)))}});
    if (number % 4 == 1)
        return Json::object(
            {{"action", "add_course"}, {"course", item("C" + tag, "Blockchain Technology")}});
    if (number % 4 == 2)
        return Json::object(
            {{"action", "vote_proposal"},
             {"proposal", Json::object({{"description", "Increase funding"}, {"id", "P" + tag}})}});
    return Json::object(
        {{"action", "generate_nft"},
         {"nft", Json::object({{"id", "NFT" + tag},
                               {"metadata", Json::object({{"artist", "Alice"},
                                                          {"creation_date", "2024-11-23"},
                                                          {"description", "A rare piece"}})},
                               {"name", "RareArt"}})}});
}

}  // namespace

Network::Network(std::vector<std::unique_ptr<jose::Signer>> wallet_keys) {
    for (const char* name : {"founder", "alice", "bob", "carol", "dave"})
        keys_.push_back(test_keys::signer(name));
    keys_.resize(std::max(keys_.size(), 1 + wallet_keys.size()));
    std::ranges::move(wallet_keys, keys_.begin() + 1);
    seqs_.resize(keys_.size());
    std::vector<Json> functions;
    for (const auto& payload : programs::contract_payloads()) {
        functions.push_back(*base::parse_json(payload));
        functions.back().set("iat", testnet::kStart);
    }
    std::vector<testnet::Wallet> wallets;
    for (std::size_t i = 1; i < keys_.size(); ++i)
        wallets.push_back({keys_[i].get(), "wallet " + std::to_string(i), {"miner", "registrar"}});
    ledger::Params params;
    params.interval_seconds = 1;  // the interval of these blocks, so the difficulty stays low
    params.difficulty_min = 64;
    chain_ = testnet::create_network(
        {"benchmark", "founder", signer(0).key(), params, 64, {testnet::kStart}}, signer(0),
        functions, wallets, cache_);
}

base::Time Network::next_time() const { return {tip()->header().iat.seconds + 1}; }

std::vector<std::string> Network::transactions(std::int64_t count) {
    const auto iat = next_time();
    const base::Time exp{iat.seconds + testnet::kTxSeconds};
    std::vector<std::string> tokens;
    for (std::int64_t i = 0; i < count; ++i) {
        const auto wallet = 1 + static_cast<std::size_t>(i) % (keys_.size() - 1);
        tokens.push_back(
            testnet::sign_tx(signer(wallet), {tip()->network, ++seqs_[wallet], iat, exp,
                                              std::vector<Json>(1, action(transactions_++))}));
    }
    return tokens;
}

std::vector<std::string> Network::entries_for(const std::vector<Json>& actions,
                                              std::size_t per_transaction) {
    std::vector<std::string> entries;
    if (tip()->height().value % tip()->params().checkpoint_interval == 0)
        entries.push_back(testnet::sign_vote(signer(0), *tip()));
    auto seq = ledger::last_seq(tip()->state, {signer(1).key().id().hash}).seq;
    for (std::span rest{actions}; !rest.empty();) {
        const auto part = rest.first(std::min(per_transaction, rest.size()));
        rest = rest.subspan(part.size());
        entries.push_back(
            testnet::sign_tx(signer(1), {tip()->network, ++seq, next_time(), next_time(),
                                         std::vector<Json>(part.begin(), part.end())}));
    }
    return entries;
}

chain::Draft Network::draft(const std::vector<std::string>& entries) {
    auto made = chain::draft_block(tip(), entries, next_time(), signer(1).key().id(), cache_);
    JOT_ASSERT(made.entries.size() == entries.size());
    return made;
}

chain::Block Network::block(const std::vector<std::string>& entries) {
    return testnet::make_block(draft(entries), signer(1));
}

void Network::resume_at(const chain::ValidBlockPtr& saved) {
    chain_ = std::make_unique<chain::Chain>(chain_->genesis());
    chain_->resume_at(saved);
}

std::string Network::genesis_file() const {
    return tip()->text_at({0}) + tip()->text_at({1}) + tip()->text_at({2});
}

void Network::add(chain::Block block) {
    const base::Time now = block.token.header.iat;
    JOT_ASSERT(chain_->add(std::move(block), now, cache_).has_value());
}

}  // namespace bench
