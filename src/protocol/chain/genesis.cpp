// SPDX-License-Identifier: Apache-2.0
#include "chain/genesis.hpp"

#include <set>

#include "base/assert.hpp"
#include "base/work.hpp"
#include "ledger/limits.hpp"
#include "ledger/members.hpp"
#include "ledger/protocol_version.hpp"

namespace chain {

using base::Fault;
using base::Json;
using base::Refusal;

namespace {

/// The keys of all first witnesses, sorted.
std::vector<base::KeyId> first_witnesses(const GenesisOptions& options) {
    std::set<base::KeyId> keys{options.witnesses.begin(), options.witnesses.end()};
    keys.insert(options.founder.id());
    return {keys.begin(), keys.end()};
}

ledger::State genesis_state(const GenesisOptions& options) {
    const ledger::State empty;
    ledger::Overlay changes{&empty};
    const auto added = ledger::add_wallet(changes, options.founder, options.founder_name,
                                          {"admin", "miner", "witness"});
    JOT_ASSERT(added.has_value());
    ledger::write_rules(changes, {options.version, options.params});
    ledger::write_first_finality(changes, first_witnesses(options),
                                 options.params.checkpoint_interval);
    return empty.with(changes.diff());
}

/// Reads the member `witnesses`.  The order is checked when the whole payload is compared.
base::RuleResult<std::vector<base::KeyId>> parse_witnesses(const Json& value) {
    const auto* list = value.array();
    if (list == nullptr || list->size() > ledger::kWitnessesMax)
        return Refusal{Fault::bad_genesis, "witnesses must be a list of at most 64 keys"};
    std::vector<base::KeyId> keys;
    for (const Json& item : *list) {
        const auto id = base::id_from_text<base::KeyId>(item.string() ? *item.string() : "");
        if (!id) return Refusal{Fault::bad_genesis, "witnesses must contain thumbprints of keys"};
        keys.push_back(*id);
    }
    return keys;
}

}  // namespace

Header genesis_header(const GenesisOptions& options) {
    const auto state = genesis_state(options);
    Header header;
    header.iat = options.time;
    header.difficulty = options.difficulty;
    header.work = static_cast<std::uint64_t>(options.difficulty);
    header.entries_root = merkle_root({});
    header.receipts_root = merkle_root({});
    header.state_root = state.state_root();
    header.ledger_root = state.ledger_root();
    header.history_root = merkle_root({});
    Json::Array witnesses;
    for (const auto& key : first_witnesses(options)) witnesses.emplace_back(base::text(key));
    header.network = Json::object({{"founder", Json::object({{"jwk", jose::to_jwk(options.founder)},
                                                             {"name", options.founder_name}})},
                                   {"name", options.name},
                                   {"params", to_json(options.params)},
                                   {"protocol_version", options.version},
                                   {"witnesses", std::move(witnesses)}});
    if (options.is_closed) header.network->set("closed", true);
    return header;
}

base::RuleResult<ValidBlockPtr> validate_genesis(const Block& block,
                                                 ledger::ValidationCache& cache) {
    const BlockToken& token = block.token;
    const auto& network = token.header.network;
    if (token.header.height.value != 0 || !network)
        return Refusal{Fault::bad_genesis, "height must be 0, and the member network is required"};
    if (!base::has_members(*network, {"founder", "name", "params", "protocol_version", "witnesses"},
                           {"closed"}))
        return Refusal{Fault::bad_genesis,
                       "network must have the members founder, name, params, protocol_version and "
                       "witnesses"};
    const Json& founder = *network->find("founder");
    if (!base::has_members(founder, {"jwk", "name"}))
        return Refusal{Fault::bad_genesis, "founder must have the members jwk and name"};
    const auto key = jose::PublicKey::from_jwk(*founder.find("jwk"));
    if (!key) return Refusal{key.fault(), "founder"};
    const auto* version = network->find("protocol_version")->integer();
    if (version == nullptr || !ledger::supports_protocol(*version))
        return Refusal{Fault::bad_genesis, "this program only supports protocol version " +
                                               std::to_string(ledger::highest_protocol_version()) +
                                               " and earlier ones"};
    const auto* name = network->find("name")->string();
    const auto* founder_name = founder.find("name")->string();
    if (name == nullptr || !ledger::is_label(*name) || founder_name == nullptr ||
        !ledger::is_label(*founder_name))
        return Refusal{Fault::bad_genesis,
                       "names must have 1 to 64 characters and no control characters"};
    const auto params = ledger::params_from_json(*network->find("params"));
    if (!params) return params.error();
    if (key->bits() > params->key_bits_max)
        return Refusal{Fault::weak_key, "the key of the founder has more bits than key_bits_max"};
    if (token.jws.kid != key->id())
        return Refusal{Fault::bad_genesis, "kid is not the key of the founder"};
    const auto witnesses = parse_witnesses(*network->find("witnesses"));
    if (!witnesses) return witnesses.error();
    const GenesisOptions options{*name,
                                 *founder_name,
                                 *key,
                                 *params,
                                 token.header.difficulty,
                                 token.header.iat,
                                 *witnesses,
                                 *version,
                                 *version >= 2 && network->find("closed") != nullptr};
    Header expected = genesis_header(options);
    expected.nonce = token.header.nonce;
    if (payload(expected) != token.jws.payload || !block.entries.empty())
        return Refusal{
            Fault::bad_genesis,
            "the payload does not follow from the member network, or the block has entries"};
    if (!base::meets_difficulty(token.work_hash, token.header.difficulty))
        return Refusal{Fault::no_work, "block 0"};
    if (!cache.verifier.verify(token.jws, *key)) return Refusal{Fault::block_signature, "block 0"};
    const auto state = genesis_state(options);
    auto summary = summary_of_state(token, state);
    summary.network = token.id;
    summary.miner_wallet = {key->id().hash};
    summary.history.append(base::view(token.id.hash));
    summary.segments = segment_position(block, nullptr, *params);
    auto body = std::make_shared<BlockBody>(BlockBody{block, {}, state.protocol_changes()});
    return std::make_shared<const ValidBlock>(ExecutedBlock{std::move(summary), std::move(body)},
                                              nullptr, state);
}

std::string network_name(const ValidBlock& genesis) {
    JOT_ASSERT(genesis.header().network.has_value());
    return *genesis.header().network->find("name")->string();
}

bool is_closed(const ValidBlock& genesis) {
    JOT_ASSERT(genesis.header().network.has_value());
    return genesis.header().network->find("closed") != nullptr;
}

}  // namespace chain
