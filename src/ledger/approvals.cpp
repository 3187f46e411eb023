// SPDX-License-Identifier: Apache-2.0
#include "ledger/approvals.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "ledger/actions.hpp"
#include "ledger/limits.hpp"
#include "ledger/members.hpp"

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
    Json::Array approvals;
    for (const auto& id : change.approvals) approvals.emplace_back(base::text(id));
    return Json::object({{"actions", change.actions},
                         {"approvals", std::move(approvals)},
                         {"height", change.height.value},
                         {"iat", change.iat.seconds},
                         {"proposer", base::text(change.proposer)}});
}

std::optional<Change> find_change(const contract::RecordView& state, const std::string& id) {
    const auto record = state.get(change_key(id));
    if (!record) return std::nullopt;
    const auto json = *base::parse_json(*record);
    const auto wallet = [](const Json& text) {
        return *base::id_from_text<WalletId>(*text.string());
    };
    Change change{*json.find("actions")->array(),
                  {},
                  {*json.find("height")->integer()},
                  {*json.find("iat")->integer()},
                  wallet(*json.find("proposer"))};
    for (const Json& approval : *json.find("approvals")->array())
        change.approvals.push_back(wallet(approval));
    return change;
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

base::RuleResult<void> apply_all(const Json::Array& actions, const TxContext& context,
                                 Overlay& changes, ValidationCache& cache) {
    for (const Json& action : actions) {
        const auto& name = *action.find("action")->string();
        const auto applied = find_protocol_action(name)->apply(action, context, changes, cache);
        if (!applied) {
            const auto& why = applied.error();
            return Refusal{why.fault, why.detail.empty() ? name : name + ": " + why.detail};
        }
    }
    return {};
}

/// Returns true if more than half of the current admins have approved.
bool is_approved(const Change& change, const std::vector<WalletId>& admins) {
    const auto count = std::ranges::count_if(change.approvals, [&](const WalletId& id) {
        return std::ranges::binary_search(admins, id);
    });
    return static_cast<std::size_t>(count) >= approvals_needed(admins.size());
}

/// Returns true if the change is old, and no admin but its proposer has sent a transaction since.
bool are_others_absent(const Change& change, const std::vector<WalletId>& admins,
                       const TxContext& context, const contract::RecordView& state) {
    return context.time.seconds - change.iat.seconds >= kAbsenceSeconds &&
           std::ranges::all_of(admins, [&](const WalletId& admin) {
               return admin == change.proposer ||
                      last_seq(state, admin).height <= change.height.value;
           });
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
    for (const Json& action : *actions->array()) {
        const auto* name = action.find("action");
        const auto* row = name == nullptr || name->string() == nullptr
                              ? nullptr
                              : find_protocol_action(*name->string());
        if (row == nullptr || row->needs_approval == nullptr)
            return Refusal{Fault::bad_arguments,
                           "/actions: a change consists of actions of the protocol"};
    }
    if (!context.is_only_action)
        return Refusal{Fault::bad_arguments, "it must be the only action of its transaction"};

    Change change{
        *actions->array(), {context.sender}, context.height, context.time, context.sender};
    Overlay attempt{&changes};
    if (const auto applied = apply_all(change.actions, context, attempt, cache); !applied)
        return applied;
    if (is_approved(change, wallets_with_role(changes, "admin"))) {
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
    const auto admins = wallets_with_role(changes, "admin");
    const auto at = std::ranges::lower_bound(change.approvals, context.sender);
    const bool is_first = at == change.approvals.end() || *at != context.sender;
    if (is_first) change.approvals.insert(at, context.sender);
    const bool alone = !is_first && context.sender == change.proposer &&
                       are_others_absent(change, admins, context, changes);
    if (!is_first && !alone && !is_approved(change, admins)) return Fault::approved_before;
    if (!alone && !is_approved(change, admins)) {
        changes.put(change_key(id), to_json(change));
        return {};
    }
    remove_change(changes, id, change.proposer);
    return apply_all(change.actions, context, changes, cache);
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
