// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "private_data/values.hpp"
#include "wire/messages.hpp"

namespace private_data {

inline constexpr std::int64_t kDepositSeconds = 30 * 24 * 60 * 60;
inline constexpr std::int64_t kDepositBytesMax = 64 << 20;  // of one wallet, by default

struct DepositUse {
    std::int64_t limit = 0;                          // in bytes, for each wallet
    std::map<base::WalletId, std::int64_t> largest;  // the bytes of those above four fifths of it
};

/// Values that this node keeps for readers who are not connected.  It cannot decrypt them, so it
/// cannot tell true ones from false ones.  Each wallet therefore has its own deposits and its own
/// limit, and can neither replace nor displace those of others.
class Deposits {
  public:
    /// Takes what `add` has written before a restart.
    void restore(const base::Json& saved);
    /// Returns false if the wallet has reached its limit.  A repeated deposit stays longer.
    bool add(const wire::PrivateItem& item, const base::WalletId& from, base::Time now,
             Writes& writes);
    /// Looks at some of the deposits, and deletes those whose time has come.
    void sweep(const Situation& situation, Writes& writes);

    [[nodiscard]] std::vector<wire::PrivateItem> find(const ValueId& id,
                                                      const wire::ReaderId& reader) const;
    void set_limit(std::int64_t bytes) { limit_ = bytes; }
    [[nodiscard]] DepositUse describe_use() const;
    [[nodiscard]] std::int64_t count() const { return std::ssize(deposits_); }

  private:
    struct Key {
        ValueId id;
        wire::ReaderId reader;
        base::WalletId from;
        auto operator<=>(const Key&) const = default;
        [[nodiscard]] base::Hash hash() const;
    };
    struct Deposit {
        Origin origin;
        std::string jwe;
        /// Of its line in the encrypted file.
        [[nodiscard]] std::int64_t bytes() const { return std::ssize(jwe) * 4 / 3 + 768; }
    };
    void put(const Key& key, const Deposit& deposit);

    std::map<Key, Deposit> deposits_;
    std::map<base::WalletId, std::int64_t> bytes_;
    std::int64_t limit_ = kDepositBytesMax;
    Key next_swept_;
};

}  // namespace private_data
