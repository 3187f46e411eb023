// SPDX-License-Identifier: Apache-2.0
#include "api/functions/dry_run.hpp"

#include <algorithm>
#include <map>

#include "api/admission/guards.hpp"
#include "api/batch_limits.hpp"
#include "api/functions/functions.hpp"
#include "api/json_response.hpp"
#include "api/records/documents.hpp"
#include "api/records/list_parameters.hpp"
#include "api/respond.hpp"
#include "chain/next_block.hpp"
#include "contract/disclosure.hpp"
#include "engine/view.hpp"
#include "lang/registers/refusals.hpp"
#include "ledger/functions.hpp"
#include "ledger/limits.hpp"
#include "ledger/unsigned_tx.hpp"
#include "private_data/snapshot.hpp"
#include "private_data/submission.hpp"
#include "registers/catalog.hpp"

namespace api {

using base::Fault;
using base::Json;

namespace {

/// A run with `each` may use the gas of this number of full transactions.
constexpr std::int64_t kDryRunTransactionsMax = 8;
/// Limits the records in an answer.  Gas does not, because deleting a large record is cheap.
constexpr std::size_t kDryRunRecordBytesMax = 4 << 20;

/// The state of one request.  Call one of the two public functions, once.
class DryRun {
  public:
    DryRun(const engine::View& view, base::Time now, const ledger::Wallet& wallet,
           const RandomBytes& random_bytes, ledger::ValidationCache& cache, Guards::Trial& trial,
           std::vector<contract::Disclosure> disclosures)
        : view_{view},
          tip_{*view.tip},
          context_{chain::next_block_context(tip_, now)},
          wallet_{wallet},
          random_bytes_{random_bytes},
          cache_{cache},
          trial_{trial},
          disclosures_{std::move(disclosures)} {}

    Response run_together(const Json::Array& actions) {
        run_transaction(actions, 0);
        return finish(Json::object());
    }

    Response run_each(const Json::Array& actions, bool is_brief) {
        is_brief_ = is_brief;
        Json::Array results;
        for (const Json& action : actions) {
            if (gas_ > kDryRunTransactionsMax * context_.params.tx_gas_max)
                return refuse_size("The first " + std::to_string(results.size()) +
                                   " actions use all the gas of a dry run.");
            results.push_back(
                run_transaction(Json::Array(1, action), static_cast<int>(results.size())));
        }
        auto answer = Json::object();
        answer.set("results", std::move(results));
        return finish(std::move(answer));
    }

  private:
    static Response refuse_size(const std::string& why) {
        return problem(413, "Content Too Large", why + " Split the list of actions.");
    }

    static const std::string& name_of(const Json& action) {
        return *action.find("action")->string();
    }

    /// Returns an item of `results`.  `first` is the index of the first action in the request.
    Json run_transaction(Json::Array actions, int first) {
        ledger::Overlay changes{&state_};
        auto receipt = seal_and_try(actions, changes);
        if (!receipt) {
            if (receipt.fault() == Fault::needs_approval) add_doubts(actions, nullptr, first);
            return report_rule(receipt.error(), actions, first);
        }
        gas_ += receipt->gas;
        auto result = Json::object({{"gas", receipt->gas}, {"status", "applied"}});
        result.set("changes", describe_changes(receipt->changes, state_));
        if (receipt->status == contract::Status::applied)
            if (auto doubts = add_doubts(actions, &*receipt, first); !doubts.empty())
                result.set("doubts", std::move(doubts));
        state_.apply(changes.diff());
        if (!is_brief_) add_to_summary(*receipt, first);
        if (receipt->status == contract::Status::applied) return result;
        result.set("status", "refused");
        result.set("message", failure_message(*receipt));
        if (const auto refusal = lang::recognise_refusal(receipt->message)) {
            result.set("code", std::string{refusal->code});
            result.set("values", refusal->values);
        }
        const auto& name = name_of(actions.at(static_cast<std::size_t>(receipt->action)));
        receipt->action += first;
        if (!failure_) failure_ = describe_failed_call(tip_, name, *receipt);
        return result;
    }

    Json::Array add_doubts(const Json::Array& actions, const ledger::Receipt* receipt, int first) {
        Json::Array added;
        for (auto& doubt : trial_.check(actions, receipt, state_, disclosures_)) {
            if (doubt.action) *doubt.action += static_cast<std::size_t>(first);
            added.push_back(doubt.to_json());
        }
        doubts_.append_range(added);
        return added;
    }

    void add_to_summary(const ledger::Receipt& receipt, int first) {
        for (const auto& [key, text] : receipt.changes) changes_[key] = text;
        for (const auto& event : receipt.events)
            events_.push_back(Json::object(
                {{"action", first + event.action}, {"data", event.data}, {"text", event.text}}));
    }

    base::RuleResult<ledger::Receipt> seal_and_try(Json::Array& actions, ledger::Overlay& changes) {
        for (Json& action : actions) {
            const auto function = ledger::find_function(tip_.state, name_of(action), cache_);
            if (function == nullptr) continue;
            std::vector<contract::Disclosure> values;
            auto sealed =
                contract::seal(function->params.document(), action, random_bytes_, values);
            if (!sealed) return sealed.error();
            action = std::move(*sealed);
            if (values.empty() && !has_given_values_) continue;
            disclosures_.append_range(values);
            const auto valid = check_receiving_node(action, *function, wallet_, view_);
            if (valid) continue;
            if (valid.fault() == Fault::wrong_organisation) is_wrong_node_ = true;
            return valid.error();
        }
        auto receipt = try_actions(wallet_, actions, context_, changes, cache_);
        if (receipt || receipt.fault() != Fault::needs_approval) return receipt;
        // The ledger has not validated the actions yet.  It does that when they are proposed.
        const auto proposal = Json::object({{"action", "propose_change"}, {"actions", actions}});
        ledger::Overlay discarded{&changes};
        auto proposed = try_actions(wallet_, Json::Array(1, proposal), context_, discarded, cache_);
        return proposed ? receipt : proposed;
    }

    Json report_rule(const base::Refusal& why, const Json::Array& actions, int first) {
        const auto& rule = base::rule(why.fault);
        auto result =
            Json::object({{"message", sentence(why)}, {"name", rule.name}, {"rule", rule.number}});
        if (!failure_) {
            failure_ = result;
            if (actions.size() == 1) {
                failure_->set("action", first);
                failure_->set("function", name_of(actions.front()));
            }
        }
        if (why.fault == Fault::needs_approval) needs_approval_ = true;
        result.set("changes", Json::Array{});
        result.set("gas", 0);
        result.set("status", "refused");
        return result;
    }

    /// The counts behind `unique` and `ref` mean nothing to a user.
    bool is_hidden(const std::string& collection) {
        const auto [known, is_new] = hidden_.try_emplace(collection);
        if (is_new && collection.ends_with("_index"))
            known->second = registers::find_table(tip_.state, collection)->is_hidden;
        return known->second;
    }

    Json describe_changes(const ledger::RecordDiff& diff, const contract::RecordView& earlier) {
        Json::Array changes;
        for (const auto& [key, after] : diff) {
            const auto before = earlier.get(key);
            if (before == after || is_hidden(key.collection)) continue;
            record_bytes_ += (before ? before->size() : 0) + (after ? after->size() : 0);
            if (record_bytes_ > kDryRunRecordBytesMax) break;
            auto change = Json::object({{"collection", key.collection}, {"key", key.key}});
            if (before && !is_brief_)
                change.set("before", base::parse_json(*before).value_or(Json{}));
            if (after) change.set("after", base::parse_json(*after).value_or(Json{}));
            changes.push_back(std::move(change));
        }
        return changes;
    }

    Response finish(Json answer) {
        if (is_wrong_node_) return refused(Fault::wrong_organisation);
        answer.set("changes", describe_changes(changes_, tip_.state));
        if (record_bytes_ > kDryRunRecordBytesMax)
            return refuse_size("The changed records are too large for one answer.");
        answer.set("doubts", std::move(doubts_));
        answer.set("events", std::move(events_));
        answer.set("gas", gas_);
        answer.set("height", tip_.height().value);
        answer.set("needs_approval", needs_approval_);
        answer.set("status", failure_ ? "refused" : "applied");
        if (failure_) answer.set("failure", *failure_);
        return json_response(answer);
    }

    const engine::View& view_;
    const chain::ValidBlock& tip_;
    const ledger::TxContext context_;
    const ledger::Wallet& wallet_;
    const RandomBytes& random_bytes_;
    ledger::ValidationCache& cache_;
    Guards::Trial& trial_;
    std::vector<contract::Disclosure> disclosures_;
    const bool has_given_values_ = !disclosures_.empty();
    Json::Array doubts_;
    ledger::Overlay state_{&tip_.state};
    ledger::RecordDiff changes_;          // as in `state_`, without the wallet's `seq`
    std::map<std::string, bool> hidden_;  // by collection
    Json::Array events_;
    std::optional<Json> failure_;  // the first one
    bool is_brief_ = false;        // only `results` has changes, and those have no `before`
    bool needs_approval_ = false;
    bool is_wrong_node_ = false;  // the request has values that this node must not see
    std::int64_t gas_ = 0;
    std::size_t record_bytes_ = 0;
};

bool is_dry_run_body(const Json& body) {
    if (!base::has_members(body, {"actions", "wallet"}, {"disclosures", "each"})) return false;
    if (const Json* each = body.find("each"); each && !each->boolean()) return false;
    const auto* actions = body.find("actions")->array();
    return body.find("wallet")->string() && actions && !actions->empty() &&
           std::ranges::all_of(*actions, [](const Json& action) {
               return action.find("action") && action.find("action")->string();
           });
}

base::RuleResult<std::vector<contract::Disclosure>> parse_given_disclosures(const Json& body) {
    std::vector<contract::Disclosure> disclosures;
    const Json* given = body.find("disclosures");
    if (given == nullptr) return disclosures;
    if (given->array() == nullptr) return Fault::bad_disclosure;
    for (const Json& text : *given->array()) {
        auto parsed = contract::parse_disclosure(text.string() != nullptr ? *text.string() : "");
        if (!parsed) return parsed.error();
        disclosures.push_back(std::move(*parsed));
    }
    return disclosures;
}

}  // namespace

base::RuleResult<ledger::Receipt> try_actions(const ledger::Wallet& wallet, Json::Array actions,
                                              const ledger::TxContext& context,
                                              ledger::Overlay& changes,
                                              ledger::ValidationCache& cache) {
    const auto seq = ledger::last_seq(changes, wallet.id).seq + 1;
    const auto payload =
        ledger::tx_payload({context.network, seq, context.time, context.time, std::move(actions)});
    const std::string signature(static_cast<std::size_t>(wallet.key.bits() / 8), '\0');
    const auto input = jose::signing_input(jose::Typ::transaction, wallet.key.id(), payload);
    const auto tx = ledger::parse_tx(input + '.' + base::base64url(signature));
    if (!tx) return tx.error();
    return ledger::apply_unsigned_tx(*tx, context, changes, cache);
}

base::RuleResult<void> check_receiving_node(const Json& action, const contract::Function& function,
                                            const ledger::Wallet& sender,
                                            const engine::View& view) {
    const auto& state = view.tip->state;
    const auto node = view.private_values
                          ? ledger::find_wallet_by_key(state, view.private_values->key)
                          : std::nullopt;
    return private_data::check_receiver(action, function, sender, node ? &*node : nullptr, state);
}

Response answer_dry_run(const Request& request, const engine::View& view, base::Time now,
                        const RandomBytes& random_bytes, ledger::ValidationCache& cache,
                        const Guards& guards) {
    ListParameters parameters{request.query};
    const bool is_brief = parameters.take_flag("brief");
    if (auto refusal = parameters.refuse()) return std::move(*refusal);
    const auto json = base::parse_json(request.body);
    if (!json) return refused(json.fault());
    if (!is_dry_run_body(*json))
        return problem(400, "Bad Request",
                       R"(The body must be {"wallet":ID,"actions":[{"action":NAME,…},…]}. )"
                       R"(It can also have "each":true and "disclosures".)");
    const auto& actions = *json->find("actions")->array();
    const bool is_each = json->find("each") != nullptr && *json->find("each")->boolean();
    const auto actions_max = is_each ? kSeparateActionsMax : ledger::kActionsMax;
    if (actions.size() > actions_max)
        return problem(400, "Bad Request",
                       "The dry run has " + std::to_string(actions.size()) +
                           " actions; the limit is " + std::to_string(actions_max) +
                           ". Split the list.");
    const auto wallet = find_named_wallet(view.tip->state, *json->find("wallet")->string());
    if (!wallet) return refused(wallet.error());
    auto disclosures = parse_given_disclosures(*json);
    if (!disclosures) return refused(disclosures.error());
    Guards::Trial trial{guards, view, request.caller, *wallet, actions};
    DryRun run{view, now, *wallet, random_bytes, cache, trial, std::move(*disclosures)};
    return is_each ? run.run_each(actions, is_brief) : run.run_together(actions);
}

base::RuleResult<ledger::Wallet> find_named_wallet(const ledger::State& state,
                                                   std::string_view text) {
    const auto id = base::id_from_text<base::WalletId>(text);
    if (!id) return base::Refusal{Fault::bad_base64url, "expected the id of a wallet"};
    auto wallet = ledger::find_wallet(state, *id);
    if (!wallet) wallet = ledger::find_wallet_by_key(state, base::KeyId{id->hash});
    if (!wallet) return Fault::unknown_wallet;
    return std::move(*wallet);
}

}  // namespace api
