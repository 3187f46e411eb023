// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <functional>
#include <optional>
#include <vector>

#include "base/id_map.hpp"
#include "wire/messages.hpp"

namespace engine {

/// The new transactions that the peers have not heard of yet, in the order of their arrival.
class GossipBatch {
  public:
    static constexpr std::size_t kPushBytesMax = 1 << 20;  // further tokens are only announced

    /// Adds a transaction that no peer has.
    void push(const base::EntryId& id, std::size_t token_bytes) {
        push_bytes_ += token_bytes;
        add({id, std::nullopt, push_bytes_ <= kPushBytesMax});
    }
    /// Adds a transaction that peers may already have.
    void announce(const base::EntryId& id, std::optional<wire::PeerId> from) {
        add({id, from, false});
    }
    /// Moves the transactions that have come from peers to another batch.
    void move_relayed_to(GossipBatch& other);
    [[nodiscard]] bool empty() const { return items_.empty(); }

    /// The transactions whose tokens are sent without a request.
    [[nodiscard]] std::vector<base::EntryId> pushed() const;
    /// The messages that announce all other pending transactions to this peer.
    [[nodiscard]] std::vector<wire::Inv> announcements(
        wire::PeerId peer, bool gets_pushed,
        const std::function<bool(const base::EntryId&)>& is_pending) const;

  private:
    struct Item {
        base::EntryId id;
        std::optional<wire::PeerId> from;
        bool is_pushed = false;
    };
    /// A transaction can leave the pool and return, but no message may contain an id twice.
    void add(const Item& item) {
        if (ids_.insert(item.id).second) items_.push_back(item);
    }

    std::vector<Item> items_;
    base::EntryIdSet ids_;
    std::size_t push_bytes_ = 0;
};

}  // namespace engine
