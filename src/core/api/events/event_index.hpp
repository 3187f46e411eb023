// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/events/block_subjects.hpp"
#include "engine/view.hpp"

namespace api {

/// All events of one block, in the order in which they are sent.  The order depends only on the
/// block, so a position in it means the same on every node.
class BlockEvents {
  public:
    enum class Kind : std::uint8_t { record, transaction, block };
    struct Event {
        Kind kind;
        const ledger::Receipt* receipt = nullptr;                // null without a transaction
        const ledger::RecordDiff::value_type* change = nullptr;  // of a record
    };

    explicit BlockEvents(const chain::ExecutedBlock& block);
    BlockEvents(const BlockEvents&) = delete;
    BlockEvents& operator=(const BlockEvents&) = delete;

    /// The last one is always that of the block itself.
    [[nodiscard]] const std::vector<Event>& all() const { return events_; }
    /// The data of the event `block`.
    [[nodiscard]] const std::string& summary() const { return summary_; }
    [[nodiscard]] const base::BlockId& id() const { return id_; }
    [[nodiscard]] const std::vector<ledger::Receipt>& receipts() const { return body_->receipts; }
    /// Requires: the block is in the chain of `tip`.  The first call works them out.
    [[nodiscard]] const BlockSubjects& subjects(const chain::ValidBlock& tip) const;

  private:
    void add_protocol_changes(const chain::ExecutedBlock& block);
    void summarise(const chain::ExecutedBlock& block);

    base::BlockId id_;
    base::Height height_;
    std::shared_ptr<const chain::BlockBody> body_;
    ledger::RecordDiff protocol_changes_;  // that no transaction has made
    std::vector<Event> events_;
    std::string summary_;
    mutable std::optional<BlockSubjects> subjects_;
};

/// The newest view, and what all listeners would otherwise derive from it separately.  It is not
/// thread-safe.
class EventIndex {
  public:
    /// The event of a transaction that is pending, dropped or lost.
    struct UnminedEvent {
        base::WalletId wallet;
        std::string data;
    };

    /// `attention` is a number that changes when the requests to join change.
    void update(std::shared_ptr<const engine::View> view, std::uint64_t attention);
    /// Takes the data of the event `status`.  Unless it `is_due`, only new listeners get it.
    void set_status(std::string data, bool is_due) {
        status_ = std::move(data);
        is_status_due_ = is_due;
    }

    [[nodiscard]] const engine::View& view() const { return *view_; }
    [[nodiscard]] std::uint64_t attention() const { return attention_; }
    [[nodiscard]] const std::string& status() const { return status_; }
    [[nodiscard]] bool is_status_due() const { return is_status_due_; }
    /// Requires: the best chain has this height.  The reference is valid until the next call.
    const BlockEvents& events_of(base::Height height);
    /// A transaction gets a new, higher number whenever it becomes pending or lost.  So a listener
    /// needs to remember only one number.  The first one is 1.
    const std::map<std::uint64_t, UnminedEvent>& unmined();

  private:
    void update_unmined();

    std::shared_ptr<const engine::View> view_;
    std::uint64_t attention_ = 0;
    std::string status_;
    bool is_status_due_ = false;
    std::list<BlockEvents> blocks_;  // the one that was used last comes first
    std::map<std::uint64_t, UnminedEvent> unmined_;
    std::map<base::EntryId, std::uint64_t> pending_numbers_;
    std::map<std::pair<base::EntryId, bool>, std::uint64_t> lost_numbers_;  // true: not dropped
    std::uint64_t last_number_ = 0;
    bool is_unmined_current_ = false;
};

/// The members that every event `transaction` has.
base::Json transaction_event(const base::EntryId& id, const base::WalletId& wallet,
                             const char* status, bool is_final);

}  // namespace api
