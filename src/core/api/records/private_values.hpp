// SPDX-License-Identifier: Apache-2.0
// The only part of the API that shows private values.
#pragma once
#include <functional>
#include <map>
#include <optional>
#include <string>

#include "api/endpoints.hpp"

namespace api {

/// Collects the private values of records of one collection, for one caller.
class PrivateReader {
  public:
    PrivateReader(const engine::View& view, const Caller& caller, std::string collection);

    /// Returns an error unless both the node and the caller may read the values.  Only then may the
    /// other functions be used.
    [[nodiscard]] std::optional<Response> refuse() const;
    /// Whether both may read the values that are not restricted to organisations.
    [[nodiscard]] bool reads_common() const;
    /// Whether both may read the values of the node's organisation.  Staff of other organisations
    /// get no restricted values here, even those that they may read on their own nodes.
    [[nodiscard]] bool reads_own() const;
    /// Whether both may read this value.  It may have moved here from another collection.
    [[nodiscard]] bool may_show(const ledger::ValueId& id) const;

    /// Adds the values of a record as it is after the block at this height of the chain of `tip`.
    void add(const ledger::Record& record, const chain::ValidBlock& tip, base::Height height);
    /// Adds the values of a version in the chain of `tip`.  Requires: it is not a deletion.
    void add_version(const ledger::RecordKey& key, const RecordVersion& version,
                     const chain::ValidBlock& tip);
    /// Returns the item for a digest that the record had after this block, or that this transaction
    /// of the block has brought.
    [[nodiscard]] base::Json describe_value(const ledger::RecordKey& key, const std::string& digest,
                                            base::Height height,
                                            const std::optional<base::EntryId>& transaction) const;
    /// The member `private` of a response.  The reader then has no values.
    [[nodiscard]] base::Json take_items();
    /// Replaces the digests of a record by the values that were added.
    [[nodiscard]] base::Json reveal(const base::Json& record) const;

  private:
    [[nodiscard]] bool may_show_value(const ledger::PrivateValue& value) const;
    [[nodiscard]] const base::Json* find_added(std::string_view digest) const;
    void add_item(std::string_view digest, const std::optional<ledger::ValueId>& id);
    [[nodiscard]] base::Json describe(const std::optional<ledger::ValueId>& id) const;

    const engine::View& view_;
    std::string collection_;
    std::optional<ledger::Wallet> node_;
    std::optional<ledger::Wallet> caller_;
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
