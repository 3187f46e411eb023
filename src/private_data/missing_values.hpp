// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "private_data/values.hpp"

namespace private_data {

/// The values that the wallet of this node may read and that the node lacks, and when to ask for
/// each.  A value may never be delivered, so the pauses grow from two seconds to four minutes.
class MissingValues {
  public:
    /// Reads the blocks since the last call, or all values if the roles have changed or these
    /// blocks are no longer in memory.  `own` may be null.
    void update(const chain::ValidBlockPtr& tip, const ledger::Wallet* own, const Values& values);
    void remove(const ValueId& id);
    /// Ends all pauses, because another member has connected.
    void ask_again();

    /// Returns the value that has been due for the longest time, or null.
    [[nodiscard]] const ValueId* first_due(base::Time now) const;
    /// Returns values for one request, and begins their next pause.
    std::vector<ValueId> take_due(base::Time now);
    [[nodiscard]] int attempts(const ValueId& id) const { return missing_.at(id).attempts; }
    [[nodiscard]] bool contains(const ValueId& id) const { return missing_.contains(id); }
    [[nodiscard]] std::int64_t count() const { return std::ssize(missing_); }

  private:
    struct Schedule {
        base::Time due;
        int attempts = 0;
    };
    std::map<ValueId, Schedule> missing_;
    std::set<std::pair<base::Time, ValueId>> queue_;
    chain::ValidBlockPtr tip_;
    std::string rights_;
};

}  // namespace private_data
