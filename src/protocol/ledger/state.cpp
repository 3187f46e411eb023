// SPDX-License-Identifier: Apache-2.0
#include "ledger/state.hpp"

#include <algorithm>
#include <charconv>

#include "base/assert.hpp"
#include "ledger/organisations/organisation.hpp"
#include "ledger/state_version.hpp"

namespace ledger {

namespace {

constexpr std::size_t kWalletCacheMax = 10'000;

/// Parses a record that the protocol has written, so it is valid.
base::Json parse_record(std::string_view text) {
    auto json = base::parse_json(text);
    JOT_ASSERT(json.has_value());
    return std::move(*json);
}

// A record of the collection `seqs` is {"height":H,"seq":S}.  Every transaction reads and writes
// one, so that happens without a Json value.
constexpr const char* kBeforeHeight = R"({"height":)";
constexpr const char* kBeforeSeq = R"(,"seq":)";

/// Removes `prefix` and the following number from the beginning of a record, and returns the
/// number.
std::int64_t take_number_after(std::string_view prefix, std::string_view& record) {
    JOT_ASSERT(record.starts_with(prefix));
    std::int64_t number = 0;
    const char* end = record.data() + record.size();
    const auto read = std::from_chars(record.data() + prefix.size(), end, number);
    JOT_ASSERT(read.ec == std::errc{});
    record = {read.ptr, end};
    return number;
}

Wallet read_wallet(const contract::RecordView& state, const base::WalletId& id,
                   std::string_view record) {
    const auto json = parse_record(record);
    const auto key = jose::PublicKey::from_jwk(*json.find("jwk"));
    JOT_ASSERT(key.has_value());
    Wallet wallet{id, *json.find("name")->string(), *key, {}, std::nullopt};
    for (const base::Json& role : *json.find("roles")->array())
        wallet.roles.push_back(*role.string());
    if (const auto* revoked = json.find("revoked")) wallet.revoked = *revoked->integer();
    if (json.find("organisation") != nullptr) read_staff(state, json, wallet);
    return wallet;
}

base::Hash hash_organisation(const contract::RecordView& state, const Wallet& wallet) {
    if (!wallet.staff) return {};
    return base::sha256(state.get(organisation_key(wallet.organisation())).value_or(""));
}

/// Returns the wallet that a record keys/THUMBPRINT names.
base::WalletId read_wallet_id(std::string_view key_record) {
    const auto id =
        base::id_from_text<base::WalletId>(*parse_record(key_record).find("wallet")->string());
    JOT_ASSERT(id.has_value());
    return *id;
}

std::size_t stored_name_size(const RecordKey& key) {
    return key.collection.size() + 1 + key.key.size();
}

/// Writes the name of a record into a buffer that has room for it, and returns it.
std::string_view write_stored_name(const RecordKey& key, char* buffer) {
    char* separator = buffer + key.collection.copy(buffer, key.collection.size());
    *separator = '\0';
    key.key.copy(separator + 1, key.key.size());
    return {buffer, stored_name_size(key)};
}

}  // namespace

base::Hash RecordHasher::leaf(const base::Hash& key, const Record& record) {
    return StoredLeaf{key, base::sha256(record.text)}.hash();
}

base::Hash RecordHasher::node(const Hash& left, const Hash& right) {
    return base::sha256_of_pair(1, left, right);
}

base::Hash key_hash(const RecordKey& key) {
    return base::sha256_of({key.collection, std::string_view{"\0", 1}, key.key});
}

State::State() : version_{std::make_shared<StateVersion>(std::make_shared<BaseFile>())} {}

base::Hash State::state_root() const { return version_->footer().trees[kContractTree].hash; }

base::Hash State::ledger_root() const { return version_->footer().trees[kProtocolTree].hash; }

std::optional<std::string_view> State::get(const RecordKey& key) const {
    std::array<char, kStoredNameBytesMax> buffer;
    if (stored_name_size(key) > buffer.size()) return std::nullopt;
    return version_->find(write_stored_name(key, buffer.data()));
}

MerklePath State::path_to(const RecordKey& key) const {
    const bool is_protocol = contract::is_protocol_collection(key.collection);
    const auto& root = version_->footer().trees.at(is_protocol ? kProtocolTree : kContractTree);
    return version_->tree().path_to(root, key_hash(key));
}

State State::with(const RecordDiff& diff) const {
    std::size_t name_bytes = 0;
    for (const auto& change : diff) name_bytes += stored_name_size(change.first);
    std::string names(name_bytes, '\0');
    char* next_name = names.data();
    std::vector<StoredRecord> changes;
    changes.reserve(diff.size());
    for (const auto& [key, text] : diff) {
        JOT_ASSERT(!text || (!key.collection.contains('\0') && !key.key.contains('\0')));
        changes.push_back({write_stored_name(key, next_name), text});
        next_name += stored_name_size(key);
    }
    return State{std::make_shared<StateVersion>(version_->with(changes))};
}

void State::for_each_from(const RecordKey& first, const Visitor& visit) const {
    // The collection "a\0…" cannot exist, and follows all records of the collection "a".
    const auto zero = first.collection.find('\0');
    RecordCursor cursor{*version_, zero == std::string::npos
                                       ? first.collection + '\0' + first.key
                                       : first.collection.substr(0, zero) + '\1'};
    while (const auto record = cursor.next())
        if (!visit(record->collection(), record->key(), *record->text)) return;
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

RecordDiff State::protocol_changes() const {
    RecordDiff diff;
    for (const auto& record : version_->last_changes()) {
        if (record.tree() != kProtocolTree) continue;
        RecordKey key{std::string{record.collection()}, std::string{record.key()}};
        diff.emplace_hint(diff.end(), std::move(key), record.text);
    }
    return diff;
}

State State::moved_onto(const State& parent) const {
    return State{std::make_shared<StateVersion>(version_->moved_onto(*parent.version_))};
}

bool State::check_files_again() const {
    version_->log().file().forget_checks();
    return version_->base_file().bytes().forget_checks();
}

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

void Overlay::apply(RecordDiff&& diff) {
    diff_.merge(diff);  // it leaves the keys that both have
    for (auto& [key, text] : diff) diff_[key] = std::move(text);
}

bool Wallet::has_role(std::string_view role) const {
    return std::ranges::find(roles, role) != roles.end();
}

std::optional<Wallet> find_wallet(const contract::RecordView& state, const base::WalletId& id) {
    const auto record = state.get({"wallets", base::text(id)});
    if (!record) return std::nullopt;
    return read_wallet(state, id, *record);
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
    if (same_id && cached->second.wallet_record == *wallet_record &&
        cached->second.organisation_record == hash_organisation(state, *cached->second.wallet))
        return cached->second.wallet;
    auto wallet = std::make_shared<const Wallet>(read_wallet(state, id, *wallet_record));
    if (wallet->key.id() != key) return nullptr;  // the wallet has replaced this key
    if (wallets_.size() >= kWalletCacheMax) wallets_.clear();
    wallets_.insert_or_assign(key,
                              CachedWallet{std::string{*key_record}, std::string{*wallet_record},
                                           hash_organisation(state, *wallet), wallet});
    return wallet;
}

std::shared_ptr<const Wallet> WalletCache::find_by_key(const State& state, const base::KeyId& key) {
    const contract::RecordView& records = state;
    return recent_.find(state.ledger_root(), key, [&] { return find_by_key(records, key); });
}

LastSeq last_seq(const contract::RecordView& state, const base::WalletId& id) {
    auto record = state.get({"seqs", base::text(id)});
    if (!record) return {};
    const auto height = take_number_after(kBeforeHeight, *record);
    return {take_number_after(kBeforeSeq, *record), height};
}

void put_last_seq(Overlay& changes, const base::WalletId& id, const LastSeq& last) {
    changes.put_text({"seqs", base::text(id)}, kBeforeHeight + std::to_string(last.height) +
                                                   kBeforeSeq + std::to_string(last.seq) + '}');
}

}  // namespace ledger
