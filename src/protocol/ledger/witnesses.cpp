// SPDX-License-Identifier: Apache-2.0
#include "ledger/witnesses.hpp"

#include <algorithm>
#include <optional>

#include "base/assert.hpp"
#include "ledger/limits.hpp"
#include "ledger/members.hpp"

namespace ledger {

using base::Fault;
using base::Height;
using base::Json;
using base::KeyId;
using base::Refusal;
using base::WalletId;

namespace {

using KeyIds = std::vector<KeyId>;

/// Block 2 registers the wallets of the first witnesses.
constexpr Height kFirstRoleHeight{2};
RecordKey votes_key(Height checkpoint) { return {"finality", std::to_string(checkpoint.value)}; }

bool contains(const KeyIds& sorted, const KeyId& id) {
    return std::ranges::binary_search(sorted, id);
}

KeyIds read_key_ids(const Json& list) {
    KeyIds ids;
    for (const Json& id : *list.array()) ids.push_back(*base::id_from_text<KeyId>(*id.string()));
    return ids;
}

Json key_ids_to_json(const KeyIds& keys) {
    Json::Array ids;
    for (const auto& id : keys) ids.emplace_back(base::text(id));
    return ids;
}

/// The record keys/ID.
struct KeyRecord {
    WalletId wallet;
    std::optional<Json> replaced;  // the key itself, if its wallet has replaced it
};
std::optional<KeyRecord> read_key_record(const contract::RecordView& state, const KeyId& id) {
    const auto record = state.get({"keys", base::text(id)});
    if (!record) return std::nullopt;
    const auto json = base::parse_json(*record);
    const Json* jwk = json->find("jwk");
    return KeyRecord{*base::id_from_text<WalletId>(*json->find("wallet")->string()),
                     jwk == nullptr ? std::nullopt : std::optional{*jwk}};
}

/// Returns true if this is the current key of one of these wallets, which are sorted.
bool is_key_of(const std::vector<WalletId>& wallets, const KeyId& key,
               const contract::RecordView& state) {
    const auto record = read_key_record(state, key);
    return record && !record->replaced && std::ranges::binary_search(wallets, record->wallet);
}

}  // namespace

Finality read_finality(const contract::RecordView& view) {
    const auto json = *base::parse_json(*view.get(kFinalityKey));
    const auto height = [&](const char* name) { return Height{*json.find(name)->integer()}; };
    const auto keys = [&](const char* name) { return read_key_ids(*json.find(name)); };
    return {height("final"),
            height("justified"),
            height("witnesses_changed"),
            *json.find("checkpoint_interval")->integer(),
            *json.find("restarts")->integer(),
            keys("voters"),
            keys("witnesses"),
            keys("candidates")};
}

void write_finality(Overlay& changes, const Finality& finality) {
    changes.put(kFinalityKey,
                Json::object({{"candidates", key_ids_to_json(finality.candidates)},
                              {"checkpoint_interval", finality.checkpoint_interval},
                              {"final", finality.final.value},
                              {"justified", finality.justified.value},
                              {"restarts", finality.restarts},
                              {"voters", key_ids_to_json(finality.voters)},
                              {"witnesses", key_ids_to_json(finality.witnesses)},
                              {"witnesses_changed", finality.witnesses_changed.value}}));
}

void write_first_finality(Overlay& changes, const std::vector<KeyId>& witnesses,
                          std::int64_t checkpoint_interval) {
    write_finality(changes, {{0}, {0}, {0}, checkpoint_interval, 0, witnesses, witnesses, {}});
}

base::Hash finality_hash(const contract::RecordView& view) {
    return base::sha256(*view.get(kFinalityKey));
}

std::vector<KeyId> read_votes(const contract::RecordView& view, Height checkpoint) {
    const auto record = view.get(votes_key(checkpoint));
    if (!record) return {};
    return read_key_ids(*base::parse_json(*record)->find("votes"));
}

void write_votes(Overlay& changes, Height checkpoint, const std::vector<KeyId>& keys) {
    changes.put(votes_key(checkpoint), Json::object({{"votes", key_ids_to_json(keys)}}));
}

void erase_votes(Overlay& changes, Height first, Height last, std::int64_t interval) {
    for (auto height = first.value; height <= last.value; height += interval)
        if (changes.get(votes_key({height}))) changes.erase(votes_key({height}));
}

bool two_thirds(std::size_t votes, std::size_t voters) {
    return voters > 0 && 3 * votes >= 2 * voters;
}

std::optional<VotingKey> find_voting_key(const contract::RecordView& state, const KeyId& id,
                                         ValidationCache& cache) {
    if (const auto wallet = cache.wallets.find_by_key(state, id)) {
        if (wallet->revoked) return std::nullopt;
        return VotingKey{wallet->key, wallet->id, wallet->has_role("witness")};
    }
    const auto record = read_key_record(state, id);
    if (!record || find_wallet(state, record->wallet)->revoked) return std::nullopt;
    const auto key = jose::PublicKey::from_jwk(*record->replaced);
    JOT_ASSERT(key.has_value());
    return VotingKey{*key, record->wallet, false};
}

std::vector<KeyId> keys_that_may_vote(const contract::RecordView& state) {
    std::vector<KeyId> keys;
    for (const auto& id : wallets_with_role(state, "witness"))
        if (const auto wallet = find_wallet(state, id); !wallet->revoked)
            keys.push_back(wallet->key.id());
    for (const auto& voter : read_finality(state).voters) {
        if (std::ranges::find(keys, voter) != keys.end()) continue;
        const auto record = read_key_record(state, voter);
        if (record && !find_wallet(state, record->wallet)->revoked) keys.push_back(voter);
    }
    std::ranges::sort(keys);
    return keys;
}

std::optional<jose::PublicKey> find_registered_key(const contract::RecordView& state,
                                                   const KeyId& id, ValidationCache& cache) {
    if (const auto wallet = cache.wallets.find_by_key(state, id)) return wallet->key;
    const auto record = read_key_record(state, id);
    if (!record) return std::nullopt;
    return *jose::PublicKey::from_jwk(*record->replaced);
}

base::RuleResult<void> verify_vote(const Vote& vote, const jose::PublicKey& key,
                                   ValidationCache& cache) {
    if (cache.votes.contains(vote.id)) return {};
    if (const auto valid = cache.verifier.verify(vote.jws, key); !valid) return valid.fault();
    if (cache.votes.size() >= kCacheMax) cache.votes.erase(cache.votes.begin());
    cache.votes.insert(vote.id);
    return {};
}

void update_witnesses(Overlay& changes, Height height, const Params& params) {
    if (height < kFirstRoleHeight) return;
    const auto before = read_finality(changes);
    auto now = before;
    const auto with_role = wallets_with_role(changes, "witness");
    const auto has_no_role = [&](const KeyId& key) { return !is_key_of(with_role, key, changes); };
    std::erase_if(now.candidates, has_no_role);
    const bool is_stalled = height.value - now.final.value > params.finality_timeout_blocks;
    if (is_stalled || now.witnesses_changed <= now.final) {
        // Keys leave before others enter, the lowest id first.  The last witness stays until
        // another one can take over.
        do {
            const auto leaving = std::ranges::find_if(now.witnesses, has_no_role);
            if (leaving != now.witnesses.end() && now.witnesses.size() > 1) {
                now.witnesses.erase(leaving);
            } else if (!now.candidates.empty()) {
                const auto entering = now.candidates.front();
                now.candidates.erase(now.candidates.begin());
                now.witnesses.insert(std::ranges::lower_bound(now.witnesses, entering), entering);
            } else {
                break;
            }
            now.witnesses_changed = height;
        } while (is_stalled);
    }
    if (is_stalled && now.voters != now.witnesses) {
        now.voters = now.witnesses;
        ++now.restarts;
    }
    if (now != before) write_finality(changes, now);
}

base::RuleResult<void> apply_evidence(const Json& arguments, const TxContext& context,
                                      Overlay& changes, ValidationCache& cache) {
    if (!base::has_members(arguments, {"action", "votes"}) ||
        arguments.find("votes")->array() == nullptr ||
        arguments.find("votes")->array()->size() != 2)
        return Refusal{Fault::bad_arguments, "evidence takes the argument votes, a list of two"};
    std::vector<Vote> votes;
    for (const Json& token : *arguments.find("votes")->array()) {
        if (token.string() == nullptr) return Refusal{Fault::bad_arguments, "/votes"};
        auto vote = parse_vote(*token.string());
        if (!vote) return vote.error();
        votes.push_back(std::move(*vote));
    }
    const auto& id = votes[0].jws.kid;
    if (id != votes[1].jws.kid)
        return Refusal{Fault::bad_evidence, "different keys signed the votes"};
    const auto signer = find_voting_key(changes, id, cache);
    for (const auto& vote : votes) {
        if (vote.network != context.network) return Fault::wrong_network;
        if (!signer) return Fault::unknown_key;
        if (const auto valid = verify_vote(vote, signer->key, cache); !valid) return valid;
    }
    if (!is_equivocation(votes[0], votes[1]))
        return Refusal{Fault::bad_evidence, "an honest witness can sign both votes"};
    // A key that can no longer vote does no harm.  A thief must not be able to remove the witness
    // with it.
    const auto now = read_finality(changes);
    if (!signer->has_role && !contains(now.voters, id) && !contains(now.witnesses, id))
        return Refusal{Fault::bad_evidence, "the key can no longer vote"};
    const auto wallet = find_wallet(changes, signer->wallet);
    if (!wallet->has_role("witness"))
        return Refusal{Fault::bad_evidence, "the wallet does not have the role witness"};
    return remove_role(*wallet, "witness", changes);
}

}  // namespace ledger
