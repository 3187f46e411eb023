// SPDX-License-Identifier: Apache-2.0
#include "engine/transactions/gossip_batch.hpp"

namespace engine {

void GossipBatch::move_relayed_to(GossipBatch& other) {
    std::erase_if(items_, [&](const Item& item) {
        if (!item.from) return false;
        other.add(item);
        ids_.erase(item.id);
        return true;
    });
}

std::vector<base::EntryId> GossipBatch::pushed() const {
    std::vector<base::EntryId> ids;
    for (const auto& item : items_)
        if (item.is_pushed) ids.push_back(item.id);
    return ids;
}

std::vector<wire::Inv> GossipBatch::announcements(
    wire::PeerId peer, bool gets_pushed,
    const std::function<bool(const base::EntryId&)>& is_pending) const {
    std::vector<wire::Inv> messages;
    for (const auto& item : items_) {
        if (item.from == peer || (item.is_pushed && gets_pushed) || !is_pending(item.id)) continue;
        if (messages.empty() || messages.back().ids.size() == wire::kIdsMax)
            messages.emplace_back();
        messages.back().ids.push_back(item.id);
    }
    return messages;
}

}  // namespace engine
