// SPDX-License-Identifier: Apache-2.0
#include "api/entry_search.hpp"

#include <algorithm>

#include "api/handler_checks.hpp"
#include "api/old_blocks.hpp"
#include "api/problems.hpp"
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

}  // namespace

Outcome search_entry(const NodeRequest& request, const EntryAnswer& answer) {
    const auto& view = request.view;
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
