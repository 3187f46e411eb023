// SPDX-License-Identifier: Apache-2.0
#include "api/records/entry_search.hpp"

#include <algorithm>
#include <map>
#include <ranges>

#include "api/batch_limits.hpp"
#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "api/problems.hpp"
#include "api/records/documents.hpp"
#include "api/records/old_blocks.hpp"
#include "api/records/private_values.hpp"
#include "api/records/transaction_wait.hpp"
#include "api/respond.hpp"

namespace api {

namespace {

Response refuse_unindexed(base::Height first, const std::string& reason) {
    return problem(kNotIndexed, "This node cannot tell whether a block below " +
                                    std::to_string(first.value) +
                                    " contains the transaction, because " + reason +
                                    ". Ask another node before you submit its actions again.");
}

std::optional<chain::EntryPosition> find_in_block(const chain::ExecutedBlock& block,
                                                  const base::EntryId& id) {
    const auto found = std::ranges::find(block.receipts, id, &ledger::Receipt::id);
    if (found == block.receipts.end()) return std::nullopt;
    return chain::EntryPosition{block.height(), static_cast<int>(found - block.receipts.begin())};
}

bool is_unmined(const engine::View& view, const base::EntryId& id) {
    return view.pending.find(id.hash) != nullptr ||
           std::ranges::count(*view.lost, id, &engine::LostTransaction::id) > 0;
}

Response search_read_model(const base::EntryId& id, const EntryAnswer& answer, Queries& queries,
                           const engine::View& view) {
    if (const auto* recent = view.tip->find_entry(id)) return answer(view, id, *recent);
    // Above this height, the read model may still have the blocks of another branch.
    if (const auto found = queries.find_entry(id);
        found && found->height < view.tip->entries.first_height())
        return answer(view, id, found);
    if (const auto first = queries.first_height(); first.value > 0 && !is_unmined(view, id))
        return refuse_unindexed(first.next(), "it has started from a snapshot");
    return answer(view, id, std::nullopt);
}

/// Returns nothing if the transaction is neither pending nor in a block in memory.
std::optional<base::EntryId> find_recent_by_seq(const engine::View& view,
                                                const base::WalletId& wallet, std::int64_t seq) {
    std::optional<base::EntryId> id;
    auto last = ledger::last_seq(view.tip->state, wallet).seq;
    if (seq > last) {
        view.pending.for_each([&](const base::Hash&, const engine::PendingTransaction& pending) {
            if (pending.seq == seq && pending.wallet == wallet) id = pending.id;
        });
        return id;
    }
    for (const auto* block = view.tip.get(); block != nullptr; block = block->parent.get())
        for (const auto& receipt : std::views::reverse(block->receipts))
            if (receipt.sender == wallet && !receipt.first_action.empty() && last-- == seq)
                return receipt.id;
    return id;
}

Response search_read_model_by_seq(const base::WalletId& wallet, std::int64_t seq,
                                  const EntryAnswer& answer, Queries& queries,
                                  const engine::View& view) {
    // A wallet numbers its transactions without gaps, so the position in its list follows.
    const auto last = ledger::last_seq(queries.block().state, wallet);
    if (last.height > queries.height().value || last.seq < seq) {
        auto response = problem(kIndexBehind, "The read model is behind the chain. Try again.");
        response.headers.emplace_back("Retry-After", "1");
        return response;
    }
    const auto rows =
        queries.list_transactions({.wallet = wallet, .limit = 1, .offset = last.seq - seq});
    const auto id = base::id_from_hex<base::EntryId>(rows.empty() ? "" : rows.front().id);
    if (!id)
        return refuse_unindexed(queries.first_height().next(), "it has started from a snapshot");
    return search_read_model(*id, answer, queries, view);
}

Outcome search_by_seq(const engine::View& view, std::string_view name, const EntryAnswer& answer) {
    const auto at = name.find('@');
    const auto wallet = base::id_from_text<base::WalletId>(name.substr(0, at));
    const auto seq = parse_number(name.substr(at + 1)).value_or(0);
    if (!wallet || seq < 1) return bad_request("The path must end with an id or with WALLET@SEQ.");
    if (const auto id = find_recent_by_seq(view, *wallet, seq)) {
        if (const auto* recent = view.tip->find_entry(*id)) return answer(view, *id, *recent);
        if (view.pending.find(id->hash) != nullptr) return answer(view, *id, std::nullopt);
    }
    if (seq > ledger::last_seq(view.tip->state, *wallet).seq)
        return not_found("This wallet has not used this number.");
    return Query{.answer = std::bind_front(search_read_model_by_seq, *wallet, seq, answer),
                 .without_read_model =
                     refuse_unindexed(view.tip->height(), "it runs with --read-model off")};
}

}  // namespace

bool is_in_memory(const engine::View& view, const base::EntryId& id) {
    return view.tip->find_entry(id) != nullptr || is_unmined(view, id);
}

Response answer_transaction(const engine::View& view, const base::EntryId& id,
                            std::optional<chain::EntryPosition> position) {
    auto found = transaction_document(view, id, position);
    if (found.is_null()) return not_found("This node knows no transaction with this id.");
    if (const auto* token = found.find("token"))
        if (auto copies = copies_of(view, *token->string()))
            found.set("private", std::move(*copies));
    return json_response(found);
}

Outcome list_applied(const NodeRequest& request) {
    const auto& view = request.view;
    const auto ids = query_values(request.http.query, "id");
    if (!ids || ids->empty() || ids->size() > kAppliedIdsMax)
        return bad_request("The parameter `id` must be given 1 to " +
                           std::to_string(kAppliedIdsMax) + " times.");
    std::multimap<base::Height, base::EntryId> by_height;
    for (const auto& text : *ids) {
        const auto id = base::id_from_hex<base::EntryId>(text);
        if (!id) return refused({base::Fault::bad_hex, "expected the id of a transaction"});
        if (const auto* entry = view.tip->entries.find(*id); entry != nullptr && entry->is_applied)
            by_height.emplace(entry->height, *id);
    }
    base::Json::Array applied;
    for (const auto& [height, id] : by_height) {
        const bool is_final = height <= view.final->height();  // other blocks are in memory
        applied.push_back(base::Json::object(
            {{"block", view.tip->id_at(height).hex()},
             {"final", is_final},
             {"height", height.value},
             {"id", id.hex()},
             {"shared", is_final || is_shared(view, view.tip->block_at(height))}}));
    }
    return json_response(base::Json::object({{"transactions", std::move(applied)}}));
}

Outcome search_entry(const NodeRequest& request, const EntryAnswer& answer) {
    const auto& view = request.view;
    if (const auto& name = request.path.at("transaction"); name.contains('@'))
        return search_by_seq(view, name, answer);
    const auto id = base::id_from_hex<base::EntryId>(request.path.at("transaction"));
    if (!id) return refused({base::Fault::bad_hex, "expected the id of a transaction"});
    const auto hint = parse_number(query_value(request.http.query, "height").value_or("0"));
    if (!hint) return bad_request("`height` must be the height of a block.");
    if (const auto* recent = view.tip->find_entry(*id)) return answer(view, *id, *recent);
    const auto first = view.tip->entries.first_height();
    // Block 0 has no entries.
    if (first.value <= 1 || is_unmined(view, *id)) return answer(view, *id, std::nullopt);
    if (*hint > 0 && *hint < first.value)
        if (const auto found = find_in_block(read_executed_block(*view.tip, {*hint}), *id))
            return answer(view, *id, found);
    return Query{.answer = std::bind_front(search_read_model, *id, answer),
                 .without_read_model = refuse_unindexed(first, "it runs with --read-model off")};
}

}  // namespace api
