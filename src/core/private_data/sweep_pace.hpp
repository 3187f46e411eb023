// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>

#include "base/id.hpp"

namespace private_data {

/// Says how many stored items a node looks at in each second.  After any change, it is fast until a
/// whole sweep has followed.  After that, an item needs work only when a waiting period of hours
/// or days ends.  So an idle node takes up to half an hour for a sweep.
class SweepPace {
  public:
    static constexpr std::size_t kFastItems = 2'000;
    static constexpr std::size_t kIdleItemsMin = 50;

    /// Everything but the time that a sweep depends on.
    struct Inputs {
        base::Height first_block = {};
        base::Height last_transaction = {};
        base::Height last_final_transaction = {};
        std::uint64_t store_revision = 0;
        std::uint64_t readers_revision = 0;
        std::size_t connected_members = 0;
        std::uint64_t sent_bytes = 0;
        bool has_backup = false;
        bool has_abandoned_transactions = false;
        base::Time copied_before = {};

        bool operator==(const Inputs&) const = default;
    };

    /// Call this every second, with the number of all items.
    std::size_t choose_items(const Inputs& inputs, base::Time now, std::int64_t stored);
    void end_sweep();

  private:
    Inputs inputs_;
    base::Time last_call_;
    int fast_sweeps_ = 0;  // that must still end
};

}  // namespace private_data
