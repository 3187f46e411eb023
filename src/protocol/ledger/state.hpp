// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/id.hpp"
#include "base/json.hpp"
#include "contract/contract.hpp"
#include "jose/key.hpp"
#include "ledger/params.hpp"
#include "ledger/recent_lookups.hpp"
#include "ledger/trie.hpp"

namespace ledger {

using contract::RecordDiff;
using contract::RecordKey;

struct Record {
    RecordKey key;
    std::string text;  // canonical JSON (RFC 8785)
};

/// The hashes of the compact sparse Merkle tree that SPEC section 3, State roots, defines.
struct RecordHasher {
    using Hash = base::Hash;
    static Hash leaf(const base::Hash& key, const Record& record);
    static Hash node(const Hash& left, const Hash& right);
    static Hash empty() { return {}; }
};

/// Bytes in a file of this node do not match their checksum.  The node must repair the file.  It
/// must not draw conclusions about the block or transaction that it was validating.
class DamagedFile : public std::runtime_error {
  public:
    using runtime_error::runtime_error;
};

/// The path from the root of a Merkle tree towards a key.  It proves that the key is in the tree,
/// or that it is not.
struct MerklePath {
    struct Leaf {
        base::Hash key_hash{};
        base::Hash value_hash{};
    };
    std::vector<base::Hash> siblings;  // of the subtrees on the path, beginning at the root
    /// The leaf can have another key that begins with the same bits.  Nullopt if the path ends at
    /// an empty subtree.
    std::optional<Leaf> leaf;
};

class StateVersion;

/// All records after a block.  Immutable, and cheap to copy.  Any thread may read it.  A text that
/// it returns is valid as long as the state or a copy.  A state that lies in mapped files throws
/// DamagedFile instead of using a damaged byte.
class State final : public contract::RecordView {
  public:
    /// A state without records and without files.
    State();
    explicit State(std::shared_ptr<const StateVersion> version) : version_{std::move(version)} {}

    [[nodiscard]] std::optional<std::string_view> get(const RecordKey& key) const override;
    /// Returns the state after these changes.  This state is its parent.
    [[nodiscard]] State with(const RecordDiff& diff) const;
    /// The root of the collections of contracts.
    [[nodiscard]] base::Hash state_root() const;
    /// The root of the collections of the protocol.
    [[nodiscard]] base::Hash ledger_root() const;
    /// The path to the record in its tree, for proofs.
    [[nodiscard]] MerklePath path_to(const RecordKey& key) const;

    /// Returns false to end the visit.
    using Visitor = std::function<bool(std::string_view collection, std::string_view key,
                                       std::string_view text)>;
    /// Visits the records in the order of collection and key, beginning with `first` or the next.
    void for_each_from(const RecordKey& first, const Visitor& visit) const;
    /// Copies all records of a collection, sorted by the bytes of their keys.
    [[nodiscard]] std::vector<Record> collection(std::string_view name) const;
    /// The records of the protocol that differ from those in the parent.  Requires: `with` has
    /// returned this state.
    [[nodiscard]] RecordDiff protocol_changes() const;

    /// Returns the same records as a child of `parent`, and without a reference to the current
    /// parent.  Requires: both parents have the same records.  It takes constant time if `parent`
    /// is the saved copy of the current one.  After a new base, it applies the changes again.
    [[nodiscard]] State moved_onto(const State& parent) const;
    /// Makes all later reads compare the files with their checksums again.  Returns false if the
    /// state has no files.
    bool check_files_again() const;
    /// For the code that saves states.
    [[nodiscard]] const StateVersion& version() const { return *version_; }

  private:
    std::shared_ptr<const StateVersion> version_;
};

/// SHA-256(collection ‖ 0 ‖ key), which gives the position of the record in its tree.
base::Hash key_hash(const RecordKey& key);

/// Changes on top of a view that does not change.
class Overlay final : public contract::RecordView {
  public:
    /// Requires: `below` outlives the overlay.  It is a pointer, so that an overlay on top of
    /// another one is not mistaken for a copy.
    explicit Overlay(const contract::RecordView* below) : below_{below} {}
    Overlay(const Overlay&) = delete;
    Overlay& operator=(const Overlay&) = delete;
    [[nodiscard]] std::optional<std::string_view> get(const RecordKey& key) const override;
    void put(const RecordKey& key, const base::Json& value);
    /// Requires: the text is canonical JSON.
    void put_text(RecordKey key, std::string text) { diff_[std::move(key)] = std::move(text); }
    void erase(const RecordKey& key) { diff_[key] = std::nullopt; }
    void apply(const RecordDiff& diff);
    void apply(RecordDiff&& diff);
    [[nodiscard]] const RecordDiff& diff() const { return diff_; }
    [[nodiscard]] RecordDiff take_diff() && { return std::move(diff_); }

  private:
    const contract::RecordView* below_;
    RecordDiff diff_;
};

/// The place of a wallet in its organisation.
struct Staff {
    std::string organisation;
    bool is_manager = false;
    std::vector<std::string> roles = {};  // sorted; also those that the organisation is not granted
    /// The numbers of the appointments from outside on which its rights rest, sorted.
    std::vector<std::int64_t> appointments = {};
    /// For each of them that no manager has confirmed: the wallets of the nodes that accept it.
    std::vector<std::vector<base::WalletId>> unconfirmed = {};
    /// A node of the organisation holds the key, and signs for the person.
    bool is_held = false;
};

/// A registered wallet.  For staff, `roles` has only those that count, and `revoked` is also set
/// while the organisation is suspended.
struct Wallet {
    base::WalletId id;
    std::string name;
    jose::PublicKey key;
    std::vector<std::string> roles;       // sorted
    std::optional<std::int64_t> revoked;  // height of the block that revoked it
    std::optional<Staff> staff = std::nullopt;
    [[nodiscard]] bool has_role(std::string_view role) const;
    /// Empty if the wallet belongs to no organisation.
    [[nodiscard]] std::string_view organisation() const {
        return staff ? std::string_view{staff->organisation} : std::string_view{};
    }
    [[nodiscard]] bool is_held() const { return staff && staff->is_held; }
    /// The roles in its record.
    [[nodiscard]] const std::vector<std::string>& listed_roles() const {
        return staff ? staff->roles : roles;
    }
};

std::optional<Wallet> find_wallet(const contract::RecordView& state, const base::WalletId& id);
/// Returns the wallet whose current key has this thumbprint, even if the wallet is revoked.
std::optional<Wallet> find_wallet_by_key(const contract::RecordView& state, const base::KeyId& key);

/// Decoded wallets, with the texts of the records from which each was read.  If a state has the
/// same texts, it has the same wallet.
class WalletCache {
  public:
    /// Like find_wallet_by_key.  Returns null if there is no such wallet.
    std::shared_ptr<const Wallet> find_by_key(const contract::RecordView& state,
                                              const base::KeyId& key);
    /// Does the same, but reads no records if it has just found the wallet in this state.
    std::shared_ptr<const Wallet> find_by_key(const State& state, const base::KeyId& key);
    /// Makes later calls read the records again.
    void forget_lookups() { recent_.clear(); }

  private:
    struct CachedWallet {
        std::string key_record;
        std::string wallet_record;
        base::Hash organisation_record;  // its hash, because it can be long
        std::shared_ptr<const Wallet> wallet;
    };
    std::map<base::KeyId, CachedWallet> wallets_;
    RecentLookups<base::KeyId, Wallet> recent_;
};

/// The last `seq` that a wallet has used, and the height of the block.  Both are 0 before the
/// first.
struct LastSeq {
    std::int64_t seq = 0;
    std::int64_t height = 0;
};
LastSeq last_seq(const contract::RecordView& state, const base::WalletId& id);
void put_last_seq(Overlay& changes, const base::WalletId& id, const LastSeq& last);

}  // namespace ledger
