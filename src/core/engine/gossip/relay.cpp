// SPDX-License-Identifier: Apache-2.0
#include "engine/gossip/relay.hpp"
#include "base/waits.hpp"

#include <utility>

namespace engine {

Relay::HeadResult Relay::receive_head(wire::PeerId peer, chain::BlockToken token,
                                      std::vector<base::EntryId> ids, const chain::Chain& chain,
                                      base::Time now, ledger::ValidationCache& cache, Claim claim) {
    const auto known = announced_.find(peer);
    if (known != announced_.end() && known->second.content.block.token.id == token.id) {
        auto& download = known->second;
        if (claim != Claim::valid || download.content.claim == Claim::valid) return {};
        download.content.claim = claim;
        download.since = now;
        return {Next::entries, {}};
    }
    const auto parent = chain.find(token.header.prev);
    if (parent == nullptr) return {Next::parents, {}};
    if (const auto valid = chain::validate_signed_header(*parent, token, now, cache); !valid)
        return {Next::nothing, valid.error()};
    if (static_cast<std::int64_t>(ids.size()) != token.header.entries_count)
        return {Next::headers, {}};
    const auto bytes_max = parent->params().block_bytes_max - std::ssize(token.jws.token) - 1;
    chain::Block block{std::move(token), std::vector<std::string>(ids.size())};
    announced_.insert_or_assign(
        peer, Download{{peer, claim, std::move(block), std::move(ids)}, {}, now, bytes_max});
    return {Next::entries, {}};
}

const Relay::Announcement* Relay::find(wire::PeerId peer) const {
    const auto found = announced_.find(peer);
    return found == announced_.end() ? nullptr : &found->second.content;
}

bool Relay::Download::put(std::size_t position, std::string token) {
    bytes += std::ssize(token) + 1;
    content.block.entries[position] = std::move(token);
    return bytes <= bytes_max;
}

bool Relay::add_known_entries(wire::PeerId peer, const FindEntry& find_entry) {
    auto& download = announced_.at(peer);
    const auto& ids = download.content.ids;
    for (std::size_t i = 0; i < ids.size(); ++i) {
        if (!download.content.block.entries[i].empty()) continue;
        const auto* token = find_entry(ids[i]);
        if (token == nullptr) {
            download.missing.emplace(ids[i], i);
            continue;
        }
        download.missing.erase(ids[i]);
        if (!download.put(i, *token)) return remove_peer(peer), false;
    }
    return true;
}

bool Relay::lacks(wire::PeerId peer, const base::EntryId& id) const {
    const auto found = announced_.find(peer);
    return found != announced_.end() && found->second.missing.contains(id);
}

bool Relay::add_entry(wire::PeerId peer, const base::EntryId& id, std::string token) {
    const auto found = announced_.find(peer);
    if (found == announced_.end()) return true;
    auto& download = found->second;
    const auto entry = download.missing.extract(id);
    if (entry.empty()) return true;
    const auto position = entry.mapped();
    download.content.received.push_back(position);
    if (!download.put(position, std::move(token))) return remove_peer(peer), false;
    return true;
}

std::vector<base::EntryId> Relay::missing(wire::PeerId peer) const {
    std::vector<base::EntryId> ids;
    if (const auto* content = find(peer))
        for (std::size_t i = 0; i < content->ids.size(); ++i)
            if (content->block.entries[i].empty()) ids.push_back(content->ids[i]);
    return ids;
}

std::optional<Relay::Announcement> Relay::take_complete(wire::PeerId peer) {
    const auto found = announced_.find(peer);
    if (found == announced_.end() || !found->second.missing.empty()) return std::nullopt;
    return std::move(announced_.extract(found).mapped().content);
}

void Relay::receive_progress(wire::PeerId peer, base::Time now) {
    if (const auto block = announced_.find(peer); block != announced_.end())
        block->second.since = now;
}

std::int64_t Relay::bytes() const {
    std::int64_t sum = 0;
    constexpr std::int64_t kBytesPerId = 144;  // in the two lists and in the map
    for (const auto& [peer, block] : announced_)
        sum += block.bytes + std::ssize(block.content.ids) * kBytesPerId;
    return sum;
}

bool Relay::is_late(wire::PeerId peer, base::Time now) const {
    const auto block = announced_.find(peer);
    return block != announced_.end() &&
           base::seconds_since(block->second.since, now) > kEntriesSeconds;
}

}  // namespace engine
