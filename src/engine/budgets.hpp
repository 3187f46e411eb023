// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/bucket.hpp"
#include "engine/event.hpp"

namespace engine {

// Budgets are counted in bytes of answers.  An answer of 1 MB takes about 0.4 ms of the loop
// thread, so one address can use at most a sixth of that thread.  A lower limit would delay ten
// nodes behind one address that catch up at the same time: each of them validates 20 to 35 MB per
// second.
inline constexpr std::int64_t kBudgetPerSecond = 400'000'000;
inline constexpr std::int64_t kBudgetBurst = 400'000'000;
inline constexpr std::int64_t kQuestionCost = 32 * 1'024;  // for finding an answer of any length
inline constexpr std::size_t kAccountsMax = 4'096;

/// Limits the cost of answers to peers.  A question of 70 bytes can have an answer of 500 KB, so a
/// single peer could keep the node busy.
///
/// All connections from one address share a budget, which grows steadily up to its maximum.  A new
/// connection does not reset it.  While the budget is used up, questions from its address must
/// wait.  They are never refused, because an honest node may share its address with a malicious
/// one.
///
/// Memory is limited.  An honest peer waits for the answer to `get_headers` or `get_blocks` before
/// it asks again, so only the newest of these questions is kept.  The ids of all delayed `get`
/// messages of a peer are kept as one list.
///
/// Pure: the caller passes the time, in milliseconds of any clock.
class Budgets {
  public:
    /// Peers with the same `address` share a budget.
    void add_peer(wire::PeerId peer, const std::string& address, std::int64_t now_ms);
    /// Removes the peer and its delayed questions, but not the budget of its address.
    void remove_peer(wire::PeerId peer);

    /// Returns the message if the node can handle it now.  Otherwise the message is a question, and
    /// `next` returns it later.
    std::optional<PeerMessage> receive(PeerMessage message, std::int64_t now_ms);
    /// Removes and returns a delayed question that the node can answer now.  Peers take turns.
    std::optional<PeerMessage> next(std::int64_t now_ms);
    /// Charges bytes that the node sends to this peer.
    void charge(wire::PeerId peer, std::size_t bytes, std::int64_t now_ms);

    /// Returns the milliseconds until `next` has a question, or nullopt if none is delayed.
    [[nodiscard]] std::optional<std::int64_t> wait_ms(std::int64_t now_ms) const;
    /// Returns how many questions had to wait so far.
    [[nodiscard]] std::int64_t delayed_count() const { return delayed_count_; }
    [[nodiscard]] std::size_t account_count() const { return accounts_.size(); }

  private:
    struct Account {  // the budget of an address
        base::Bucket credit;
        std::size_t peers = 0;  // that are connected
    };
    struct Peer {
        Account* account = nullptr;
        std::optional<wire::Message> question;  // get_headers or get_blocks
        std::vector<base::EntryId> wanted;      // by `get`, at most wire::kIdsMax
    };
    void remove_idle_accounts(std::int64_t now_ms);

    std::map<std::string, Account> accounts_;  // by address
    std::map<wire::PeerId, Peer> peers_;
    std::deque<wire::PeerId> delayed_;  // peers with delayed questions, the next one first
    std::int64_t delayed_count_ = 0;
};

}  // namespace engine
