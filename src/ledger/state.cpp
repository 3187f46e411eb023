// SPDX-License-Identifier: Apache-2.0
#include "ledger/state.hpp"

#include <algorithm>

#include "base/assert.hpp"

namespace ledger {

namespace {

constexpr std::size_t kWalletCacheMax = 10'000;

/// Parses a record that the protocol has written, so it is valid.
base::Json parse_record(std::string_view text) {
    auto json = base::parse_json(text);
    JOT_ASSERT(json.has_value());
    return std::move(*json);
}

Wallet read_wallet(const base::WalletId& id, std::string_view record) {
    const auto json = parse_record(record);
    const auto key = jose::PublicKey::from_jwk(*json.find("jwk"));
    JOT_ASSERT(key.has_value());
    Wallet wallet{id, *json.find("name")->string(), *key, {}, std::nullopt};
    for (const base::Json& role : *json.find("roles")->array())
        wallet.roles.push_back(*role.string());
    if (const auto* revoked = json.find("revoked")) wallet.revoked = *revoked->integer();
    return wallet;
}

/// Returns the wallet that a record keys/THUMBPRINT names.
base::WalletId read_wallet_id(std::string_view key_record) {
    const auto id =
        base::id_from_text<base::WalletId>(*parse_record(key_record).find("wallet")->string());
    JOT_ASSERT(id.has_value());
    return *id;
}

}  // namespace

base::Hash RecordHasher::leaf(const base::Hash& key, const Record& record) {
    return base::sha256_of(
        {std::string_view{"\0", 1}, base::view(key), base::view(base::sha256(record.text))});
}

base::Hash RecordHasher::node(const Hash& left, const Hash& right) {
    return base::sha256_of({"\x01", base::view(left), base::view(right)});
}

base::Hash key_hash(const RecordKey& key) {
    return base::sha256_of({key.collection, std::string_view{"\0", 1}, key.key});
}

class StateVersion {
  public:
    using RecordTrie = Trie<Record, RecordHasher>;
    [[nodiscard]] const RecordTrie& trie_of(std::string_view collection) const {
        return contract::is_protocol_collection(collection) ? protocol : contracts;
    }
    RecordTrie protocol;
    RecordTrie contracts;
    RecordDiff protocol_changes = {};
};

State::State() : version_{std::make_shared<StateVersion>()} {}

base::Hash State::state_root() const { return version_->contracts.root_hash(); }

base::Hash State::ledger_root() const { return version_->protocol.root_hash(); }

std::optional<std::string_view> State::get(const RecordKey& key) const {
    const Record* record = version_->trie_of(key.collection).find(key_hash(key));
    if (record == nullptr) return std::nullopt;
    return record->text;
}

MerklePath State::path_to(const RecordKey& key) const {
    auto [siblings, leaf] = version_->trie_of(key.collection).path_to(key_hash(key));
    if (leaf == nullptr) return {std::move(siblings), std::nullopt};
    return {std::move(siblings), {{leaf->first, base::sha256(leaf->second.text)}}};
}

State State::with(const RecordDiff& diff) const {
    StateVersion after{version_->protocol, version_->contracts};
    for (const auto& [key, text] : diff) {
        const bool is_protocol = contract::is_protocol_collection(key.collection);
        if (is_protocol && get(key) != text) after.protocol_changes[key] = text;
        auto& trie = is_protocol ? after.protocol : after.contracts;
        const auto hash = key_hash(key);
        trie = text ? trie.put(hash, Record{key, *text}) : trie.erase(hash);
    }
    return State{std::make_shared<StateVersion>(std::move(after))};
}

void State::for_each_from(const RecordKey& first, const Visitor& visit) const {
    std::map<RecordKey, std::string_view> sorted;
    for (const auto* trie : {&version_->protocol, &version_->contracts})
        trie->for_each([&](const base::Hash&, const Record& record) {
            if (record.key >= first) sorted.emplace(record.key, record.text);
        });
    for (const auto& [key, text] : sorted)
        if (!visit(key.collection, key.key, text)) return;
}

std::vector<Record> State::collection(std::string_view name) const {
    std::vector<Record> records;
    for_each_from({std::string{name}, ""}, [&](auto collection, auto key, auto text) {
        if (collection != name) return false;
        records.push_back({{std::string{name}, std::string{key}}, std::string{text}});
        return true;
    });
    return records;
}

RecordDiff State::protocol_changes() const { return version_->protocol_changes; }

State State::moved_onto(const State&) const { return *this; }

bool State::check_files_again() const { return false; }

std::optional<std::string_view> Overlay::get(const RecordKey& key) const {
    const auto changed = diff_.find(key);
    if (changed != diff_.end()) return changed->second;
    return below_->get(key);
}

void Overlay::put(const RecordKey& key, const base::Json& value) {
    diff_[key] = base::write_json(value);
}

void Overlay::apply(const RecordDiff& diff) {
    for (const auto& [key, text] : diff) diff_[key] = text;
}

bool Wallet::has_role(std::string_view role) const {
    return std::ranges::find(roles, role) != roles.end();
}

std::optional<Wallet> find_wallet(const contract::RecordView& state, const base::WalletId& id) {
    const auto record = state.get({"wallets", base::text(id)});
    if (!record) return std::nullopt;
    return read_wallet(id, *record);
}

std::optional<Wallet> find_wallet_by_key(const contract::RecordView& state,
                                         const base::KeyId& key) {
    const auto wallet = WalletCache{}.find_by_key(state, key);
    return wallet == nullptr ? std::nullopt : std::optional{*wallet};
}

std::shared_ptr<const Wallet> WalletCache::find_by_key(const contract::RecordView& state,
                                                       const base::KeyId& key) {
    const auto key_record = state.get({"keys", base::text(key)});
    if (!key_record) return nullptr;
    const auto cached = wallets_.find(key);
    const bool same_id = cached != wallets_.end() && cached->second.key_record == *key_record;
    const auto id = same_id ? cached->second.wallet->id : read_wallet_id(*key_record);
    const auto wallet_record = state.get({"wallets", base::text(id)});
    JOT_ASSERT(wallet_record.has_value());
    if (same_id && cached->second.wallet_record == *wallet_record) return cached->second.wallet;
    auto wallet = std::make_shared<const Wallet>(read_wallet(id, *wallet_record));
    if (wallet->key.id() != key) return nullptr;  // the wallet has replaced this key
    if (wallets_.size() >= kWalletCacheMax) wallets_.clear();
    wallets_.insert_or_assign(
        key, CachedWallet{std::string{*key_record}, std::string{*wallet_record}, wallet});
    return wallet;
}

LastSeq last_seq(const contract::RecordView& state, const base::WalletId& id) {
    const auto record = state.get({"seqs", base::text(id)});
    if (!record) return {};
    const auto json = parse_record(*record);
    return {*json.find("seq")->integer(), *json.find("height")->integer()};
}

}  // namespace ledger
