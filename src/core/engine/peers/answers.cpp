// SPDX-License-Identifier: Apache-2.0
#include "engine/peers/answers.hpp"

#include <algorithm>
#include <ranges>
#include <tuple>

#include "engine/consensus/known_blocks.hpp"

namespace engine {

namespace {

/// Returns the height of a block of the best chain.
std::optional<base::Height> height_in_best_chain(const base::BlockId& id, const chain::Chain& chain,
                                                 Work& work) {
    const auto& tip = *chain.tip();
    if (const auto block = chain.find(id))
        return tip.contains(*block) ? std::optional{block->height()} : std::nullopt;
    if (tip.archive != nullptr) ++work.archive_reads;
    return chain.find_height(id);
}

/// Returns the height after the first block of the locator that is in the best chain.
base::Height first_wanted_height(const wire::GetHeaders& question, const chain::Chain& chain,
                                 Work& work) {
    for (const auto& id : question.locator)
        if (const auto height = height_in_best_chain(id, chain, work)) return height->next();
    return {1};
}

/// Returns the token of a block, and the protocol version of the next one.
std::pair<std::string, std::int64_t> token_at(const chain::ValidBlock& tip, base::Height height,
                                              Work& work) {
    if (const auto* block = tip.ancestor(height))
        return {block->token.jws.token, block->rules.version};
    ++work.archive_reads;
    const auto block = tip.summary_at(height);
    return {block.token.jws.token, block.rules.version};
}

/// Returns an empty string if the archive does not have the block, or cannot read it.
std::string archived_text(const base::BlockId& id, const chain::Chain& chain, Work& work) {
    try {
        const auto height = height_in_best_chain(id, chain, work);
        if (!height || is_before_snapshot(chain, *height)) return {};
        auto text = chain.tip()->text_at(*height);
        work.archive_bytes += std::ssize(text);
        return text;
    } catch (const ledger::DamagedFile&) {
        return {};  // the store has noted the damage, and the node repairs it
    }
}

std::vector<std::string_view> lines_of(std::string_view text) {
    std::vector<std::string_view> lines;
    for (auto end = text.find('\n'); end != std::string_view::npos; end = text.find('\n')) {
        lines.push_back(text.substr(0, end));
        text.remove_prefix(end + 1);
    }
    return lines;
}

std::vector<std::string_view> lines_of(const chain::Block& block) {
    std::vector<std::string_view> lines{block.token.jws.token};
    lines.insert(lines.end(), block.entries.begin(), block.entries.end());
    return lines;
}

}  // namespace

const std::string* find_entry(const base::EntryId& id, const Pool& pool,
                              const chain::Chain& chain) {
    if (const auto* pending = pool.find(id)) return &pending->token;
    if (const auto vote = chain.votes().find(id); vote != chain.votes().end())
        return &vote->second.vote.token;
    const auto& tip = *chain.tip();
    const auto* position = tip.find_entry(id);
    if (position == nullptr) return nullptr;
    const auto* block = tip.ancestor(position->height);
    if (block == nullptr) return nullptr;
    return &block->content.entries.at(static_cast<std::size_t>(position->index));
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

std::vector<wire::Entries> pack_entries(const std::vector<std::string_view>& tokens) {
    std::vector<wire::Entries> messages;
    std::size_t bytes = wire::kLinesBytesMax;  // of the last message; the first one begins below
    for (const auto token : tokens) {
        if (bytes + token.size() + 8 > wire::kLinesBytesMax ||
            messages.back().tokens.size() == wire::kIdsMax) {
            messages.emplace_back();
            bytes = 0;
        }
        bytes += token.size() + 8;
        messages.back().tokens.emplace_back(token);
    }
    return messages;
}

std::vector<wire::Entries> answer(const wire::Get& question, const Pool& pool,
                                  const chain::Chain& chain) {
    std::vector<std::string_view> tokens;
    std::size_t total = 0;
    for (const auto& id : question.ids) {
        const std::string* token = find_entry(id, pool, chain);
        if (token == nullptr) continue;
        if ((total += token->size()) > kEntriesBytesMax) break;
        tokens.emplace_back(*token);
    }
    return pack_entries(tokens);
}

wire::Headers answer(const wire::GetHeaders& question, const chain::Chain& chain, Work& work) {
    const auto& tip = *chain.tip();
    wire::Headers answer;
    try {
        auto height = first_wanted_height(question, chain, work);
        // A peer counts a fault if it gets headers, but not their blocks.
        if (is_before_snapshot(chain, height)) return {};
        std::size_t bytes = 0;
        // The answer ends with its protocol version.  An older program would refuse all of it, and
        // never learn that it needs an update.
        const base::Height parent{height.value - 1};
        const bool has_switched = tip.rules.version != chain.genesis()->rules.version;
        const auto version = has_switched && !is_before_snapshot(chain, parent)
                                 ? token_at(tip, parent, work).second
                                 : tip.rules.version;
        for (auto next_version = version; height <= tip.height() && next_version == version &&
                                          answer.tokens.size() < wire::kHeadersMax;
             ++height.value) {
            std::string token;
            std::tie(token, next_version) = token_at(tip, height, work);
            if ((bytes += token.size() + 8) > wire::kLinesBytesMax) break;
            answer.tokens.push_back(std::move(token));
        }
        answer.more = height <= tip.height();
    } catch (const ledger::DamagedFile&) {
        // The store has noted the damage.  The headers before it are intact.
    }
    return answer;
}

wire::Blocks answer(const wire::GetBlocks& question, const chain::Chain& chain, Work& work) {
    wire::Blocks answer{question.ids.front(), question.from, {}};
    std::size_t bytes = 0;
    const auto add = [&](std::string_view line) {
        if ((bytes += line.size() + 8) > wire::kLinesBytesMax) return false;
        answer.lines.emplace_back(line);
        return true;
    };
    auto skip = question.from;  // lines of the next block: its token, then its entries
    for (const auto& id : question.ids) {
        const auto block = chain.find(id);
        const auto text = block ? std::string{} : archived_text(id, chain, work);
        const auto lines = block ? lines_of(block->content) : lines_of(text);
        if (skip >= std::ssize(lines) || !std::ranges::all_of(lines | std::views::drop(skip), add))
            break;
        skip = 0;
    }
    return answer;
}

}  // namespace engine
