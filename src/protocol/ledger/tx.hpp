// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <list>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "base/id.hpp"
#include "base/id_map.hpp"
#include "base/json.hpp"
#include "jose/jws.hpp"

namespace ledger {

/// A parsed `transaction+jwt` whose signature is not verified.
struct Transaction {
    std::size_t bytes = 0;  // of its token
    base::EntryId id;
    jose::Jws jws;
    base::NetworkId network;  // aud
    std::int64_t seq = 0;
    base::Time iat;
    base::Time exp;
    std::vector<base::Json> actions;  // each {"action": NAME, …}
    base::Hash secret = {};           // the hash of its signature, for the salts of trails
};

/// Parses a token.  Refuses with rules of chapters 1 and 2.
base::RuleResult<Transaction> parse_tx(std::string_view token);
/// Does the same for a caller that has the id.  Requires: `id` is the SHA-256 hash of the token.
base::RuleResult<Transaction> parse_tx(std::string_view token, const base::EntryId& id);

/// A transaction with a valid signature.  Only `verify` creates objects of this type.  Copies
/// share the transaction, and any thread may read it.
///
/// Of `jws`, only `kid` remains.  The rest would need much memory, because VerifiedTxCache contains
/// thousands of transactions.
class VerifiedTx {
  public:
    [[nodiscard]] const Transaction& operator*() const { return *tx_; }
    [[nodiscard]] const Transaction* operator->() const { return tx_.get(); }

    /// Refuses with `unknown_key` if `kid` names another key, or with `bad_signature`.
    static base::Result<VerifiedTx> verify(Transaction tx, const jose::PublicKey& key,
                                           jose::Verifier& verifier);

  private:
    explicit VerifiedTx(Transaction tx) : tx_{std::make_shared<const Transaction>(std::move(tx))} {}
    std::shared_ptr<const Transaction> tx_;
};

/// Transactions that were verified lately.  Any registered wallet can fill it, also with
/// transactions that no block can contain.  So it limits their bytes.  A transaction counts with
/// its token or with its parsed values, which can be twenty times as large.
class VerifiedTxCache {
  public:
    static constexpr std::size_t kBytesMax = 16 << 20;  // about 20,000 usual transactions

    VerifiedTxCache() = default;
    // A copy would contain iterators of the original.
    VerifiedTxCache(VerifiedTxCache&&) = default;
    VerifiedTxCache& operator=(VerifiedTxCache&&) = default;

    /// Returns null if the cache does not contain the transaction.
    [[nodiscard]] const VerifiedTx* find(const base::EntryId& id) const;
    /// Adds a transaction that the cache does not contain.  If necessary, removes those that are
    /// in blocks, and then the oldest of the others.
    void add(const VerifiedTx& tx);
    /// Notes that a block contains the transaction.  Only a competing block can need it again.
    void mark_in_block(const base::EntryId& id);
    void clear();
    [[nodiscard]] std::size_t bytes() const { return bytes_; }

  private:
    struct Position {
        std::list<VerifiedTx>::iterator tx;
        bool is_in_block = false;
    };
    std::list<VerifiedTx> pending_;    // oldest first
    std::list<VerifiedTx> in_blocks_;  // oldest first
    base::EntryIdMap<Position> transactions_;
    std::size_t bytes_ = 0;
};

/// The content of a transaction.
struct TxFields {
    base::NetworkId network;
    std::int64_t seq = 1;
    base::Time iat;
    base::Time exp;
    std::vector<base::Json> actions;
};
/// Returns the payload that the wallet signs.
std::string tx_payload(const TxFields& fields);

/// Returns {"action":"register_wallet","roles":[…],"token":…}.
base::Json register_wallet_action(std::string_view wallet_token,
                                  const std::set<std::string>& roles);
/// Returns {"action":"register_function","token":…}.
base::Json register_function_action(std::string_view function_token);
/// Returns {"action":"set_key","token":…,"wallet":…}.
base::Json set_key_action(const base::WalletId& wallet, std::string_view wallet_token);

/// Returns the payload of a `wallet+jwt`.  If `network` is null, the token is only valid in
/// block 2.  With `new_key_of`, it is only valid as the new key of that wallet; without, it only
/// registers a new wallet.
std::string wallet_payload(std::string_view name, const jose::PublicKey& key,
                           const base::NetworkId* network, base::Time iat, base::Time exp,
                           const base::WalletId* new_key_of = nullptr);

/// Returns true if the name has 1 to 64 code points and no control characters.
bool is_label(std::string_view name);

}  // namespace ledger
