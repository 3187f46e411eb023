// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "base/bucket.hpp"
#include "wire/peer_limits.hpp"
#include "wire/swarm.hpp"

namespace engine {

/// What handling a message has needed.
struct Work {
    std::int64_t received_bytes = 0;
    std::int64_t sent_bytes = 0;  // to the same peer
    std::int64_t signatures = 0;
    std::int64_t failed_gas = 0;     // of transactions that were executed and not kept
    std::int64_t useful_bytes = 0;   // of valid blocks, transactions and votes that the node lacked
    std::int64_t archive_reads = 0;  // of ids, summaries and blocks that are not in memory
    std::int64_t archive_bytes = 0;  // of these blocks
    std::int64_t snapshot_offers = 0;  // that were not in the cache

    /// Estimates the microseconds.  Prices are constants, so that simulations can be repeated.
    [[nodiscard]] std::int64_t duration() const;
    /// The part of the duration that the peer pays for.  What the node needed anyway is free.
    [[nodiscard]] std::int64_t price() const;
};

struct PreparedMessage;

/// A message that waits for its turn.
struct WaitingMessage {
    wire::PeerId peer;
    std::string bytes;
    std::shared_ptr<PreparedMessage> prepared = nullptr;  // by Driver
};

/// Decides whose message the engine handles next.
///
/// - Members go first, so strangers delay them by at most the message that is being handled.
/// - Each wallet has a budget, and so has each address for its strangers.  All strangers together
///   have another one.  A new connection does not reset a budget.
/// - While a budget is empty, its messages wait.  They are not refused, because an honest node may
///   share its address with a malicious one.  Flow control limits their memory (MessageStream).
/// - Budgets take turns, and so do the connections of one budget.
/// - The first message of a connection does not wait for a budget if it is short.  It may be the
///   link token of a member.
///
/// Pure: the caller passes the time, in milliseconds of any clock.
class Scheduler {
  public:
    void add_peer(wire::PeerId peer, std::string address);
    /// Drops the messages of the peer.
    void remove_peer(wire::PeerId peer);
    void set_wallet(wire::PeerId peer, const std::optional<base::WalletId>& wallet);
    void push(WaitingMessage message);
    /// Returns true if the peer is a member whose budget is not empty.
    [[nodiscard]] bool is_member_with_budget(wire::PeerId peer, std::int64_t now_ms);

    enum class From { members, anyone };
    /// Removes and returns the next message, or nullopt if all must wait.
    std::optional<WaitingMessage> pop(From from, std::int64_t now_ms);
    /// Charges the message that `pop` has returned last, even if its peer has been removed.
    void charge(std::int64_t price, std::int64_t now_ms);
    /// Returns the milliseconds until `pop` has a message, or nullopt if none waits.
    [[nodiscard]] std::optional<std::int64_t> wait_ms(std::int64_t now_ms);
    /// Adds up the lengths of all waiting messages.
    [[nodiscard]] std::int64_t waiting_bytes() const;

  private:
    /// Connections with waiting messages, which take turns by the names of their budgets.
    class Turns {
      public:
        Turns(std::int64_t per_second, std::int64_t burst) : budgets_{per_second, burst} {}
        void add(const std::string& name, wire::PeerId peer);
        void remove(const std::string& name, wire::PeerId peer);
        /// Removes and returns the next connection whose budget is not empty.
        std::optional<wire::PeerId> take(std::int64_t now_ms);
        std::optional<std::int64_t> wait_ms(std::int64_t now_ms);
        base::Bucket& budget(const std::string& name, std::int64_t now_ms) {
            return budgets_.of(name, now_ms);
        }

      private:
        base::Buckets budgets_;
        std::map<std::string, std::deque<wire::PeerId>> waiting_;
        std::deque<std::string> order_;  // the names in `waiting_`, the next one first
    };
    struct Account {
        std::string name;  // wallet or address
        bool is_member = false;
    };
    struct Peer {
        std::string address;
        Account account;
        std::deque<WaitingMessage> messages = {};
        bool is_new = true;  // it has not sent a message yet
    };
    Turns& turns_of(const Account& account) { return account.is_member ? members_ : strangers_; }
    std::optional<wire::PeerId> take_stranger(std::int64_t now_ms);
    void cancel_turn(wire::PeerId id, const Peer& peer);

    std::map<wire::PeerId, Peer> peers_;
    // A peer with messages is in exactly one of these three.
    Turns members_{wire::kMemberBudget, wire::kMemberBudgetBurst};
    std::deque<wire::PeerId> new_peers_;
    Turns strangers_{wire::kStrangerBudget, wire::kStrangerBudgetBurst};
    base::Bucket all_strangers_{wire::kStrangersBudget, wire::kStrangerBudgetBurst, 0};
    Account last_;  // of the last message
};

}  // namespace engine
