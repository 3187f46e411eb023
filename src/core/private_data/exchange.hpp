// SPDX-License-Identifier: Apache-2.0
// How private values get from the node to which they were submitted to the nodes of readers.
//
// The ledger has only digests.  If the only disk with the values fails, they are lost, so the first
// node pushes them to a second one before it answers its client.  All other readers pull what they
// lack.  A digest proves a value, so it does not matter who delivers it.
//
// Two offices behind NAT may have only a node in common that may read nothing.  Such a node keeps
// deposits, and forwards requests to its other peers.  In both cases the values are encrypted for
// the node of the reader.  copies.hpp says which copies count.
#pragma once
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "contract/disclosure.hpp"
#include "jose/data_keys.hpp"
#include "jose/value_jwe.hpp"
#include "private_data/deposits.hpp"
#include "private_data/keeper_refusals.hpp"
#include "private_data/missing_values.hpp"
#include "private_data/readers.hpp"
#include "private_data/snapshot.hpp"
#include "private_data/sweep_pace.hpp"

namespace private_data {

/// A client waits at most this long for a second node.
inline constexpr std::int64_t kHandOverSeconds = 8;

/// What the engine must do, in the order of these members.
struct Output {
    bool writes_store = false;  // it must call Store::write
    bool writes_lines = false;  // and that call waits for the disk
    std::vector<std::pair<wire::PeerId, wire::Message>> messages;
    struct Answer {
        std::uint64_t ticket = 0;
        base::EntryId transaction;
        bool is_saved = false;  // on a second node
    };
    std::vector<Answer> answers;
    std::int64_t deleted_values = 0;  // for the log
    std::int64_t key_agreements = 0;  // that it has computed, for the budget of the peer
};

/// Makes all decisions about private values.  Pure, except for the source of random bytes.
/// It reads the store, but its changes reach the disk only when the engine's host writes them.
class Exchange {
  public:
    /// `key` is that of the node's wallet.  With `alone`, the node shows its values without waiting
    /// for another member.  The store must outlive the exchange.
    Exchange(const base::KeyId& key, Store& store, std::shared_ptr<const jose::DataKeys> keys,
             jose::RandomBytes random_bytes, bool alone = false);

    /// Takes the `reader+jwt` of this node.
    void set_token(std::string token) { own_token_ = std::move(token); }
    void set_circumstances(const Circumstances& circumstances) {
        circumstances_ = circumstances;
        store_.count_since(circumstances.backup_time);
        values_.confirm_sent(circumstances.sent);
        values_.confirm_copied(circumstances.copied_before);
    }
    /// Sets how many bytes of deposits this node keeps for one wallet.
    void set_deposit_limit(std::int64_t bytes) { deposits_.set_limit(bytes); }

    /// Takes the values of a pending transaction.  This or a later output has the answer.
    Output submit(std::uint64_t ticket, const std::string& token,
                  std::span<const contract::Disclosure> disclosures, const Situation& situation);
    /// Ignores messages of strangers.
    Output receive(wire::PeerId from, const wire::PrivateMessage& message,
                   const Situation& situation);
    /// Call this every second.
    Output tick(const Situation& situation);
    /// Call this before blocks leave the memory.  A block can be final and saved between two ticks,
    /// and the next one would then have to look at all private values.
    void read_new_blocks(const Situation& situation);

    [[nodiscard]] std::shared_ptr<const Snapshot> snapshot() const { return snapshot_; }
    /// Also works before there is a snapshot.
    [[nodiscard]] std::optional<std::string> read_disclosure(const ValueId& id) const {
        return store_.items().read_disclosure(id);
    }
    /// Returns null if the key of this node is not that of a wallet.
    [[nodiscard]] std::shared_ptr<const ledger::Wallet> own_wallet(
        const Situation& situation) const;

  private:
    /// A member answers each `put_private` and `get_private`, in order.
    struct Peer {
        int open_puts = 0;
        int open_gets = 0;
        std::deque<wire::PeerId> askers;  // of the requests that were forwarded to this peer
        base::Time last_answer;
        std::map<ValueId, wire::ReaderId> deposited;  // and not yet confirmed, with the opener
        KeeperRefusals refusals;
        std::uint64_t sent_readers = 0;
        std::optional<base::Height> sent_height;
    };
    struct Submission {
        Output::Answer answer;
        std::vector<ValueId> ids;
        base::Time deadline;
        std::set<wire::PeerId> keepers = {};  // that have got values, and may still store them
    };

    void on(wire::PeerId from, const wire::PrivateStatus& message, const Situation& situation);
    void on(wire::PeerId from, const wire::PutPrivate& message, const Situation& situation);
    void on(wire::PeerId from, const wire::PrivateStored& message, const Situation& situation);
    void on(wire::PeerId from, const wire::GetPrivate& message, const Situation& situation);
    void on(wire::PeerId from, const wire::PrivateItems& message, const Situation& situation);

    /// Returns what a member gets of these values: those that it may read and, with a `check`,
    /// deposits of the others.
    wire::PutPrivate pack(std::span<const ValueId> ids, const ledger::Wallet& member,
                          CopyCheck* check, const Situation& situation);
    std::optional<wire::PrivateItem> encrypt(const wire::PrivateItem& plain,
                                             const Readers::Reader& reader);
    void put(wire::PeerId to, wire::PutPrivate message);
    void repeat_hand_over(CopyCheck& check, const Situation& situation);
    /// Returns the next values that need a confirmation, those of waiting clients first.
    std::vector<ValueId> take_due(const Situation& situation);
    /// Returns true if a value that is due should go to this member.  `idle` are those that could
    /// take it now.
    bool suits(const ValueId& id, const ledger::Wallet& member, std::span<const wire::PeerId> idle,
               CopyCheck& check, const Situation& situation) const;
    /// Accepts a value of a peer if it is true, and if this node may read it.  The caller must
    /// store the new ones, which are appended to `added`.
    bool accept(wire::PeerId from, const wire::PrivateItem& item, std::vector<Content>& added,
                const Situation& situation);
    [[nodiscard]] CopyCheck copy_check(const Situation& situation) const {
        return {situation, readers_, own_id_, own_wallet_id(situation), circumstances_.has_backup};
    }
    /// Returns true if this node may give the value to that wallet.
    [[nodiscard]] bool may_give(const ledger::Wallet& wallet, const ledger::PrivateValue& value,
                                const Situation& situation) const {
        return ledger::may_give(own_wallet_id(situation), wallet, value);
    }
    [[nodiscard]] base::WalletId own_wallet_id(const Situation& situation) const {
        const auto own = own_wallet(situation);
        return own ? own->id : base::WalletId{};
    }
    void note_refusal(wire::PeerId from, const Situation& situation);
    void sweep(CopyCheck& check, const Situation& situation);
    void count_shortfall();
    void forward(wire::PeerId from, wire::GetPrivate request, const Situation& situation);
    void request_missing(const Situation& situation);
    void update_peers(const Situation& situation);
    void send(wire::PeerId to, wire::PrivateMessage message);
    wire::PeerId choose(const std::vector<wire::PeerId>& peers) const;
    Output finish(const Situation& situation);

    base::KeyId key_;
    std::shared_ptr<const jose::DataKeys> keys_;
    jose::RandomBytes random_bytes_;
    wire::ReaderId own_id_;
    std::string own_token_;
    Circumstances circumstances_;

    Store& store_;
    Values values_{store_};
    Deposits deposits_{store_};
    SweepPace pace_;
    std::optional<base::Hash> next_swept_;
    std::int64_t damaged_lines_ = 0;  // at the last tick
    Readers readers_{store_};
    std::optional<std::uint64_t> readers_revision_;  // at the last tick
    base::Height readers_height_;                    // of the tip when this revision was new
    MissingValues missing_{values_};

    std::map<wire::PeerId, Peer> peers_;
    std::map<base::WalletId, base::Height> deleted_by_members_;
    std::vector<Submission> submissions_;
    std::int64_t shortfall_seconds_ = 0;  // see Snapshot::lacks_copies
    std::int64_t shortfall_ = 0;          // at the last tick
    std::int64_t ticks_ = 0;
    std::optional<base::Time> started_;
    const bool runs_alone_;
    bool is_current_;
    Output output_;
    std::shared_ptr<const Snapshot> snapshot_;
};

}  // namespace private_data
