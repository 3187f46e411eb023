// SPDX-License-Identifier: Apache-2.0
#include "ledger/organisations/staff_records.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "ledger/members.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "ledger/protocol.hpp"

namespace ledger {

using base::Fault;
using base::Json;
using base::Refusal;
using base::WalletId;

namespace {

base::RuleResult<void> refuse_other_staff(const Wallet& wallet, const Organisation& organisation) {
    if (!wallet.staff || wallet.organisation() == organisation.id) return {};
    return Refusal{Fault::not_own_staff, "it belongs to " + wallet.staff->organisation};
}

}  // namespace

bool has_safeguards(const TxContext& context) {
    return rules_at(context.before, context.height).version >= 3;
}

base::RuleResult<Wallet> register_applicant(const Json& token, const Organisation& organisation,
                                            Post post, const TxContext& context, Overlay& changes,
                                            ValidationCache& cache) {
    const bool may_be_held = post == Post::staff && has_safeguards(context);
    const auto registration =
        check_wallet_token(token, staff_subject(organisation.id, post), context, cache,
                           may_be_held ? held_subject(organisation.id) : "");
    if (!registration) return registration.error();
    const auto& key = registration->key;
    const bool is_new = !changes.get({"keys", base::text(key.id())});
    if (is_new)
        if (const auto added = add_wallet(changes, key, registration->name, {}); !added)
            return added.error();
    auto wallet = find_wallet_by_key(changes, key.id());
    if (!wallet) return Refusal{Fault::key_used, "its wallet has replaced it"};
    if (const auto is_free = refuse_other_staff(*wallet, organisation); !is_free)
        return is_free.error();
    if (wallet->revoked)
        return Refusal{Fault::no_such_wallet,
                       "revoked in block " + std::to_string(*wallet->revoked)};
    if (registration->has_other_subject) {
        // Otherwise its owner could disown what the wallet has signed before.
        if (!is_new) return Refusal{Fault::key_used, "only a new key can be held"};
        set_wallet_member(wallet->id, "held", true, changes);
    }
    return std::move(*wallet);
}

base::RuleResult<void> join_staff(const Wallet& wallet, Organisation& organisation, Post post,
                                  Overlay& changes) {
    if (wallet.staff) return refuse_other_staff(wallet, organisation);
    if (organisation.staff >= kStaffMax)
        return Refusal{Fault::role_full, "an organisation has at most 10,000 wallets"};
    ++organisation.staff;
    auto roles = wallet.roles;
    std::erase_if(roles, [&](const std::string& role) {
        return !is_network_role(role) &&
               (post == Post::staff || !std::ranges::binary_search(organisation.roles, role));
    });
    set_wallet_member(wallet.id, "organisation", organisation.id, changes);
    set_wallet_member(wallet.id, "roles", strings_to_json(roles), changes);
    return {};
}

base::RuleResult<WalletId> enlist(const Json& token, Organisation& organisation, Post post,
                                  const TxContext& context, Overlay& changes,
                                  ValidationCache& cache) {
    const auto wallet = register_applicant(token, organisation, post, context, changes, cache);
    if (!wallet) return wallet.error();
    if (const auto joined = join_staff(*wallet, organisation, post, changes); !joined)
        return joined.error();
    return wallet->id;
}

void add_appointments(const WalletId& wallet, const std::vector<std::int64_t>& numbers,
                      Overlay& changes) {
    if (numbers.empty()) return;
    std::set all(numbers.begin(), numbers.end());
    const auto record = *base::parse_json(changes.get({"wallets", base::text(wallet)}).value());
    if (const Json* earlier = record.find("appointments"))
        for (const Json& number : *earlier->array()) all.insert(*number.integer());
    set_wallet_member(wallet, "appointments", Json::Array(all.begin(), all.end()), changes);
}

base::RuleResult<void> add_manager(Organisation& organisation, const WalletId& wallet) {
    if (!insert_sorted(organisation.managers, wallet))
        return Refusal{Fault::bad_arguments, "the wallet is a manager already"};
    if (organisation.managers.size() > kManagersMax)
        return Refusal{Fault::role_full, "an organisation has at most 16 managers"};
    return {};
}

base::RuleResult<void> take_network_roles(const std::string& organisation, Overlay& changes) {
    for (const char* role : {"admin", "miner", "witness"})
        for (const auto& id : wallets_with_role(changes, role)) {
            const auto wallet = find_wallet(changes, id).value();
            if (wallet.organisation() != organisation) continue;
            if (const auto taken = remove_role(wallet, role, changes); !taken) return taken;
        }
    return {};
}

base::RuleResult<void> suspend(Organisation organisation, base::Height height, Overlay& changes) {
    for (const char* role : {"admin", "miner", "witness"})
        for (const auto& id : wallets_with_role(changes, role))
            if (find_wallet(changes, id).value().organisation() == organisation.id)
                return Refusal{Fault::has_network_role, base::text(id) + " is " + role};
    for (auto& appointment : organisation.appointments)
        if (appointment.waiting) appointment.cancel();
    organisation.suspended = height.value;
    put_organisation(changes, organisation);
    return {};
}

}  // namespace ledger
