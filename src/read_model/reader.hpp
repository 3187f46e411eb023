// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "api/queries.hpp"
#include "read_model/private_index.hpp"

namespace read_model {

/// Begins a transaction that reads, and returns the id of the newest block in its snapshot.
std::optional<base::BlockId> begin_reading(Database& database);

/// Answers queries from one snapshot of the file.  It compares each record that it lists with the
/// state of the chain, and throws DamagedFile if they differ.
class Reader final : public api::Queries {
  public:
    /// Requires: `block` is the one that begin_reading has named.
    Reader(Database& database, const chain::ValidBlock& block, const PrivateIndex& private_index)
        : database_{database}, block_{block}, private_index_{private_index} {}

    [[nodiscard]] const chain::ValidBlock& block() const override { return block_; }
    std::vector<api::CollectionInfo> list_collections() override;
    std::expected<api::RecordPage, std::string> list_records(
        const api::RecordQuery& query) override;
    std::vector<api::RecordVersion> list_versions(const ledger::RecordKey& key, std::int64_t before,
                                                  std::int64_t limit) override;
    std::vector<api::TransactionRow> list_transactions(const api::TransactionQuery& query) override;

  private:
    api::TransactionRow read_transaction(std::int64_t position);

    Database& database_;
    const chain::ValidBlock& block_;
    const PrivateIndex& private_index_;
};

}  // namespace read_model
