// SPDX-License-Identifier: Apache-2.0
#include "api/status/attention.hpp"

#include <algorithm>
#include <map>
#include <ranges>

#include "api/admission/stop_guard.hpp"
#include "api/functions/dry_run.hpp"
#include "api/functions/functions.hpp"
#include "api/json_response.hpp"
#include "api/records/called_record.hpp"
#include "api/records/documents.hpp"
#include "api/records/lost.hpp"
#include "api/respond.hpp"
#include "api/status/change_warnings.hpp"
#include "api/status/protocol_switch.hpp"
#include "chain/next_block.hpp"
#include "ledger/approvals.hpp"
#include "ledger/members.hpp"

namespace api {

using base::Json;

namespace {

constexpr std::size_t kAttentionItemsMax = 100;  // of each kind
constexpr std::size_t kCalledRecordsMax = 8;

/// Makes the lists for one wallet, or for all.
class AttentionLists {
  public:
    AttentionLists(const engine::View& view, base::Time now, std::optional<ledger::Wallet> wallet)
        : view_{view},
          context_{chain::next_block_context(*view.tip, now)},
          wallet_{std::move(wallet)} {}

    /// Returns true if a list was longer than its limit.
    [[nodiscard]] bool is_truncated() const { return is_truncated_; }

    Json::Array list_waiting() {
        std::map<std::uint64_t, const engine::PendingTransaction*> by_arrival;
        view_.pending.for_each([&](const base::Hash&, const engine::PendingTransaction& pending) {
            if (is_selected(pending.wallet)) by_arrival.emplace(pending.arrival, &pending);
        });
        Json::Array items;
        for (const auto& [arrival, pending] : by_arrival) {
            if (!reserve_item(items)) break;
            auto& item = items.emplace_back(describe_transaction(pending->token, pending->wallet));
            item.set("expires", pending->exp.seconds);
            item.set("status", "pending");
        }
        return items;
    }

    Json::Array list_refused(RefusalSearch& refusals) {
        auto items = list_lost();
        for (Json& item : list_refused_in_blocks(refusals)) items.push_back(std::move(item));
        std::ranges::stable_sort(items, std::ranges::greater{},
                                 [](const Json& item) { return *item.find("since")->integer(); });
        return items;
    }

    Json::Array list_other_results() {
        Json::Array items;
        for (const auto& result : *view_.changed | std::views::reverse)
            if (is_selected(result.wallet) && reserve_item(items))
                items.push_back(result.to_json());
        return items;
    }

    Json::Array list_changes(ledger::ValidationCache& cache, KeyReplacements& replacements,
                             ContractReviews& contracts, const NodeInfo& info) {
        std::multimap<base::Time, std::pair<std::string, ledger::Change>> by_time;
        for (const auto& record : context_.before.collection("changes"))
            if (auto change =
                    ledger::find_open_change(context_.before, record.key.key, context_.time))
                by_time.emplace(change->iat, std::pair{record.key.key, *change});
        replacements.forget_ended(view_.tip->state);
        contracts.begin(view_.tip->state, read_function_sources(*view_.tip));
        LimitedBlocks blocks{*view_.tip};
        Json::Array items;
        for (const auto& [id, change] : by_time | std::views::values) {
            if (!reserve_item(items)) break;
            auto& item = items.emplace_back(describe_change(id, change));
            auto warnings = warn_of_change(id, change, *view_.tip, replacements, blocks);
            std::ranges::move(warn_of_switch(change.actions, view_, info),
                              std::back_inserter(warnings));
            if (const auto stop = find_network_stop(change.actions, change.proposer, view_, info);
                !stop.empty())
                warnings.push_back(make_warning("stops_network", stop));
            item.set("contracts", contracts.review(change.actions, warnings));
            item.set("warnings", std::move(warnings));
            if (wallet_) try_approval(id, item, cache);
        }
        return items;
    }

  private:
    [[nodiscard]] bool is_selected(const base::WalletId& id) const {
        return !wallet_ || wallet_->id == id;
    }

    /// Returns false, and remembers that, if the list cannot take another item.
    bool reserve_item(const Json::Array& items) {
        if (items.size() < kAttentionItemsMax) return true;
        is_truncated_ = true;
        return false;
    }

    /// The name is missing if a reorganisation has undone the registration.
    [[nodiscard]] Json describe_wallet(const base::WalletId& id) const {
        auto json = Json::object({{"wallet", base::text(id)}});
        if (const auto wallet = ledger::find_wallet(context_.before, id))
            json.set("name", wallet->name);
        return json;
    }

    /// Requires: the node has accepted the token as a transaction.
    [[nodiscard]] Json describe_transaction(const std::string& token,
                                            const base::WalletId& sender) const {
        const auto tx = ledger::parse_tx(token).value();
        auto json = describe_wallet(sender);
        json.set("action", *tx.actions.front().find("action"));
        json.set("actions", static_cast<std::int64_t>(tx.actions.size()));
        json.set("id", tx.id.hex());
        json.set("seq", tx.seq);
        return json;
    }

    [[nodiscard]] Json describe_refused(const std::string& token,
                                        const base::WalletId& sender) const {
        const auto tx = ledger::parse_tx(token).value();
        Json::Array records;
        for (const Json& call : tx.actions | std::views::take(kCalledRecordsMax))
            if (const auto key = find_called_record(view_.tip->state, call))
                records.push_back(
                    Json::object({{"collection", key->collection}, {"key", key->key}}));
        auto json = describe_transaction(token, sender);
        json.set("records", std::move(records));
        return json;
    }

    Json::Array list_lost() {
        Json::Array items;
        for (const auto& lost : *view_.lost | std::views::reverse) {
            if (lost->sent_again || !is_selected(lost->wallet)) continue;
            if (!reserve_item(items)) break;
            auto& item = items.emplace_back(describe_refused(lost->token, lost->wallet));
            const auto details = lost_document(*lost, view_);
            for (const char* name : {"reason", "since", "status"})
                item.set(name, *details.find(name));
            if (const Json* rule = details.find("name")) item.set("code", *rule);
            if (details.find("needs_check") != nullptr) item.set("needs_check", true);
        }
        return items;
    }

    Json::Array list_refused_in_blocks(RefusalSearch& refusals) {
        const base::Time oldest{context_.time.seconds - engine::kLostSeconds};
        Json::Array items;
        const auto wallet = wallet_ ? std::optional{wallet_->id} : std::nullopt;
        const auto add = [&](const chain::ExecutedBlock& block) { add_refusals(block, items); };
        if (!refusals.run(*view_.tip, oldest, wallet, add)) is_truncated_ = true;
        return items;
    }

    void add_refusals(const chain::ExecutedBlock& block, Json::Array& items) {
        for (std::size_t i = block.receipts.size(); i-- > 0;) {
            const auto& receipt = block.receipts[i];
            if (receipt.status == contract::Status::applied || !is_selected(receipt.sender))
                continue;
            if (!reserve_item(items)) return;
            auto& item =
                items.emplace_back(describe_refused(block.content.entries.at(i), receipt.sender));
            item.set("height", block.height().value);
            item.set("reason", failure_reason(receipt));
            item.set("since", block.header().iat.seconds);
            item.set("status", "in_block");
        }
    }

    [[nodiscard]] Json describe_change(const std::string& id, const ledger::Change& change) const {
        const auto admins = ledger::wallets_with_role(context_.before, "admin");
        const auto valid =
            ledger::valid_approvals(change, context_.before, view_.tip->rules.version);
        Json::Array approved;
        Json::Array others;
        for (const auto& admin : admins) {
            auto& list = std::ranges::binary_search(valid, admin) ? approved : others;
            list.push_back(describe_wallet(admin));
        }
        const auto needed = static_cast<std::int64_t>(ledger::approvals_needed(admins.size()));
        return Json::object({{"actions", change.actions},
                             {"approvals", approved},
                             {"expires", change.iat.seconds + ledger::kChangeSeconds},
                             {"height", change.height.value},
                             {"iat", change.iat.seconds},
                             {"id", id},
                             {"missing", std::max<std::int64_t>(needed - std::ssize(approved), 0)},
                             {"needed", needed},
                             {"proposer", describe_wallet(change.proposer)},
                             {"waiting_for", others}});
    }

    /// Adds to the description of a change what an approval by the wallet would do.
    void try_approval(const std::string& id, Json& item, ledger::ValidationCache& cache) const {
        const auto approval = Json::object({{"action", "approve_change"}, {"change", id}});
        ledger::Overlay changes{&context_.before};
        const auto receipt =
            try_actions(*wallet_, Json::Array(1, approval), context_, changes, cache);
        item.set("can_approve", receipt.has_value());
        if (receipt)
            item.set("would_apply", !changes.get({"changes", id}));
        else
            item.set("reason", sentence(receipt.error()));
    }

    const engine::View& view_;
    const ledger::TxContext context_;
    const std::optional<ledger::Wallet> wallet_;
    bool is_truncated_ = false;
};

}  // namespace

Response answer_attention(std::string_view query, const engine::View& view, base::Time now,
                          Json::Array join_requests, ledger::ValidationCache& cache,
                          RefusalSearch& refusals, KeyReplacements& replacements,
                          ContractReviews& contracts, const NodeInfo& info) {
    std::optional<ledger::Wallet> wallet;
    if (const auto id = query_value(query, "wallet")) {
        auto found = find_named_wallet(view.tip->state, *id);
        if (!found) return refused(found.error());
        wallet = std::move(*found);
    }
    AttentionLists lists{view, now, std::move(wallet)};
    auto answer = Json::object({{"height", view.tip->height().value}});
    answer.set("changes", lists.list_changes(cache, replacements, contracts, info));
    answer.set("join_requests", std::move(join_requests));
    answer.set("other_results", lists.list_other_results());
    answer.set("refused", lists.list_refused(refusals));
    answer.set("waiting", lists.list_waiting());
    answer.set("truncated", lists.is_truncated());
    return json_response(answer);
}

}  // namespace api
