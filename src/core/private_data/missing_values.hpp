// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "private_data/values.hpp"

namespace private_data {

/// The values that the wallet of this node may read and that the node lacks, and when to ask for
/// each.  A value may never be delivered, so the pauses grow from two seconds to four minutes.
///
/// It keeps only kMax of them.  A search through all values of the chain finds the others again.
class MissingValues {
  public:
    static constexpr std::size_t kMax = 32'768;

    explicit MissingValues(const Values& values, std::size_t max = kMax)
        : values_{values}, max_{max} {}

    /// Reads the blocks since the last call.  Begins a search if the roles have changed or these
    /// blocks are no longer in memory.  `own` may be null.
    void update(const chain::ValidBlockPtr& tip, std::shared_ptr<const ledger::Wallet> own);
    /// Looks at the next values, if a search is due.  Requires: `update` was called.
    void continue_search();
    /// Call this if the node has lost values.
    void search_again() { needs_search_ = true; }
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
    void check(const ValueId& id);
    /// Values that nobody delivers must not keep the others out.
    void drop_undelivered(std::size_t kept);

    const Values& values_;
    std::size_t max_;
    std::map<ValueId, Schedule> missing_;
    std::set<std::pair<base::Time, ValueId>> queue_;
    chain::ValidBlockPtr tip_;
    std::shared_ptr<const ledger::Wallet> own_;
    bool needs_search_ = false;  // after the current one
    bool may_have_undelivered_ = false;
    std::optional<ValueId> next_searched_;
};

}  // namespace private_data
