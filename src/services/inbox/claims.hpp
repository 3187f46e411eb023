// SPDX-License-Identifier: Apache-2.0
// Finds the transactions that accept entries, so that each entry becomes at most one record.
//
// A *claim* is a transaction with the mark of an entry, which may still apply.  While an entry has
// one, the node takes no other transaction for it, and nobody can reject it.  Claims need no file:
// after a restart or a restore, they follow from the blocks and from the pending transactions.
#pragma once
#include <atomic>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>

#include "engine/view.hpp"
#include "inbox/entry_files.hpp"

namespace inbox {

struct Claim {
    base::EntryId id;
    base::WalletId wallet;
    std::int64_t seq = 0;
    base::Time exp;
    /// The thread of the engine sets it, and must not wait for a lock.
    std::shared_ptr<std::atomic<bool>> is_refused = std::make_shared<std::atomic<bool>>();
};

/// One thread at a time may use it.
class Claims {
  public:
    /// `files` must outlive the object.
    Claims(EntryFiles& files, base::Height final)
        : files_{files}, checked_{files.find_checked(final)} {}

    /// Deletes the entries that final blocks have accepted, and updates the claims.  It reads a
    /// limited number of blocks, and returns false if more remain.  Throws as EntryFiles does.
    bool follow(const engine::View& node);
    [[nodiscard]] base::Height checked() const { return checked_; }
    /// Returns the numbers of the entries that have a claim.
    [[nodiscard]] std::set<std::string> list_claimed() const;

    /// Returns the entry if the token has its mark for this wallet, and otherwise null.
    [[nodiscard]] EntryPtr find_marked(std::string_view token, const base::WalletId& wallet) const;
    /// Whether the entry has a claim that could apply together with this one.
    [[nodiscard]] bool has_rival(const std::string& number, const Claim& claim) const;
    /// Does nothing if the transaction has a claim.
    void add(const std::string& number, const Claim& claim);

  private:
    struct ClaimedEntry {
        std::string number;
        Claim claim;
    };

    void delete_accepted(const chain::ExecutedBlock& block);
    void drop_ended(const engine::View& node);
    void add_if_marked(std::string_view token, const base::WalletId& wallet);

    EntryFiles& files_;
    base::Height checked_;
    std::map<base::EntryId, ClaimedEntry> claims_;
    base::BlockId searched_tip_;  // the claims of this block and its ancestors are known
};

}  // namespace inbox
