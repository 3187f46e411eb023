// SPDX-License-Identifier: Apache-2.0
// The only part of the API that shows private values.
#pragma once
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>

#include "api/endpoints.hpp"
#include "api/records/private_items.hpp"
#include "api/rights/partial_reader.hpp"
#include "api/rights/read_rights.hpp"
#include "ledger/private_values/record_periods.hpp"
#include "registers/row.hpp"

namespace api {

/// Returns an error if the node shows private values to nobody at present.
std::optional<Response> refuse_without_private_values(const engine::View& view);

/// A digest that the record had after this block, or that this transaction of the block has
/// brought.
struct WantedValue {
    ledger::RecordKey key;
    std::string digest;
    base::Height height;
    std::optional<base::EntryId> transaction;
};

/// A request for this many disclosures is worth the wait for the memory of the read model.
inline constexpr std::size_t kManyDisclosures = 32;

/// Collects the private values of records of one collection, for one caller.  What it adds or
/// discloses goes into the log of reads.
class PrivateReader {
  public:
    /// See ReadRights for `queries` and `person`.
    PrivateReader(const engine::View& view, const Caller& caller, std::string collection,
                  Queries* queries = nullptr, const std::optional<base::WalletId>& person = {});
    /// Reads for anybody under a published view.  `reads` may be null.
    PrivateReader(const engine::View& view, const registers::PublishedView& published,
                  Queries& queries, std::shared_ptr<ReadNotes> reads);
    PrivateReader(PrivateReader&&) = delete;

    /// Takes the values that the read model has in memory from there.  No answer changes by that.
    void use_memory_of(Queries& queries) { memory_ = &queries; }

    /// Returns an error unless both the node and the caller may read values.  Only then may the
    /// other functions be used.
    [[nodiscard]] std::optional<Response> refuse() const;
    [[nodiscard]] const ReadRights& rights() const { return rights_; }
    /// Whether the roles of both open this value.  It may have moved here from another collection.
    [[nodiscard]] bool may_show(const ledger::ValueId& id) const;
    /// Whether the caller may read this value, which this record has or had.
    [[nodiscard]] bool may_show_in(const ledger::RecordKey& key, const ledger::ValueId& id) const;
    /// Whether the published view has the record.  Requires: the reader is that of such a view.
    [[nodiscard]] bool publishes(const ledger::RecordKey& key) const {
        return partial_.value().publishes(key);
    }
    /// See ReadRights.  Requires: it publishes the record.
    [[nodiscard]] bool is_chosen_by_insiders(const ledger::RecordKey& key) const {
        return partial_.value().is_chosen_by_insiders(key);
    }

    /// Adds the values of a record as it is after the block at this height of the chain of `tip`.
    void add(const ledger::Record& record, const chain::ValidBlock& tip, base::Height height);
    /// Returns the cells of a record or of a part of it, and keeps none of its values.  Requires:
    /// no values were added.
    [[nodiscard]] registers::Row read_row(const ledger::RecordKey& key, const base::Json& stored,
                                          const registers::CellStates& states,
                                          const chain::ValidBlock& tip, base::Height height);
    /// Adds the values of a version in the chain of `tip`.  Requires: it is not a deletion.
    void add_version(const ledger::RecordKey& key, const RecordVersion& version,
                     const chain::ValidBlock& tip);
    /// Adds the reasons that were given for a version.
    void add_reasons(const ledger::RecordKey& key, const RecordVersion& version,
                     const chain::ValidBlock& tip);
    /// Returns the item for a value.  The caller must note in `reads` what it shows of it.
    [[nodiscard]] base::Json describe_value(const ledger::RecordKey& key, const std::string& digest,
                                            base::Height height,
                                            const std::optional<base::EntryId>& transaction) const;
    /// Returns the items for an answer, or the first ones if they are large.
    [[nodiscard]] base::Json::Array disclose(std::span<const WantedValue> values) const;
    /// Null if the node reads for itself.
    [[nodiscard]] ReadNotes* reads() const { return reads_.get(); }
    [[nodiscard]] const PrivateItems& items() const { return items_; }
    /// The reader then has no values.
    [[nodiscard]] PrivateItems take_items();

  private:
    /// What was read about the last record, whose next value usually follows.
    struct LastRecord {
        ledger::RecordKey key;
        const chain::ValidBlock* tip = nullptr;
        private_data::OpenedRecord opened;
        std::optional<ledger::RecordPeriods> periods = {};

        /// Returns null unless the memory has the value that the record had after this block.
        [[nodiscard]] const private_data::OpenedValue* find_opened(std::string_view digest,
                                                                   base::Height height) const;
        const ledger::RecordPeriods& read_periods();
        /// See WantedValue.  The value can also be the reason of the transaction.
        std::optional<ledger::ValueId> find_id(std::string_view digest, base::Height height,
                                               const std::optional<base::EntryId>& transaction);
    };

    LastRecord& open_record(const ledger::RecordKey& key, const chain::ValidBlock& tip) const;
    [[nodiscard]] bool opens(const ledger::RecordKey& key, const ledger::PrivateValue& value) const;
    void add_text(const ledger::RecordKey& key, std::string_view text, const chain::ValidBlock& tip,
                  base::Height height, const std::optional<base::EntryId>& transaction);
    [[nodiscard]] PrivateItem read_item(LastRecord& record, std::string_view digest,
                                        base::Height height,
                                        const std::optional<base::EntryId>& transaction) const;
    [[nodiscard]] PrivateItem read_stored(const ledger::RecordKey& key,
                                          const std::optional<ledger::ValueId>& id) const;
    [[nodiscard]] PrivateItem withhold(const ledger::PrivateValue& value) const;
    /// Returns false if it is a present value of the record.
    bool note_if_earlier(LastRecord& record, const WantedValue& value) const;

    const engine::View& view_;
    bool follows_removals_ = false;  // see Caller
    std::shared_ptr<ReadNotes> reads_;
    std::string collection_;
    ReadRights rights_;
    mutable std::optional<PartialReader> partial_;  // it remembers the last records
    Queries* memory_ = nullptr;
    mutable LastRecord last_;
    mutable bool role_opens_memory_ = false;  // a role opens all its values, or none
    PrivateItems items_;
};

// Handlers of endpoints with Access::reader.  They check the roles.
Outcome get_private_record(const NodeRequest& request);
Outcome find_disclosures(const NodeRequest& request);
Outcome get_disclosures(const NodeRequest& request);

/// Returns "saved" or "only_here", or nullopt if the node has no private values of the transaction.
std::optional<std::string> copies_of(const engine::View& view, const std::string& token);
/// The member `private` of the status.  Requires: the view has private values.
base::Json private_status(const engine::View& view);

}  // namespace api
