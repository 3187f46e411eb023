// SPDX-License-Identifier: Apache-2.0
#include "engine/relay.hpp"

#include <utility>

namespace engine {

Relay::HeadResult Relay::receive_head(wire::PeerId peer, chain::BlockToken token,
                                      std::vector<base::EntryId> ids, const chain::Chain& chain,
                                      base::Time now, ledger::ValidationCache& cache) {
    const auto known = announced_.find(peer);
    if (known != announced_.end() && known->second.token.id == token.id) return {};
    const auto parent = chain.find(token.header.prev);
    if (parent == nullptr) return {Next::parents, {}};
    if (const auto valid = chain::validate_signed_header(*parent, token, now, cache); !valid)
        return {Next::nothing, valid.error()};
    if (static_cast<std::int64_t>(ids.size()) != token.header.entries_count)
        return {Next::headers, {}};
    std::set<base::EntryId> missing{ids.begin(), ids.end()};
    const auto bytes_max =
        parent->params().block_bytes_max - static_cast<std::int64_t>(token.jws.token.size()) - 1;
    announced_.insert_or_assign(
        peer, Announced{std::move(token), std::move(ids), std::move(missing), {}, now, bytes_max});
    return {Next::entries, {}};
}

bool Relay::add_entry(wire::PeerId peer, const base::EntryId& id, const std::string& token) {
    const auto block = announced_.find(peer);
    if (block == announced_.end() || block->second.missing.erase(id) == 0) return true;
    block->second.bytes += static_cast<std::int64_t>(token.size()) + 1;
    if (block->second.bytes > block->second.bytes_max) {
        announced_.erase(block);
        return false;
    }
    block->second.entries.emplace(id, token);
    return true;
}

std::vector<base::EntryId> Relay::missing(wire::PeerId peer) const {
    std::vector<base::EntryId> ids;
    const auto block = announced_.find(peer);
    if (block == announced_.end()) return ids;
    for (const auto& id : block->second.ids)
        if (block->second.missing.contains(id)) ids.push_back(id);
    return ids;
}

std::optional<chain::Block> Relay::take_complete(wire::PeerId peer) {
    const auto found = announced_.find(peer);
    if (found == announced_.end()) return std::nullopt;
    auto& [token, ids, missing, entries, since, bytes_max, bytes] = found->second;
    if (!missing.empty()) return std::nullopt;
    chain::Block block{std::move(token), {}};
    for (const auto& id : ids) block.entries.push_back(std::move(entries.at(id)));
    announced_.erase(found);
    return block;
}

void Relay::receive_progress(wire::PeerId peer, base::Time now) {
    if (const auto block = announced_.find(peer); block != announced_.end())
        block->second.since = now;
}

std::int64_t Relay::bytes() const {
    std::int64_t sum = 0;
    constexpr std::int64_t kBytesPerId = 128;  // in the list and in the set
    for (const auto& [peer, block] : announced_)
        sum += block.bytes + std::ssize(block.ids) * kBytesPerId;
    return sum;
}

bool Relay::is_late(wire::PeerId peer, base::Time now) const {
    const auto block = announced_.find(peer);
    return block != announced_.end() && now.seconds > block->second.since.seconds + kEntriesSeconds;
}

}  // namespace engine
