// SPDX-License-Identifier: Apache-2.0
// Finds the private value that belongs to a digest in a record.
//
// Digests are public, so anyone who may write a grade can submit the digest of a name as that
// grade. If rights belonged to digests, readers of grades could then read the name.  So a private
// value is identified by its digest together with the transaction that brought it.  It belongs to
// the records that this transaction wrote, and to those into which a contract has moved it from
// there.
//
// All nodes derive this from the blocks, but no root hash depends on it.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/state.hpp"

namespace ledger {

using base::ValueId;
/// SHA-256(transaction ‖ digest).
ValueId value_id(const base::EntryId& transaction, std::string_view digest);

/// What one call of a contract did with one digest in one record.
struct DigestChange {
    enum class Kind : std::uint8_t {
        written,     // it comes from the arguments
        moved,       // the call has removed it from the record `from`
        removed,     // if the call has moved it, `from` is the record that has it now
        restricted,  // follows `written`: the organisation with the record `from` may read it
        reason,      // it is the argument `reason`, and no record has got it
        /// The record gives up the earlier values of `member`.  There is no digest, and `from` is
        /// the record of the sender's organisation.
        erased,
    };
    Kind kind = Kind::written;
    RecordKey record;
    std::string digest;
    RecordKey from = {};
    std::string member = {};  // of the record, for `removed` and `erased`
};

/// Returns the organisations that may read the private values of a call: that of the sender, and
/// those that the sender names.  It is empty if the values are not restricted to organisations.
///
/// It depends on what the sender has signed, and not on what the contract writes.  So no later
/// contract can give another organisation access.
std::set<std::string> organisations_of_values(const base::Json& action,
                                              const contract::Function& function,
                                              const Wallet& sender,
                                              const contract::RecordView& state);

/// Appends the changes of a call, the removals last.  `before` is the state before the call.
void find_digest_changes(const base::Json& action, const contract::RecordView& before,
                         const RecordDiff& diff, std::vector<DigestChange>& changes,
                         const std::set<std::string>& organisations = {});
/// Appends the changes of the port ERASE.
void add_erasures(std::span<const contract::Erasure> erasures, const Wallet& sender,
                  std::vector<DigestChange>& changes);

/// What the ledger knows about a private value.
struct PrivateValue {
    base::EntryId transaction;
    std::string digest;
    /// How many records of each collection have or keep it.  After its removal, the last one.
    std::map<std::string, int> collections = {};
    /// It is set once no record has the value.  It lies in the future while a record keeps it.
    std::optional<base::Time> removed = {};
    base::WalletId sender = {};                // of the transaction
    std::set<std::string> organisations = {};  // that may read it; empty: it is not restricted
    /// If it is restricted: the collections into which its transaction wrote it.  Their roles open
    /// it, wherever a contract moves it.
    std::set<std::string> first_collections = {};
    std::multiset<base::Time> kept_until = {};  // for each record that keeps it
    bool is_erased_by_others = false;           // by a wallet of none of its organisations

    /// `time` is that of a block.  A clock could be wrong.
    [[nodiscard]] bool is_removed_at(base::Time time) const { return removed && *removed <= time; }
};

/// Returns true if the wallet is not revoked and has the role `reads_COLLECTION`.  That opens the
/// values that are not restricted to organisations.
bool may_read(const Wallet& wallet, std::string_view collection);
/// Returns true if the wallet may read the values of its own organisation in this collection.
bool may_read_own(const Wallet& wallet, std::string_view collection);
/// The collections in which the wallet may read values of either kind.
std::vector<std::string> readable_collections(const Wallet& wallet);
bool may_read(const Wallet& wallet, const PrivateValue& value);
/// Returns a text that changes whenever `may_read` can change for this wallet, which may be null.
std::string reading_rights(const Wallet* wallet);
/// Returns true if the node with the wallet `node` may give the value to this wallet.  It ignores
/// staff whose rights rest on an appointment that is not confirmed.
bool may_give(const base::WalletId& node, const Wallet& wallet, const PrivateValue& value);

}  // namespace ledger
