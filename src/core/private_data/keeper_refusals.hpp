// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <cstdint>

#include "base/id.hpp"
#include "base/waits.hpp"

namespace private_data {

/// Notices that a member has no space for further deposits.  Its answer does not say why it has not
/// stored one, and a member that lacks the transaction refuses too.  So only several refusals in a
/// row count.  The pause between two repetitions then grows, because each encrypts many values.
class KeeperRefusals {
  public:
    void add(base::Time now) {
        count_ = std::min(count_ + 1, kFull + kDoublingsMax);
        if (is_full()) paused_until_ = {now.seconds + (std::int64_t{2} << (count_ - kFull))};
    }
    void clear() { *this = {}; }

    [[nodiscard]] bool is_full() const { return count_ >= kFull; }
    [[nodiscard]] bool pauses(base::Time now) const {
        return base::is_waiting_until(paused_until_, 2 << kDoublingsMax, now);
    }

  private:
    static constexpr int kFull = 3;
    static constexpr int kDoublingsMax = 7;  // 256 s

    int count_ = 0;
    base::Time paused_until_;
};

}  // namespace private_data
