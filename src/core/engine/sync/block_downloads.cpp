// SPDX-License-Identifier: Apache-2.0
#include "engine/sync/block_downloads.hpp"

#include <algorithm>
#include <ranges>
#include <set>

namespace engine {

using base::Fault;
using base::Refusal;

namespace {

constexpr std::int64_t kEntriesPerRequest = 512;  // about as many as fit into one answer

}  // namespace

std::optional<wire::GetBlocks> BlockDownloads::request(wire::PeerId peer, bool is_member,
                                                       base::Height height,
                                                       const std::deque<WantedBlock>& wanted) {
    auto last = requests_.extract(peer);
    Request request = last ? std::move(last.mapped()) : Request{};
    request.is_member = is_member;
    // Any number of peers can be slow, and each could hold most of a block.
    if (request.is_slow && !is_member && partial_bytes() >= kEarlyBytesMax) return std::nullopt;
    // The rest of an incomplete block comes first, unless another peer has sent that block.
    if (request.partial &&
        (wanted.empty() || request.blocks.front().height < wanted.front().height))
        request.partial.reset();
    request.blocks.resize(request.partial ? 1 : 0);
    if (!request.partial) add_blocks(request, height, wanted);
    if (request.blocks.empty()) return std::nullopt;
    wire::GetBlocks message{{}, request.lines()};
    for (const auto& block : request.blocks) message.ids.push_back(block.id);
    requests_.emplace(peer, std::move(request));
    return message;
}

void BlockDownloads::add_blocks(Request& request, base::Height height,
                                const std::deque<WantedBlock>& wanted) const {
    std::vector<const Request*> others;
    for (const auto& [peer, other] : requests_)
        if (!other.is_slow && (other.is_member || !request.is_member)) others.push_back(&other);
    if (others.size() >= kParallelRequests) return;
    std::set<base::BlockId> requested;
    for (const auto* other : others)
        for (const auto& block : other->blocks) requested.insert(block.id);
    const bool is_full = complete_.size() >= kEarlyBlocksMax || bytes() >= kEarlyBytesMax;
    std::int64_t entries = 0;
    for (const auto& block : wanted | std::views::take(wire::kHeadersMax)) {
        if (block.height > height || request.blocks.size() == wire::kBlocksMax ||
            entries >= kEntriesPerRequest)
            return;
        if (requested.contains(block.id) || complete_.contains({block.height, block.id})) {
            if (is_full) return;  // later blocks would have to wait
            continue;
        }
        request.blocks.push_back(block);
        entries += block.entries;
    }
}

bool BlockDownloads::is_answer(wire::PeerId peer, const wire::Blocks& message) const {
    const auto found = requests_.find(peer);
    return found != requests_.end() && message.first == found->second.blocks.front().id &&
           message.from == found->second.lines();
}

std::optional<PeerFault> BlockDownloads::receive(wire::PeerId peer, wire::Blocks message) {
    auto& request = requests_.at(peer);
    std::size_t bytes = 0;
    for (auto& line : message.lines) {
        bytes += line.size();
        if (const auto added = add_line(peer, request, std::move(line)); !added) {
            cancel(peer);
            return PeerFault{added.error()};
        }
    }
    if (!request.partial) {
        cancel(peer);
        return std::nullopt;
    }
    request.blocks.resize(1);
    // A peer that sent one line at a time could keep a block for itself for hours.
    if (bytes < wire::kLinesBytesMax / 2) request.is_slow = true;
    return std::nullopt;
}

base::RuleResult<void> BlockDownloads::add_line(wire::PeerId peer, Request& request,
                                                std::string line) {
    auto& partial = request.partial;
    const auto bytes = std::ssize(line) + 1;
    if (partial) {
        partial->bytes += bytes;
        partial->block.entries.push_back(std::move(line));
    } else {
        auto token = chain::parse_block_token(line);
        if (!token) return token.error();
        if (request.blocks.empty() || token->id != request.blocks.front().id)
            return Refusal{Fault::bad_message, "a block that was not requested"};
        partial = Arrival{{std::move(*token), {}}, peer, bytes};
    }
    const auto& wanted = request.blocks.front();
    if (partial->bytes > wanted.bytes_max)
        return Refusal{Fault::block_too_large, "block " + std::to_string(wanted.height.value)};
    if (request.lines() <= wanted.entries) return {};
    complete_.try_emplace({wanted.height, wanted.id}, std::move(*partial));
    partial.reset();
    request.blocks.pop_front();
    return {};
}

void BlockDownloads::mark_slow(wire::PeerId peer) {
    if (const auto found = requests_.find(peer); found != requests_.end())
        found->second.is_slow = true;
}

void BlockDownloads::remove_peer(wire::PeerId peer) {
    cancel(peer);
    std::erase_if(complete_, [&](const auto& entry) { return entry.second.from == peer; });
}

std::optional<BlockDownloads::Arrival> BlockDownloads::take(const chain::Chain& chain) {
    // The parents of these blocks may never come.
    while (!complete_.empty() && complete_.begin()->first.first <= chain.final()->height())
        complete_.erase(complete_.begin());
    const auto next = std::ranges::find_if(complete_, [&](const auto& entry) {
        return chain.find(entry.second.block.token.header.prev) != nullptr;
    });
    if (next == complete_.end()) return std::nullopt;
    return std::move(complete_.extract(next).mapped());
}

std::int64_t BlockDownloads::bytes() const {
    std::int64_t sum = partial_bytes();
    for (const auto& [key, arrival] : complete_) sum += arrival.bytes;
    return sum;
}

std::int64_t BlockDownloads::partial_bytes() const {
    std::int64_t sum = 0;
    for (const auto& [peer, request] : requests_)
        sum += request.partial ? request.partial->bytes : 0;
    return sum;
}

}  // namespace engine
