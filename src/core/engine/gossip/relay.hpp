// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "chain/chain.hpp"
#include "wire/messages.hpp"

namespace engine {

inline constexpr std::int64_t kEntriesSeconds = 5;  // for the missing entries of a new block

/// Completes new blocks that peers announce with the ids of their entries.
///
/// A node has most entries already, so a new block costs its header and ids, not all its bytes.
/// Nothing is kept for a block unless its header is valid and signed by a miner, so strangers
/// cannot cause any work here.  One block per peer is kept, the newest, and no more bytes of it
/// than the network allows.  So memory is bounded.  Requires: no list of ids contains an id twice,
/// which the parser of messages ensures.
class Relay {
  public:
    void remove_peer(wire::PeerId peer) { announced_.erase(peer); }

    /// What the peer has said about its block.
    enum class Claim {
        entries_match,  // `new_block`: the header and the entries root are valid
        valid,          // `head`: the peer has executed the block
    };
    struct Announcement {
        wire::PeerId from;
        Claim claim = Claim::valid;
        chain::Block block;  // an entry is empty while it is missing
        std::vector<base::EntryId> ids;
        std::vector<std::size_t> received = {};  // positions of the entries that the peer has sent
    };

    enum class Next {
        nothing,  // the header is invalid, or the peer has announced this block before
        entries,  // call `add_known_entries`; after `head`, ask for the `missing` ones
        headers,  // the message does not contain the ids: there are too many
        parents,  // the block does not connect to our chain
    };
    struct HeadResult {
        Next next = Next::nothing;
        std::optional<base::Refusal> refusal;  // of the header
    };
    /// Requires: the chain does not contain the block.
    HeadResult receive_head(wire::PeerId peer, chain::BlockToken token,
                            std::vector<base::EntryId> ids, const chain::Chain& chain,
                            base::Time now, ledger::ValidationCache& cache,
                            Claim claim = Claim::valid);
    /// Returns null if no block of this peer is kept.
    [[nodiscard]] const Announcement* find(wire::PeerId peer) const;
    /// Returns the token with this id, or null.
    using FindEntry = std::function<const std::string*(const base::EntryId&)>;
    /// Adds the missing entries that the node has.  Returns false like `add_entry`.  Requires: a
    /// block of this peer is kept.
    [[nodiscard]] bool add_known_entries(wire::PeerId peer, const FindEntry& find_entry);
    [[nodiscard]] bool lacks(wire::PeerId peer, const base::EntryId& id) const;
    /// Does nothing unless the block of this peer lacks the entry.  Returns false if the block has
    /// more bytes than the network allows.  Then it is removed.
    [[nodiscard]] bool add_entry(wire::PeerId peer, const base::EntryId& id, std::string token);
    /// The entries that the block of this peer lacks, in the order of the block.
    [[nodiscard]] std::vector<base::EntryId> missing(wire::PeerId peer) const;
    /// Removes and returns the block of this peer if no entry is missing.
    std::optional<Announcement> take_complete(wire::PeerId peer);
    /// A long message of this peer is arriving, so its entries are not late.
    void receive_progress(wire::PeerId peer, base::Time now);
    /// The memory for ids and entries of incomplete blocks.
    [[nodiscard]] std::int64_t bytes() const;
    [[nodiscard]] bool is_late(wire::PeerId peer, base::Time now) const;

  private:
    struct Download {
        Announcement content;
        std::map<base::EntryId, std::size_t> missing;  // with the position in the block
        base::Time since;
        std::int64_t bytes_max = 0;  // of all entries
        std::int64_t bytes = 0;      // of those that are here

        /// Returns false if the block has too many bytes with this entry.
        bool put(std::size_t position, std::string token);
    };
    std::map<wire::PeerId, Download> announced_;
};

}  // namespace engine
