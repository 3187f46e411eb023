// SPDX-License-Identifier: Apache-2.0
// For tests: a network in memory, with the keys of tests/keys and difficulty 256.
#pragma once
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/assert.hpp"
#include "base/base64url.hpp"
#include "contract/ports.hpp"
#include "testnet/testnet.hpp"
#include "tests/keys/test_keys.hpp"

namespace chain {

using testnet::kStart;

/// The action `note`, see note_payload.
inline base::Json note(const std::string& text) {
    return base::Json::object({{"action", "note"}, {"text", text}});
}

/// A chain with the functions `note` and `deny` in block 1 and the wallets alice (a miner) and bob
/// in block 2.  The founder is the only admin and witness.  The keys of carol and dave are not
/// registered.  The first free `seq` of the founder is 5.
class TestNetwork {
  public:
    explicit TestNetwork(ledger::Params params = {}, std::int64_t version = 1) {
        for (const char* name : {"founder", "alice", "bob", "carol", "dave"})
            signers_[name] = test_keys::signer(name);
        // The blocks follow each other in this interval, so the difficulty stays at 256.
        params.interval_seconds = 1;
        const GenesisOptions options{"test",   "founder", key("founder"), params, 256,
                                     {kStart}, {},        version};
        chain = testnet::create_network(
            options, signer("founder"), {note_payload(1, false), note_payload(1, true)},
            {{&signer("alice"), "alice", {"miner"}}, {&signer("bob"), "bob", {}}}, cache);
    }

    jose::Signer& signer(const std::string& name) { return *signers_.at(name); }
    const jose::PublicKey& key(const std::string& name) { return signer(name).key(); }
    [[nodiscard]] base::Time next_time() const { return {chain->tip()->header().iat.seconds + 1}; }

    /// Returns a signed transaction that is valid for ten minutes from the time of the tip on.
    std::string tx(const std::string& who, std::int64_t seq, std::vector<base::Json> actions) {
        const auto iat = chain->tip()->header().iat;
        return tx(who, {network(), seq, iat, {iat.seconds + 600}, std::move(actions)});
    }
    std::string tx(const std::string& who, const ledger::TxFields& fields) {
        return testnet::sign_tx(signer(who), fields);
    }
    /// `has_aud`: whether the token names the network.  It is valid for `days` from the time `from`
    /// on.
    std::string wallet_token(const std::string& who, bool has_aud = false, std::int64_t days = 30,
                             std::int64_t from = kStart) {
        const auto id = has_aud ? network() : base::NetworkId{};
        return testnet::sign_wallet(signer(who), who, has_aud ? &id : nullptr, {from},
                                    {from + days * 24 * 60 * 60});
    }
    std::string register_wallet_tx(const std::string& who, std::set<std::string> roles,
                                   std::int64_t seq) {
        return tx("founder", seq, {ledger::register_wallet_action(wallet_token(who), roles)});
    }
    std::string register_function_tx(const base::Json& payload, std::int64_t seq) {
        return tx("founder", seq, {testnet::register_function(signer("founder"), payload)});
    }
    [[nodiscard]] base::NetworkId network() const { return chain->genesis()->id(); }

    /// Mines and signs a block token with this header.  With `work` = false, the token does not
    /// meet the difficulty.
    std::string make_block_token(const Header& header, const std::string& who, bool work = true) {
        return testnet::make_block_token(header, key(who).id(), signer(who), work);
    }
    Block make_block(const Header& header, std::vector<std::string> entries, const std::string& who,
                     bool work = true) {
        auto token = parse_block_token(make_block_token(header, who, work));
        JOT_ASSERT(token.has_value());
        return {std::move(*token), std::move(entries)};
    }
    /// Makes a valid block without adding it.  `after`: seconds after the parent.
    Block block_on(const ValidBlockPtr& parent, const std::vector<std::string>& entries,
                   const std::string& who = "founder", std::int64_t after = 1) {
        const base::Time time{parent->header().iat.seconds + after};
        auto draft = draft_block(parent, entries, time, key(who).id(), cache);
        return make_block(draft.header, draft.entries, who);
    }
    /// Does the same for a follow-up block, without checking that one is allowed.
    Block follow_up_on(const ValidBlockPtr& parent, const std::vector<std::string>& entries = {},
                       const std::string& who = "founder") {
        auto draft = draft_block(parent, entries, earliest_time(*parent), key(who).id(), cache);
        make_follow_up(draft);
        return testnet::make_block(draft, signer(who));
    }
    /// Returns a valid vote for this checkpoint.
    std::string vote(const std::string& who, const ValidBlock& target) {
        return testnet::sign_vote(signer(who), target);
    }
    std::string vote(const std::string& who, const ledger::Checkpoint& source,
                     const ledger::Checkpoint& target) {
        const auto block = chain->find(target.id);
        return testnet::sign_vote(signer(who), network(), source, target,
                                  block == nullptr ? base::Hash{}
                                                   : ledger::finality_hash(block->state));
    }
    /// The action that gives a wallet exactly these roles.
    base::Json set_roles(const std::string& who, std::set<std::string> roles) {
        return testnet::set_roles(chain->tip()->state, {key(who).id().hash}, std::move(roles));
    }
    /// The action that replaces the key of the wallet `who` with the key named `new_key`.
    base::Json set_key(const std::string& who, const std::string& new_key) {
        return testnet::set_key({key(who).id().hash}, signer(new_key), network(), {kStart});
    }
    base::RuleResult<ValidBlockPtr> add(Block block) {
        return chain->add(std::move(block), now, cache);
    }
    /// Adds a block on the tip.
    base::RuleResult<ValidBlockPtr> mine(const std::vector<std::string>& entries,
                                         const std::string& who = "founder") {
        return add(block_on(chain->tip(), entries, who));
    }
    /// Returns the rule that a next block with this entry breaks.
    base::Fault entry_fault(const std::string& entry) {
        const auto done = execute(chain->tip(), next_time(), {entry}, OnFault::stop, cache);
        JOT_ASSERT(!done.has_value());
        return done.fault();
    }

    /// Returns the payload of the function `note`, which writes its argument `text` to the record
    /// notes/k and emits an event.  If `denies` is true, returns that of `deny`, which refuses with
    /// `text` as the reason.
    static base::Json note_payload(std::int64_t version, bool denies) {
        const auto port = [](const char* name) {
            return static_cast<std::int64_t>(contract::latest_port_list().find(name)->port);
        };
        oisc::Image image;
        // The numbers from 100 on stand for the data cells after the code.
        std::vector<std::vector<std::int64_t>> code{{port("ARGS"), port("X")},
                                                    {100, port("FIELD")}};
        if (denies)
            code.push_back({port("R"), port("FAIL")});
        else
            code.insert(code.end(), {{101, port("X")},
                                     {102, port("Y")},
                                     {port("R"), port("PUT")},
                                     {103, port("X")},
                                     {port("R"), port("EMIT")},
                                     {104, 104, -1}});
        const auto end = static_cast<std::int64_t>(code.size()) * 3;
        for (auto& instruction : code) {
            if (instruction.size() == 2)
                instruction.push_back(static_cast<std::int64_t>(image.cells.size()) + 3);
            for (auto cell : instruction)
                image.cells.push_back(cell >= 100 ? end + cell - 100 : cell);
        }
        image.code = end + 4;
        image.constants = {"text", "notes", "k", "Noted"};
        for (std::int64_t handle = 1; handle <= 4; ++handle) image.cells.push_back(handle);
        image.cells.push_back(0);
        const auto text = base::Json::object({{"maxLength", 100}, {"type", "string"}});
        return base::Json::object(
            {{"cells", 64},
             {"collections", base::Json::Array{"notes"}},
             {"gas_max", 10'000},
             {"iat", 0},
             {"image", base::base64url(oisc::encode(image))},
             {"name", denies ? "deny" : "note"},
             {"params", base::Json::object({{"additionalProperties", false},
                                            {"properties", base::Json::object({{"text", text}})},
                                            {"required", base::Json::Array{"text"}},
                                            {"type", "object"}})},
             {"roles", base::Json::Array{}},
             {"version", version}});
    }

    ledger::ValidationCache cache;
    std::unique_ptr<Chain> chain;
    base::Time now{kStart + 1'000};

  private:
    std::map<std::string, std::unique_ptr<jose::Signer>> signers_;
};

}  // namespace chain
