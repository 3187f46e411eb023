// SPDX-License-Identifier: Apache-2.0
// The only part of the API that shows private values.
#pragma once
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "api/endpoints.hpp"
#include "api/rights/partial_reader.hpp"
#include "api/rights/read_rights.hpp"
#include "registers/row.hpp"

namespace api {

/// Returns an error if the node shows private values to nobody at present.
std::optional<Response> refuse_without_private_values(const engine::View& view);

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
    /// Returns the item for a digest that the record had after this block, or that this transaction
    /// of the block has brought.  The caller must note in `reads` what it shows of the value.
    [[nodiscard]] base::Json describe_value(const ledger::RecordKey& key, const std::string& digest,
                                            base::Height height,
                                            const std::optional<base::EntryId>& transaction) const;
    /// The same for an item that the answer has.
    [[nodiscard]] base::Json disclose(const ledger::RecordKey& key, const std::string& digest,
                                      base::Height height,
                                      const std::optional<base::EntryId>& transaction) const;
    /// Null if the node reads for itself.
    [[nodiscard]] ReadNotes* reads() const { return reads_.get(); }
    /// The member `private` of a response.  The reader then has no values.
    [[nodiscard]] base::Json take_items();
    /// Replaces the digests of a record by the values that were added.
    [[nodiscard]] base::Json reveal(const base::Json& record) const;

  private:
    [[nodiscard]] const base::Json* find_added(std::string_view digest) const;
    [[nodiscard]] bool opens(const ledger::RecordKey& key, const ledger::PrivateValue& value) const;
    void note_added(const ledger::RecordKey& key, std::string_view text) const;
    void add_item(const ledger::RecordKey& key, std::string_view digest,
                  const std::optional<ledger::ValueId>& id);
    [[nodiscard]] base::Json describe(const ledger::RecordKey& key,
                                      const std::optional<ledger::ValueId>& id) const;

    const engine::View& view_;
    std::shared_ptr<ReadNotes> reads_;
    std::string collection_;
    ReadRights rights_;
    mutable std::optional<PartialReader> partial_;          // it remembers the last records
    std::map<std::string, base::Json, std::less<>> items_;  // by digest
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
