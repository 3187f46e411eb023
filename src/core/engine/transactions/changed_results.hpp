// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "chain/valid_block.hpp"

namespace engine {

/// A transaction that has applied again after its block was reverted, with another result.
struct ChangedResult {
    base::EntryId id;
    base::WalletId wallet;
    base::Time since;    // of the block that has it now
    std::string action;  // its first one
    /// Each has `collection`, and `key` and `earlier_key` if a record has moved.  A key is missing
    /// if only one result has the record.  A changed value has `key`, `column`, `value` and
    /// `earlier`.
    base::Json::Array differences;

    [[nodiscard]] base::Json to_json() const;
    static std::optional<ChangedResult> from_json(const base::Json& json);
};
using ChangedList = std::vector<ChangedResult>;

inline constexpr std::size_t kChangedResultsMax = 1'000;
inline constexpr std::size_t kDifferencesMax = 64;       // of one transaction
inline constexpr std::size_t kDifferenceBytesMax = 200;  // of each of the two values

/// Keeps changed results for a week.  Their senders may have passed on the earlier ones, such as
/// the number of an invoice.  The time of the block is no part of a result.
class ChangedResults {
  public:
    /// Call this when the chain has left `old_tip`.
    void chain_changed(const chain::ValidBlock& old_tip, const chain::ValidBlock& common,
                       const chain::ValidBlock& tip);
    /// Takes those from before the start that the blocks on the disk have not brought back.
    void restore(ChangedList results);
    /// Forgets what is older than a week.
    void clean_up(base::Time now);

    /// Oldest first.  The list is immutable, so all threads may read it.
    [[nodiscard]] const std::shared_ptr<const ChangedList>& all() const { return list_; }

  private:
    /// What the first block with a transaction has written.
    struct FirstResult {
        ledger::RecordDiff changes;
        base::Time time;
    };
    void publish(ChangedList list);

    std::map<base::EntryId, FirstResult> reverted_;  // until they are final again
    std::shared_ptr<const ChangedList> list_ = std::make_shared<const ChangedList>();
};

}  // namespace engine
