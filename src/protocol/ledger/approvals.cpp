// SPDX-License-Identifier: Apache-2.0
#include "ledger/approvals.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "ledger/actions.hpp"
#include "ledger/limits.hpp"
#include "ledger/members.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "ledger/protocol.hpp"

namespace ledger {

using base::Fault;
using base::Json;
using base::Refusal;
using base::WalletId;

namespace {

constexpr base::Height kFirstApprovalHeight{3};

RecordKey change_key(const std::string& id) { return {"changes", id}; }
RecordKey open_key(const WalletId& admin) { return {"open_changes", base::text(admin)}; }

Json to_json(const Change& change) {
    auto json = Json::object({{"actions", change.actions},
                              {"approvals", ids_to_json(change.approvals)},
                              {"height", change.height.value},
                              {"iat", change.iat.seconds},
                              {"proposer", base::text(change.proposer)}});
    if (!change.admins.empty()) json.set("admins", ids_to_json(change.admins));
    if (!change.keys.empty()) json.set("keys", ids_to_json(change.keys));
    return json;
}

std::optional<Change> find_change(const contract::RecordView& state, const std::string& id) {
    const auto record = state.get(change_key(id));
    if (!record) return std::nullopt;
    const auto json = *base::parse_json(*record);
    return Change{*json.find("actions")->array(),
                  ids_from_json<WalletId>(json.find("approvals")),
                  {*json.find("height")->integer()},
                  {*json.find("iat")->integer()},
                  *base::id_from_text<WalletId>(*json.find("proposer")->string()),
                  ids_from_json<WalletId>(json.find("admins")),
                  ids_from_json<base::KeyId>(json.find("keys"))};
}

/// Returns the current key of a wallet, unless it is the first one, whose thumbprint is the id.
std::optional<base::KeyId> later_key(const contract::RecordView& state, const WalletId& wallet) {
    const auto key = find_wallet(state, wallet)->key.id();
    return key.hash == wallet.hash ? std::nullopt : std::optional{key};
}

/// Returns false if the sender's approval was in the change before.  From version 2 on, it also
/// removes the approvals that no longer count, so that the record has a limited size.
bool add_approval(Change& change, const WalletId& sender, const contract::RecordView& state,
                  std::int64_t version) {
    if (version >= 2) change.approvals = valid_approvals(change, state, version);
    const bool is_new = insert_sorted(change.approvals, sender);
    if (version < 2) return is_new;
    change.keys.clear();
    for (const auto& admin : change.approvals)
        if (const auto key = later_key(state, admin)) change.keys.push_back(*key);
    std::ranges::sort(change.keys);
    return is_new;
}

/// The ids of an admin's open changes, oldest first.
Json::Array open_changes(const contract::RecordView& state, const WalletId& admin) {
    const auto record = state.get(open_key(admin));
    return record ? *base::parse_json(*record)->find("changes")->array() : Json::Array{};
}

void put_open_changes(Overlay& changes, const WalletId& admin, Json::Array ids) {
    if (ids.empty())
        changes.erase(open_key(admin));
    else
        changes.put(open_key(admin), Json::object({{"changes", std::move(ids)}}));
}

void remove_change(Overlay& changes, const std::string& id, const WalletId& proposer) {
    auto ids = open_changes(changes, proposer);
    std::erase(ids, Json{id});
    put_open_changes(changes, proposer, std::move(ids));
    changes.erase(change_key(id));
}

bool has_ended(const Change& change, base::Time time) {
    return time.seconds - change.iat.seconds > kChangeSeconds;
}

/// Returns which action has changed what.  `changes` are incomplete after a refusal.
base::RuleResult<Authorship> apply_all(const Change& change, const TxContext& context,
                                       Overlay& changes, ValidationCache& cache) {
    const auto version = rules_at(context.before, context.height).version;
    Authorship authorship{{}, change.proposer, valid_approvals(change, changes, version)};
    for (const Json& action : change.actions) {
        const auto& name = *action.find("action")->string();
        Overlay own{&changes};
        const auto applied = find_protocol_action(name)->apply(action, context, own, cache);
        if (!applied) {
            const auto& why = applied.error();
            return Refusal{why.fault, why.detail.empty() ? name : name + ": " + why.detail};
        }
        authorship.add(action, changes, own.diff());
        changes.apply(std::move(own).take_diff());
    }
    return authorship;
}

/// Returns true if more than half of the current admins have approved.
bool is_approved(const Change& change, const contract::RecordView& state, std::int64_t version) {
    return valid_approvals(change, state, version).size() >=
           approvals_needed(wallets_with_role(state, "admin").size());
}

/// Reads the argument `change` and finds the change.
base::RuleResult<std::pair<std::string, Change>> open_change(const Json& arguments,
                                                             const TxContext& context,
                                                             const contract::RecordView& state) {
    if (!base::has_members(arguments, {"action", "change"}) ||
        arguments.find("change")->string() == nullptr)
        return Refusal{Fault::bad_arguments, "/change"};
    const auto& id = *arguments.find("change")->string();
    if (!base::hash_from_hex(id)) return Refusal{Fault::bad_arguments, "/change"};
    auto change = find_open_change(state, id, context.time);
    if (!change) return Refusal{Fault::no_such_change, id};
    return std::pair{id, std::move(*change)};
}

}  // namespace

std::vector<WalletId> valid_approvals(const Change& change, const contract::RecordView& state,
                                      std::int64_t version) {
    auto approvals = wallets_with_role(state, "admin");
    std::erase_if(approvals, [&](const WalletId& admin) {
        if (!std::ranges::binary_search(change.approvals, admin)) return true;
        const auto key = version >= 2 ? later_key(state, admin) : std::nullopt;
        return key && !std::ranges::binary_search(change.keys, *key);
    });
    return approvals;
}

bool are_others_absent(const Change& change, const contract::RecordView& state,
                       std::int64_t version) {
    const auto admins = wallets_with_role(state, "admin");
    // A new admin has not had the whole time to object.
    if (version >= 2 && !std::ranges::includes(change.admins, admins)) return false;
    return std::ranges::all_of(version >= 2 ? change.admins : admins, [&](const WalletId& admin) {
        return admin == change.proposer || last_seq(state, admin).height <= change.height.value;
    });
}

std::optional<Change> find_open_change(const contract::RecordView& state, const std::string& id,
                                       base::Time time) {
    auto change = find_change(state, id);
    if (change && has_ended(*change, time)) return std::nullopt;
    return change;
}

std::vector<Change> find_open_changes(const contract::RecordView& state, base::Time time) {
    std::vector<Change> open;
    for (const auto& admin : wallets_with_role(state, "admin"))
        for (const Json& id : open_changes(state, admin))
            if (auto change = find_change(state, *id.string()); !has_ended(*change, time))
                open.push_back(std::move(*change));
    return open;
}

bool needs_approval(const Json& action, const TxContext& context,
                    const contract::RecordView& state) {
    const auto* row = find_protocol_action(*action.find("action")->string());
    if (row == nullptr || row->needs_approval == nullptr) return false;
    return context.height >= kFirstApprovalHeight &&
           row->needs_approval(action, context.sender, state) &&
           wallets_with_role(state, "admin").size() > 1;
}

base::RuleResult<void> propose_change(const Json& arguments, const TxContext& context,
                                      Overlay& changes, ValidationCache& cache) {
    const auto* actions = arguments.find("actions");
    if (!base::has_members(arguments, {"action", "actions"}) || actions->array() == nullptr ||
        actions->array()->empty() || actions->array()->size() > kActionsMax)
        return Refusal{Fault::bad_arguments, "/actions"};
    const auto version = rules_at(context.before, context.height).version;
    for (const Json& action : *actions->array()) {
        const auto* row = find_proposed_action(action, version);
        if (row == nullptr || row->needs_approval == nullptr)
            return Refusal{Fault::bad_arguments,
                           "/actions: a change consists of actions of the protocol"};
    }
    if (!context.is_only_action)
        return Refusal{Fault::bad_arguments, "it must be the only action of its transaction"};

    Change change{*actions->array(), {}, context.height, context.time, context.sender};
    if (version >= 2) change.admins = wallets_with_role(changes, "admin");
    add_approval(change, context.sender, changes, version);
    Overlay attempt{&changes};
    TxContext trial{context};
    trial.is_test = !is_approved(change, changes, version);
    auto applied = apply_all(change, trial, attempt, cache);
    if (!applied) return applied.error();
    if (!trial.is_test) {
        if (context.authorship != nullptr) *context.authorship = std::move(*applied);
        changes.apply(attempt.diff());
        return {};
    }
    auto open = open_changes(changes, context.sender);
    std::erase_if(open, [&](const Json& id) {
        const bool ended = has_ended(*find_change(changes, *id.string()), context.time);
        if (ended) changes.erase(change_key(*id.string()));
        return ended;
    });
    if (open.size() >= kOpenChangesMax) return Fault::too_many_changes;
    const auto id = context.transaction.hex();
    open.emplace_back(id);
    put_open_changes(changes, context.sender, std::move(open));
    changes.put(change_key(id), to_json(change));
    return {};
}

base::RuleResult<void> approve_change(const Json& arguments, const TxContext& context,
                                      Overlay& changes, ValidationCache& cache) {
    auto found = open_change(arguments, context, changes);
    if (!found) return found.error();
    if (!context.is_only_action)
        return Refusal{Fault::bad_arguments, "it must be the only action of its transaction"};
    auto& [id, change] = *found;
    const auto version = rules_at(context.before, context.height).version;
    const bool is_first = add_approval(change, context.sender, changes, version);
    const bool alone = !is_first && context.sender == change.proposer &&
                       context.time.seconds - change.iat.seconds >= kAbsenceSeconds &&
                       are_others_absent(change, changes, version);
    if (!alone && !is_approved(change, changes, version)) {
        if (!is_first) return Fault::approved_before;
        changes.put(change_key(id), to_json(change));
        return {};
    }
    remove_change(changes, id, change.proposer);
    auto applied = apply_all(change, context, changes, cache);
    if (!applied) return applied.error();
    if (context.authorship != nullptr) *context.authorship = std::move(*applied);
    return {};
}

base::RuleResult<void> withdraw_change(const Json& arguments, const TxContext& context,
                                       Overlay& changes, ValidationCache& /*cache*/) {
    const auto found = open_change(arguments, context, changes);
    if (!found) return found.error();
    const auto& [id, change] = *found;
    if (change.proposer != context.sender)
        return Refusal{Fault::missing_role,
                       "only the admin who proposed the change can withdraw it"};
    remove_change(changes, id, change.proposer);
    return {};
}

}  // namespace ledger
