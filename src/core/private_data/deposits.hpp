// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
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
    explicit Deposits(Store& store) : store_{store} {}

    /// Returns false if the wallet has reached its limit.  A repeated deposit stays longer.
    bool add(const wire::PrivateItem& item, const base::WalletId& from, base::Time now,
             bool is_kept = false);
    /// Deletes a deposit if its time has come, or if current values need its space.
    void sweep(const Item& deposit, const Situation& situation);

    [[nodiscard]] std::vector<wire::PrivateItem> find(const ValueId& id,
                                                      const wire::ReaderId& reader);
    void set_limit(std::int64_t bytes) { limit_ = bytes; }
    [[nodiscard]] DepositUse describe_use() const;

  private:
    [[nodiscard]] std::int64_t bytes_of(const base::WalletId& wallet) const;
    /// Earlier values, which a record only keeps, leave a quarter of the limit to current ones.
    [[nodiscard]] std::int64_t kept_limit() const { return limit_ / 4 * 3; }

    Store& store_;
    std::int64_t limit_ = kDepositBytesMax;
};

}  // namespace private_data
