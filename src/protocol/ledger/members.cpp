// SPDX-License-Identifier: Apache-2.0
#include "ledger/members.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

#include "ledger/limits.hpp"
#include "ledger/organisations/organisation.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "ledger/protocol.hpp"

namespace ledger {

using base::Fault;
using base::Json;
using base::Refusal;

namespace {

using Roles = std::vector<std::string>;

/// The roles without which no block could repair a mistake.  For each there is a record roles/ROLE.
struct ListedRole {
    std::string_view name;
    std::size_t wallets_max;
};
constexpr std::array kListedRoles{ListedRole{"admin", kAdminsMax}, ListedRole{"miner", kMinersMax},
                                  ListedRole{"witness", kWitnessesMax}};

bool contains(const Roles& roles, std::string_view role) {
    return std::ranges::find(roles, role) != roles.end();
}

/// Rule 5.23.  Everyone can read a wallet token while it waits for a block or for approval. Without
/// this rule, any wallet could take the key for itself with `set_key`.
base::RuleResult<void> check_purpose(const Json* sub, const std::string& subject) {
    if (subject.empty() ? sub == nullptr : sub != nullptr && *sub == Json{subject}) return {};
    if (subject.empty())
        return Refusal{Fault::registration_wallet,
                       "it is the new key of an existing wallet, or for an organisation"};
    if (subject.contains('.'))
        return Refusal{Fault::registration_wallet, "its member `sub` must be " + subject +
                                                       ". See `jotchain wallet token --help`"};
    return Refusal{Fault::registration_wallet,
                   "the owner of the new key can make the right one with `jotchain wallet token "
                   "--network ID --new-key-of " +
                       subject + '`'};
}

/// Rule 5.29.  The admins decide nothing about staff but their network roles.
base::RuleResult<void> refuse_staff(const Wallet& wallet) {
    if (!wallet.staff) return {};
    return Refusal{Fault::not_own_staff, "it belongs to " + wallet.staff->organisation};
}

}  // namespace

base::RuleResult<Registration> check_wallet_token(const Json& token, const std::string& subject,
                                                  const TxContext& context, ValidationCache& cache,
                                                  const std::string& other_subject) {
    const auto* text = token.string();
    if (text == nullptr) return Refusal{Fault::bad_arguments, "/token"};
    const auto jws = jose::parse_jws(*text, jose::Typ::wallet);
    if (!jws) return Refusal{jws.fault(), "wallet token"};
    const auto payload = base::parse_json(jws->payload);
    if (!payload) return Refusal{payload.fault(), "wallet token"};
    if (!base::has_members(*payload, {"exp", "iat", "jwk", "name"}, {"aud", "sub"}))
        return Refusal{Fault::payload_members, "wallet token"};
    const auto key = jose::PublicKey::from_jwk(*payload->find("jwk"));
    if (!key) return Refusal{key.fault(), "wallet token: jwk"};
    if (key->bits() > context.params.key_bits_max)
        return Refusal{
            Fault::weak_key,
            "wallet token: the key has " + std::to_string(key->bits()) +
                " bits, and key_bits_max is " + std::to_string(context.params.key_bits_max) +
                ". `jotchain network params` raises this limit, and shows when a new one applies"};
    const auto* name = payload->find("name")->string();
    if (name == nullptr || !is_label(*name))
        return Refusal{Fault::payload_value, "wallet token: name"};
    const auto* iat = payload->find("iat")->integer();
    const auto* exp = payload->find("exp")->integer();
    if (iat == nullptr || exp == nullptr || *iat < 0)
        return Refusal{Fault::payload_value, "wallet token: iat, exp"};
    if (jws->kid != key->id()) return Fault::no_possession;
    if (const auto valid = cache.verifier.verify(*jws, *key); !valid)
        return Refusal{valid.fault(), "wallet token"};
    if (*iat > context.time.seconds || *exp < context.time.seconds ||
        *exp - *iat > kRegistrationLifetimeMax)
        return Fault::registration_expired;
    // The wallet tokens in block 2 are made before the network has an id.
    const Json* aud = payload->find("aud");
    if (aud == nullptr && context.height.value != 2)
        return Refusal{Fault::registration_network,
                       "the token does not name a network. Its owner can make another one with "
                       "`jotchain wallet token --network ID`"};
    if (aud != nullptr && *aud != Json{context.network.hex()}) return Fault::registration_network;
    const Json* sub = payload->find("sub");
    if (!other_subject.empty() && sub != nullptr && *sub == Json{other_subject})
        return Registration{*key, *name, true};
    if (const auto valid = check_purpose(sub, subject); !valid) return valid.error();
    return Registration{*key, *name};
}

contract::RoleLimit find_role_limit(const TxContext& context) {
    return contract::limit_wallet_roles(rules_at(context.before, context.height).version);
}

base::RuleResult<void> check_role_count(const Roles& roles, contract::RoleLimit limit) {
    if (limit.allows(roles)) return {};
    return Refusal{Fault::bad_role,
                   roles.size() > limit.count
                       ? fmt::format("{} roles; the limit is {}", roles.size(), limit.count)
                       : fmt::format("their names have more than {} bytes", limit.bytes)};
}

base::RuleResult<Roles> parse_roles(const Json& value, contract::RoleLimit limit) {
    const auto* list = value.array();
    if (list == nullptr) return Fault::bad_role;
    Roles roles;
    for (const Json& role : *list) {
        const auto* name = role.string();
        if (name == nullptr || !contract::is_name(*name)) return Fault::bad_role;
        if (!roles.empty() && roles.back() >= *name) return Fault::bad_role;
        roles.push_back(*name);
    }
    if (const auto fits = check_role_count(roles, limit); !fits) return fits.error();
    return roles;
}

namespace {

RecordKey role_key(std::string_view role) { return {"roles", std::string{role}}; }

/// Updates the records roles/ROLE when the roles of a wallet change.  Refuses with `role_full` and
/// `last_of_role`.
base::RuleResult<void> update_role_records(const base::WalletId& id, const Roles& before,
                                           const Roles& after, Overlay& changes) {
    for (const auto& [role, wallets_max] : kListedRoles) {
        if (contains(before, role) == contains(after, role)) continue;
        auto wallets = wallets_with_role(changes, role);
        if (contains(after, role)) {
            if (wallets.size() == wallets_max) return Refusal{Fault::role_full, std::string{role}};
            wallets.insert(std::ranges::lower_bound(wallets, id), id);
        } else {
            std::erase(wallets, id);
            if (wallets.empty()) return Refusal{Fault::last_of_role, std::string{role}};
        }
        changes.put(role_key(role), Json::object({{"wallets", ids_to_json(wallets)}}));
    }
    return {};
}

}  // namespace

void set_wallet_member(const base::WalletId& id, const char* name, const Json& value,
                       Overlay& changes) {
    const RecordKey key{"wallets", base::text(id)};
    auto record = *base::parse_json(*changes.get(key));
    if (value.is_null())
        record.erase(name);
    else
        record.set(name, value);
    changes.put(key, record);
}

std::vector<base::WalletId> wallets_with_role(const contract::RecordView& state,
                                              std::string_view role) {
    const auto record = state.get(role_key(role));
    if (!record) return {};
    return ids_from_json<base::WalletId>(base::parse_json(*record)->find("wallets"));
}

base::RuleResult<void> add_wallet(Overlay& changes, const jose::PublicKey& key, std::string name,
                                  const Roles& roles) {
    const base::WalletId id{key.id().hash};
    if (const auto updated = update_role_records(id, {}, roles, changes); !updated) return updated;
    changes.put({"wallets", base::text(id)}, Json::object({{"jwk", jose::to_jwk(key)},
                                                           {"name", std::move(name)},
                                                           {"roles", strings_to_json(roles)}}));
    changes.put({"keys", base::text(id)}, Json::object({{"wallet", base::text(id)}}));
    return {};
}

base::RuleResult<Wallet> find_any_wallet(const contract::RecordView& state, const Json& id) {
    const auto* text = id.string();
    const auto wallet_id = text == nullptr ? base::Result<base::WalletId>{Fault::bad_base64url}
                                           : base::id_from_text<base::WalletId>(*text);
    if (!wallet_id) return Refusal{Fault::bad_arguments, "/wallet"};
    auto wallet = find_wallet(state, *wallet_id);
    if (!wallet) return Refusal{Fault::no_such_wallet, *text};
    return std::move(*wallet);
}

base::RuleResult<Wallet> find_active_wallet(const contract::RecordView& state, const Json& id) {
    auto wallet = find_any_wallet(state, id);
    if (wallet && wallet->revoked)
        return Refusal{Fault::no_such_wallet,
                       "revoked in block " + std::to_string(*wallet->revoked)};
    return wallet;
}

base::RuleResult<void> register_wallet(const Json& arguments, const TxContext& context,
                                       Overlay& changes, ValidationCache& cache) {
    if (!base::has_members(arguments, {"action", "roles", "token"}))
        return Refusal{Fault::bad_arguments, "register_wallet takes the arguments roles and token"};
    const auto roles = parse_roles(*arguments.find("roles"), find_role_limit(context));
    if (!roles) return roles.error();
    const auto registration = check_wallet_token(*arguments.find("token"), "", context, cache);
    if (!registration) return registration.error();
    const auto key = base::text(registration->key.id());
    if (changes.get({"keys", key})) return Refusal{Fault::key_used, key};
    return add_wallet(changes, registration->key, registration->name, *roles);
}

base::RuleResult<void> revoke_wallet(const Json& arguments, const TxContext& context,
                                     Overlay& changes, ValidationCache& /*cache*/) {
    if (!base::has_members(arguments, {"action", "wallet"}))
        return Refusal{Fault::bad_arguments, "revoke_wallet takes the argument wallet"};
    const auto wallet = find_active_wallet(changes, *arguments.find("wallet"));
    if (!wallet) return wallet.error();
    if (const auto allowed = refuse_staff(*wallet); !allowed) return allowed;
    if (const auto updated = update_role_records(wallet->id, wallet->roles, {}, changes); !updated)
        return updated;
    set_wallet_member(wallet->id, "revoked", context.height.value, changes);
    return {};
}

base::RuleResult<void> restore_wallet(const Json& arguments, const TxContext& /*context*/,
                                      Overlay& changes, ValidationCache& /*cache*/) {
    if (!base::has_members(arguments, {"action", "wallet"}))
        return Refusal{Fault::bad_arguments, "restore_wallet takes the argument wallet"};
    const auto wallet = find_any_wallet(changes, *arguments.find("wallet"));
    if (!wallet) return wallet.error();
    if (!wallet->revoked) return Refusal{Fault::no_such_wallet, "the wallet is not revoked"};
    if (const auto allowed = refuse_staff(*wallet); !allowed) return allowed;
    if (const auto updated = update_role_records(wallet->id, {}, wallet->roles, changes); !updated)
        return updated;
    set_wallet_member(wallet->id, "revoked", {}, changes);
    return {};
}

/// Names only the differences, so that a change that was proposed long ago does not revert later
/// ones.
base::RuleResult<void> set_roles(const Json& arguments, const TxContext& context, Overlay& changes,
                                 ValidationCache& /*cache*/) {
    if (!base::has_members(arguments, {"action", "give", "take", "wallet"}))
        return Refusal{Fault::bad_arguments, "set_roles takes the arguments give, take and wallet"};
    const auto wallet = find_active_wallet(changes, *arguments.find("wallet"));
    if (!wallet) return wallet.error();
    const auto limit = find_role_limit(context);
    const auto give = parse_roles(*arguments.find("give"), limit);
    if (!give) return give.error();
    const auto take = parse_roles(*arguments.find("take"), limit);
    if (!take) return take.error();
    if (!std::ranges::all_of(*give, is_network_role) ||
        !std::ranges::all_of(*take, is_network_role))
        if (const auto allowed = refuse_staff(*wallet); !allowed) return allowed;
    Roles roles;
    std::ranges::set_union(wallet->listed_roles(), *give, std::back_inserter(roles));
    std::erase_if(roles, [&](const std::string& role) { return contains(*take, role); });
    if (const auto fits = check_role_count(roles, limit); !fits) return fits;
    if (const auto updated = update_role_records(wallet->id, wallet->roles, roles, changes);
        !updated)
        return updated;
    set_wallet_member(wallet->id, "roles", strings_to_json(roles), changes);
    return {};
}

/// The record of the replaced key contains the key from now on, because votes that it signed can
/// still prove equivocation.
base::RuleResult<void> set_key(const Json& arguments, const TxContext& context, Overlay& changes,
                               ValidationCache& cache) {
    if (!base::has_members(arguments, {"action", "token", "wallet"}))
        return Refusal{Fault::bad_arguments, "set_key takes the arguments token and wallet"};
    const auto wallet = find_active_wallet(changes, *arguments.find("wallet"));
    if (!wallet) return wallet.error();
    if (wallet->staff && wallet->id != context.sender)
        return Refusal{Fault::not_own_staff,
                       "nobody but its owner replaces the key of a member of staff; a manager can "
                       "revoke the wallet and add a new one"};
    const auto registration =
        check_wallet_token(*arguments.find("token"), base::text(wallet->id), context, cache);
    if (!registration) return registration.error();
    const auto id = base::text(wallet->id);
    const auto key = base::text(registration->key.id());
    if (changes.get({"keys", key})) return Refusal{Fault::key_used, key};
    changes.put({"keys", base::text(wallet->key.id())},
                Json::object({{"jwk", jose::to_jwk(wallet->key)}, {"wallet", id}}));
    changes.put({"keys", key}, Json::object({{"wallet", id}}));
    set_wallet_member(wallet->id, "jwk", jose::to_jwk(registration->key), changes);
    if (wallet->is_held()) {
        set_wallet_member(wallet->id, "held", {}, changes);
        set_wallet_member(wallet->id, "held_until", context.height.value, changes);
    }
    return {};
}

base::RuleResult<void> remove_role(const Wallet& wallet, std::string_view role, Overlay& changes) {
    auto roles = wallet.listed_roles();
    std::erase(roles, role);
    if (const auto updated = update_role_records(wallet.id, wallet.roles, roles, changes); !updated)
        return updated;
    set_wallet_member(wallet.id, "roles", strings_to_json(roles), changes);
    return {};
}

}  // namespace ledger
