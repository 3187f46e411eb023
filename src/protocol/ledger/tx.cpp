// SPDX-License-Identifier: Apache-2.0
#include "ledger/tx.hpp"

#include <algorithm>
#include <utility>

#include "ledger/limits.hpp"

namespace ledger {

using base::Fault;
using base::Json;
using base::Refusal;

namespace {

/// Only a competing block needs the transactions of a block again.  More of them would fill the
/// memory and slow down each search.
constexpr std::size_t kCachedInBlocksMax = 4'096;

/// Returns the member if it is an integer of at least `min`, otherwise null.
const std::int64_t* integer_from(const Json& payload, std::string_view name, std::int64_t min) {
    const auto* value = payload.find(name)->integer();
    return value != nullptr && *value >= min ? value : nullptr;
}

std::size_t count_json_values(const Json& value) {
    std::size_t count = 1;
    if (const auto* items = value.array())
        for (const auto& item : *items) count += count_json_values(item);
    if (const auto* members = value.members())
        for (const auto& member : *members) count += count_json_values(member.value);
    return count;
}

/// Returns the bytes for which a transaction counts in VerifiedTxCache.
std::size_t cached_bytes(const Transaction& tx) {
    std::size_t values = 0;
    for (const auto& action : tx.actions) values += count_json_values(action);
    return std::max(tx.bytes, values * sizeof(Json));
}

base::RuleResult<std::vector<Json>> parse_actions(Json value) {
    auto* list = value.array();
    if (list == nullptr || list->empty() || list->size() > kActionsMax)
        return Refusal{Fault::payload_value, "actions"};
    for (std::size_t i = 0; i < list->size(); ++i) {
        const Json* name = (*list)[i].find("action");
        if (name == nullptr || name->string() == nullptr || name->string()->size() > 64)
            return Refusal{Fault::payload_value, "actions/" + std::to_string(i) + "/action"};
    }
    return std::move(*list);
}

}  // namespace

base::RuleResult<Transaction> parse_tx(std::string_view token) {
    return parse_tx(token, {base::sha256(token)});
}

base::RuleResult<Transaction> parse_tx(std::string_view token, const base::EntryId& id) {
    auto jws = jose::parse_jws(token, jose::Typ::transaction);
    if (!jws) return jws.fault();
    auto payload = base::parse_json(jws->payload);
    if (!payload) return payload.fault();
    if (!base::has_members(*payload, {"actions", "aud", "exp", "iat", "seq"}))
        return Fault::payload_members;
    const auto* aud = payload->find("aud")->string();
    const auto network = base::id_from_hex<base::NetworkId>(aud == nullptr ? "" : *aud);
    if (!network) return Refusal{Fault::payload_value, "aud"};
    for (const auto* name : {"exp", "iat"})
        if (integer_from(*payload, name, 0) == nullptr) return Refusal{Fault::payload_value, name};
    if (integer_from(*payload, "seq", 1) == nullptr) return Refusal{Fault::payload_value, "seq"};
    auto actions = parse_actions(std::move(*payload->find_mutable("actions")));
    if (!actions) return actions.error();
    const auto secret = base::sha256(jws->signature);
    return Transaction{token.size(),
                       id,
                       std::move(*jws),
                       *network,
                       *integer_from(*payload, "seq", 1),
                       {*integer_from(*payload, "iat", 0)},
                       {*integer_from(*payload, "exp", 0)},
                       std::move(*actions),
                       secret};
}

base::Result<VerifiedTx> VerifiedTx::verify(Transaction tx, const jose::PublicKey& key,
                                            jose::Verifier& verifier) {
    if (key.id() != tx.jws.kid) return Fault::unknown_key;
    const auto verified = verifier.verify(tx.jws, key);
    if (!verified) return verified.fault();
    // An assignment alone would keep the capacity of the strings.
    const auto whole = std::move(tx.jws);
    tx.jws = {{}, 0, whole.typ, whole.kid, {}, {}, {}};
    return VerifiedTx{std::move(tx)};
}

const VerifiedTx* VerifiedTxCache::find(const base::EntryId& id) const {
    const auto found = transactions_.find(id);
    return found == transactions_.end() ? nullptr : &*found->second.tx;
}

void VerifiedTxCache::add(const VerifiedTx& tx) {
    const auto bytes = cached_bytes(*tx);
    while (!transactions_.empty() && bytes_ + bytes > kBytesMax) {
        auto& list = in_blocks_.empty() ? pending_ : in_blocks_;
        bytes_ -= cached_bytes(*list.front());
        transactions_.erase(list.front()->id);
        list.pop_front();
    }
    transactions_.emplace(tx->id, Position{pending_.insert(pending_.end(), tx)});
    bytes_ += bytes;
}

void VerifiedTxCache::mark_in_block(const base::EntryId& id) {
    const auto found = transactions_.find(id);
    if (found != transactions_.end() && !std::exchange(found->second.is_in_block, true))
        in_blocks_.splice(in_blocks_.end(), pending_, found->second.tx);
    if (in_blocks_.size() <= kCachedInBlocksMax) return;
    bytes_ -= cached_bytes(*in_blocks_.front());
    transactions_.erase(in_blocks_.front()->id);
    in_blocks_.pop_front();
}

void VerifiedTxCache::clear() {
    transactions_.clear();
    pending_.clear();
    in_blocks_.clear();
    bytes_ = 0;
}

std::string tx_payload(const TxFields& fields) {
    auto payload = Json::object({{"aud", fields.network.hex()},
                                 {"exp", fields.exp.seconds},
                                 {"iat", fields.iat.seconds},
                                 {"seq", fields.seq}});
    payload.set("actions", fields.actions);
    return base::write_json(payload);
}

Json register_wallet_action(std::string_view wallet_token, const std::set<std::string>& roles) {
    return Json::object({{"action", "register_wallet"},
                         {"roles", Json::Array(roles.begin(), roles.end())},
                         {"token", wallet_token}});
}

Json register_function_action(std::string_view function_token) {
    return Json::object({{"action", "register_function"}, {"token", function_token}});
}

Json set_key_action(const base::WalletId& wallet, std::string_view wallet_token) {
    return Json::object(
        {{"action", "set_key"}, {"token", wallet_token}, {"wallet", base::text(wallet)}});
}

std::string wallet_payload(std::string_view name, const jose::PublicKey& key,
                           const base::NetworkId* network, base::Time iat, base::Time exp,
                           const base::WalletId* new_key_of) {
    auto payload = Json::object(
        {{"exp", exp.seconds}, {"iat", iat.seconds}, {"jwk", jose::to_jwk(key)}, {"name", name}});
    if (network != nullptr) payload.set("aud", network->hex());
    if (new_key_of != nullptr) payload.set("sub", base::text(*new_key_of));
    return base::write_json(payload);
}

bool is_label(std::string_view name) {
    if (!base::is_utf8(name) || base::has_control(name)) return false;
    const auto length = base::code_points(name);
    return length >= 1 && length <= 64;
}

}  // namespace ledger
