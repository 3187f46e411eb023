// SPDX-License-Identifier: Apache-2.0
#include "chain/draft.hpp"

#include "base/assert.hpp"
#include "base/base64url.hpp"

namespace chain {

Draft draft_block(const ValidBlockPtr& parent, const std::vector<std::string>& entries,
                  base::Time time, const base::KeyId& miner, ledger::ValidationCache& cache) {
    JOT_ASSERT(time >= earliest_time(*parent));
    // The miner signs these roots, and nothing computes them a second time.  So they must not come
    // from a page that was damaged after its last check.
    ledger::check_files_again(parent->state, cache);
    auto executed = execute(parent, time, entries, OnFault::skip, cache);
    JOT_ASSERT(executed.has_value());
    Draft draft{parent->id(), miner, {}, {}};
    for (const auto index : executed->applied) draft.entries.push_back(entries[index]);
    draft.header.height = parent->height().next();
    draft.header.prev = parent->id();
    draft.header.iat = time;
    draft.header.difficulty = next_difficulty(header_parent(*parent), parent->params());
    draft.header.work = parent->work() + static_cast<std::uint64_t>(draft.header.difficulty);
    draft.header.entries_count = static_cast<std::int64_t>(draft.entries.size());
    draft.header.entries_root = merkle_root(draft.entries);
    draft.header.receipts_root = executed->receipts_root;
    draft.header.state_root = executed->state.state_root();
    draft.header.ledger_root = executed->state.ledger_root();
    draft.header.history_root = parent->history.root();
    if (const auto due = due_segment(*parent)) draft.header.segment = due->id;
    draft.execution = std::make_shared<const ExecutionResult>(std::move(*executed));
    return draft;
}

void make_follow_up(Draft& draft) {
    JOT_ASSERT(!draft.is_follow_up);
    draft.header.work -= static_cast<std::uint64_t>(draft.header.difficulty - 1);
    draft.is_follow_up = true;
}

std::string draft_protected_header(const base::KeyId& miner) {
    return base::base64url(jose::protected_header(jose::Typ::block, miner)) + '.';
}

std::string draft_signing_input(const Draft& draft, std::string_view nonce) {
    Header header = draft.header;
    header.nonce = nonce;
    return draft_protected_header(draft.miner) + base::base64url(payload(header));
}

}  // namespace chain
