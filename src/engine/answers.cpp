// SPDX-License-Identifier: Apache-2.0
#include "engine/answers.hpp"

#include <algorithm>
#include <ranges>

namespace engine {

const std::string* find_entry(const base::EntryId& id, const Pool& pool,
                              const chain::Chain& chain) {
    if (const auto* pending = pool.find(id)) return &pending->token;
    if (const auto vote = chain.votes().find(id); vote != chain.votes().end())
        return &vote->second.vote.token;
    const auto& tip = *chain.tip();
    const auto* position = tip.find_entry(id);
    if (position == nullptr) return nullptr;
    const auto& entries = tip.ancestor(position->height)->content.entries;
    return &entries.at(static_cast<std::size_t>(position->index));
}

wire::Inv list_entries(const Pool& pool, const chain::Chain& chain) {
    wire::Inv list;
    for (const auto& [id, vote] : chain.votes())
        if (list.ids.size() < wire::kIdsMax / 2) list.ids.push_back(id);
    pool.all().for_each([&](const base::Hash&, const PendingTransaction& pending) {
        if (list.ids.size() < wire::kIdsMax) list.ids.push_back(pending.id);
    });
    return list;
}

wire::Head announcement_of(const chain::ValidBlock& block) {
    wire::Head head{block.content.token.jws.token, {}};
    if (block.content.entries.size() <= wire::kIdsMax)
        for (const auto& receipt : block.receipts) head.entries.push_back(receipt.id);
    return head;
}

std::vector<wire::Entries> answer(const wire::Get& question, const Pool& pool,
                                  const chain::Chain& chain) {
    std::vector<wire::Entries> answers;
    std::size_t bytes = wire::kLinesBytesMax;  // of the last message; the first one begins below
    std::size_t total = 0;
    for (const auto& id : question.ids) {
        const std::string* token = find_entry(id, pool, chain);
        if (token == nullptr) continue;
        if ((total += token->size()) > kEntriesBytesMax) break;
        if (bytes + token->size() + 8 > wire::kLinesBytesMax) {
            answers.emplace_back();
            bytes = 0;
        }
        bytes += token->size() + 8;
        answers.back().tokens.push_back(*token);
    }
    return answers;
}

wire::Headers answer(const wire::GetHeaders& question, const chain::Chain& chain) {
    const auto& tip = *chain.tip();
    std::int64_t height = 0;
    for (const auto& id : question.locator) {
        const auto block = chain.find(id);
        if (block == nullptr || !tip.contains(*block)) continue;
        height = block->height().value;
        break;
    }
    wire::Headers answer;
    std::size_t bytes = 0;
    while (height < tip.height().value && answer.tokens.size() < wire::kHeadersMax) {
        const auto& token = tip.ancestor({height + 1})->content.token.jws.token;
        if ((bytes += token.size() + 8) > wire::kLinesBytesMax) break;
        answer.tokens.push_back(token);
        ++height;
    }
    answer.more = height < tip.height().value;
    return answer;
}

wire::Blocks answer(const wire::GetBlocks& question, const chain::Chain& chain) {
    wire::Blocks answer{question.ids.front(), question.from, {}};
    std::size_t bytes = 0;
    const auto add = [&](const std::string& line) {
        if ((bytes += line.size() + 8) > wire::kLinesBytesMax) return false;
        answer.lines.push_back(line);
        return true;
    };
    auto skip = question.from;  // lines of the next block: its token, then its entries
    for (const auto& id : question.ids) {
        const auto block = chain.find(id);
        if (block == nullptr || skip > std::ssize(block->content.entries)) break;
        if (skip == 0 && !add(block->content.token.jws.token)) break;
        const auto first = std::max<std::int64_t>(skip - 1, 0);
        if (!std::ranges::all_of(block->content.entries | std::views::drop(first), add)) break;
        skip = 0;
    }
    return answer;
}

}  // namespace engine
