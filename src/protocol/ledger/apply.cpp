// SPDX-License-Identifier: Apache-2.0
// Execution of a transaction.
//
// There are two kinds of failure.  If a transaction breaks a rule of chapters 1, 2, 4 or 5, no
// block may contain it, and a miner who includes it loses the block.  If a contract refuses a call,
// runs out of gas or traps, the transaction can be in a block: it uses up the wallet's `seq`, and
// its receipt gives the reason, so the sender can prove the refusal to others.
#include "ledger/apply.hpp"

#include <algorithm>

#include "ledger/actions.hpp"
#include "ledger/approvals.hpp"
#include "ledger/functions.hpp"
#include "ledger/limits.hpp"
#include "ledger/protocol.hpp"
#include "ledger/trails/block_trails.hpp"
#include "ledger/unsigned_tx.hpp"

namespace ledger {

using base::Fault;
using base::Json;
using base::Refusal;
using contract::Status;

namespace {

/// An action that the sender may use.  Exactly one of the two pointers is set.
struct CheckedAction {
    const ProtocolAction* protocol = nullptr;
    std::shared_ptr<const contract::Function> function;
    std::int64_t gas = 0;  // that is charged first
};

const char* describe_permission(Permission permission) {
    if (permission == Permission::manager) return "a manager of an organisation";
    return permission == Permission::staff ? "staff of an organisation" : "admin";
}

/// Returns false if an earlier transaction of this block has taken away the key or the role that
/// lets the sender use this action.  Otherwise a removed admin, or the thief of a replaced key,
/// could undo that in the same block.
bool may_still_use(const ProtocolAction& protocol, const Json& action, const Wallet& sender,
                   const Overlay& changes) {
    if (protocol.permission == Permission::any_wallet) return true;
    const auto current = find_wallet(changes, sender.id);
    return current && !current->revoked && current->key.id() == sender.key.id() &&
           may_use(protocol, action, *current);
}

/// Rules 5.01 and 5.02, and for functions also 5.03.
base::RuleResult<CheckedAction> check_action(const Json& action, const Wallet& sender,
                                             const TxContext& context, const Overlay& changes,
                                             ValidationCache& cache) {
    const std::string& name = *action.find("action")->string();
    if (const auto* protocol = find_protocol_action(name)) {
        const auto version = rules_at(context.before, context.height).version;
        if (version < protocol->first_version)
            return Refusal{Fault::unknown_action, name + " needs protocol version " +
                                                      std::to_string(protocol->first_version) +
                                                      ". See `jotchain network params --help`"};
        if (!may_use(*protocol, action, sender))
            return Refusal{Fault::missing_role,
                           name + ": " + describe_permission(protocol->permission)};
        if (!may_still_use(*protocol, action, sender, changes))
            return Refusal{Fault::missing_role,
                           name + ": an earlier transaction has revoked the wallet, replaced its "
                                  "key or taken its role"};
        return CheckedAction{protocol, nullptr, gas_of(*protocol, action, version)};
    }
    auto function = find_function(context.before, name, cache);
    if (function == nullptr)
        return Refusal{Fault::unknown_action, describe_unknown_function(context.before, name)};
    if (const auto missing = contract::missing_role(*function, sender.roles))
        return Refusal{Fault::missing_role, *missing};
    if (const auto valid = contract::check_arguments(*function, action); !valid)
        return valid.error();
    return CheckedAction{nullptr, std::move(function)};
}

std::string describe_used_seq(std::int64_t seq, const LastSeq& last) {
    const std::string text = "number " + std::to_string(seq) + " of this wallet was used";
    return seq == last.seq ? text + " in block " + std::to_string(last.height) : text;
}

/// Rules 4.03 to 4.07.
base::RuleResult<void> check_time_and_seq(const Transaction& tx, const Wallet& sender,
                                          const TxContext& context, const Overlay& changes) {
    if (tx.exp < tx.iat || tx.exp.seconds - tx.iat.seconds > kTxLifetimeMax)
        return Fault::lifetime_too_long;
    if (tx.iat > context.time) return Fault::token_not_yet_valid;
    if (tx.exp < context.time) return Fault::token_expired;
    const auto last = last_seq(changes, sender.id);
    if (tx.seq > last.seq + 1)
        return Refusal{Fault::seq_gap, "the next number is " + std::to_string(last.seq + 1)};
    if (tx.seq <= last.seq) return Refusal{Fault::seq_used, describe_used_seq(tx.seq, last)};
    return {};
}

/// Copies the reason of a failed call to the receipt.
void fail(Receipt& receipt, int action, contract::CallResult result) {
    receipt.status = result.status;
    receipt.action = action;
    receipt.pc = result.pc;
    receipt.message = std::move(result.message);
    receipt.trap = std::move(result.trap);
    receipt.events.clear();
    receipt.digests.clear();
    receipt.authorship = {};
}

/// Executes the actions in order, up to the first that fails.
base::RuleResult<void> execute_actions(const Transaction& tx, const Wallet& sender,
                                       const std::vector<CheckedAction>& actions,
                                       const TxContext& context, Overlay& changes, Receipt& receipt,
                                       ValidationCache& cache) {
    for (std::size_t i = 0; i < actions.size(); ++i) {
        if (const auto* protocol = actions[i].protocol) {
            if (needs_approval(tx.actions[i], context, changes)) return Fault::needs_approval;
            Overlay own{&changes};
            const auto applied = protocol->apply(tx.actions[i], context, own, cache);
            if (!applied) return applied;
            if (!receipt.authorship.proposer)
                receipt.authorship.add(tx.actions[i], changes, own.diff());
            changes.apply(std::move(own).take_diff());
            continue;
        }
        const auto& function = *actions[i].function;
        const auto gas = std::min(context.params.tx_gas_max - receipt.gas, function.gas_max);
        ++cache.calls;
        auto result = contract::call(function,
                                     {&tx.actions[i], sender.id, sender.roles, context.height,
                                      context.time, gas, context.params.record_bytes_max,
                                      sender.organisation(), sender.is_held()},
                                     changes);
        receipt.gas += result.gas;
        receipt.has_read_block |= result.has_read_block;
        if (result.status != Status::applied) {
            fail(receipt, static_cast<int>(i), std::move(result));
            return {};
        }
        find_digest_changes(tx.actions[i], changes, result.diff, receipt.digests,
                            organisations_of_values(tx.actions[i], function, sender, changes));
        add_erasures(result.erasures, sender, receipt.digests);
        receipt.authorship.add(tx.actions[i], changes, result.diff, std::move(result.erasures));
        changes.apply(std::move(result.diff));
        for (auto& event : result.events) {
            event.action = static_cast<int>(i);
            receipt.events.push_back(std::move(event));
        }
    }
    return {};
}

}  // namespace

Json to_json(const Receipt& receipt) {
    Json::Array events;
    for (const auto& event : receipt.events)
        events.push_back(
            Json::object({{"action", event.action}, {"data", event.data}, {"text", event.text}}));
    auto json = Json::object({{"events", std::move(events)},
                              {"gas", receipt.gas},
                              {"id", receipt.id.hex()},
                              {"status", static_cast<int>(receipt.status)}});
    if (receipt.status != Status::applied) {
        json.set("action", receipt.action);
        json.set("pc", receipt.pc);
    }
    if (receipt.status == Status::refused) json.set("message", receipt.message);
    if (!receipt.trails.empty()) {
        auto trails = Json::object({});
        for (const auto& [name, head] : receipt.trails) trails.set(name, head.to_json());
        json.set("trails", std::move(trails));
    }
    return json;
}

std::string receipt_line(const Receipt& receipt) {
    if (receipt.status != Status::applied || !receipt.trails.empty())
        return base::write_json(to_json(receipt));
    // The usual receipt is written directly, because `to_json` copies the data of all events.
    std::string line{R"({"events":[)"};
    for (const auto& event : receipt.events) {
        if (line.back() != '[') line += ',';
        line.append(R"({"action":)").append(std::to_string(event.action));
        line.append(R"(,"data":)").append(base::write_json(event.data));
        line.append(R"(,"text":)").append(base::quote_json(event.text)).append("}");
    }
    line.append(R"(],"gas":)").append(std::to_string(receipt.gas));
    line.append(R"(,"id":")").append(receipt.id.hex()).append(R"(","status":0})");
    return line;
}

bool check_files_again(const State& state, ValidationCache& cache) {
    cache.wallets.forget_lookups();
    cache.recent_functions.clear();
    return state.check_files_again();
}

base::RuleResult<VerifiedTx> verify_tx(std::string_view token, const State& before,
                                       ValidationCache& cache) {
    if (token.size() > kEntryBytesMax) return Fault::token_too_large;
    return verify_tx(token, {base::sha256(token)}, before, cache);
}

base::RuleResult<VerifiedTx> verify_tx(std::string_view token, const base::EntryId& id,
                                       const State& before, ValidationCache& cache) {
    if (const auto* cached = cache.transactions.find(id)) return *cached;
    auto tx = parse_tx(token, id);
    if (!tx) return tx.error();
    const auto sender = cache.wallets.find_by_key(before, tx->jws.kid);
    if (sender == nullptr && before.get({"keys", base::text(tx->jws.kid)}))
        return Refusal{Fault::unknown_wallet, "the wallet has replaced this key"};
    if (sender == nullptr || sender->revoked) return Fault::unknown_wallet;
    auto verified = VerifiedTx::verify(std::move(*tx), sender->key, cache.verifier);
    if (!verified) return verified.fault();
    cache.transactions.add(*verified);
    return std::move(*verified);
}

base::RuleResult<Receipt> apply_tx(const VerifiedTx& tx, const TxContext& block, Overlay& changes,
                                   ValidationCache& cache) {
    return apply_unsigned_tx(*tx, block, changes, cache);
}

base::RuleResult<Receipt> apply_unsigned_tx(const Transaction& tx, const TxContext& block,
                                            Overlay& changes, ValidationCache& cache) {
    const auto sender = cache.wallets.find_by_key(block.before, tx.jws.kid);
    if (sender == nullptr || sender->revoked) return Fault::unknown_wallet;
    TxContext context{block};
    context.transaction = tx.id;
    context.sender = sender->id;
    context.is_only_action = tx.actions.size() == 1;
    if (tx.network != context.network) return Fault::wrong_network;
    if (const auto valid = check_time_and_seq(tx, *sender, context, changes); !valid)
        return valid.error();
    const auto bytes = static_cast<std::int64_t>(tx.bytes);
    Receipt receipt{tx.id, Status::applied, kTxGas + kTokenByteGas * bytes, 0, 0, {}, {}, {}};
    std::vector<CheckedAction> actions;
    for (const Json& action : tx.actions) {
        auto checked = check_action(action, *sender, context, changes, cache);
        if (!checked) return checked.error();
        receipt.gas += checked->gas;
        actions.push_back(std::move(*checked));
    }
    if (receipt.gas > context.params.tx_gas_max) return Fault::fixed_gas;
    context.authorship = &receipt.authorship;
    Overlay tx_changes{&changes};
    const auto executed =
        execute_actions(tx, *sender, actions, context, tx_changes, receipt, cache);
    if (!executed) return executed.error();
    if (receipt.status == Status::applied) receipt.changes = std::move(tx_changes).take_diff();
    receipt.sender = sender->id;
    receipt.authorship.secret = tx.secret;
    if (context.trails != nullptr) context.trails->add(receipt, changes);
    changes.apply(receipt.changes);
    receipt.first_action = *tx.actions.front().find("action")->string();
    receipt.actions = static_cast<int>(tx.actions.size());
    put_last_seq(changes, sender->id, {tx.seq, context.height.value});
    return receipt;
}

}  // namespace ledger
