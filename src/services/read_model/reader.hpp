// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "api/records/old_blocks.hpp"
#include "api/records/queries.hpp"
#include "read_model/private_index.hpp"
#include "read_model/selection.hpp"

namespace read_model {

/// Begins a transaction that reads, and returns the id of the newest block in its snapshot.
std::optional<base::BlockId> begin_reading(Database& database);

/// Answers queries from one snapshot of the file.  It compares each record that it lists with the
/// chain, and throws DamagedFile if they differ.  Where the state is gone, it compares with the
/// receipts, up to the limit of api::LimitedBlocks.
class Reader final : public api::Queries {
  public:
    /// Requires: begin_reading has named the block at `height` in the chain of `block`.
    /// After a long query has called `release_index`, another thread may change the index.
    Reader(Database& database, const chain::ValidBlock& block, base::Height height,
           const PrivateIndex& private_index, std::function<void()> release_index = {})
        : database_{database},
          block_{block},
          height_{height},
          private_index_{&private_index},
          release_index_{std::move(release_index)} {}

    [[nodiscard]] const chain::ValidBlock& block() const override { return block_; }
    [[nodiscard]] base::Height height() const override { return height_; }
    base::Height first_height() override;
    std::optional<chain::EntryPosition> find_entry(const base::EntryId& id) override;
    std::vector<api::CollectionInfo> list_collections() override;
    std::expected<api::RecordPage, api::QueryRefusal> list_records(
        const api::RecordQuery& query) override;
    std::expected<api::RecordPage, api::QueryRefusal> list_keys(
        const api::RecordQuery& query) override;
    std::set<std::string> list_linked_keys(const std::string& collection,
                                           const api::ReadRights& rights,
                                           const api::ReadRule& rule) override;
    std::function<bool(const base::Json&)> make_record_test(const api::RecordQuery& query) override;
    std::expected<api::Totals, api::QueryRefusal> compute_totals(
        const api::TotalsQuery& query) override;
    std::vector<api::SimilarKey> find_similar_keys(const std::string& text) override;
    std::vector<std::string> list_all_keys(const std::string& collection) override;
    std::vector<api::RecordVersion> list_versions(const ledger::RecordKey& key, std::int64_t before,
                                                  std::int64_t limit) override;
    api::RecordEntries list_entries(const ledger::RecordKey& key, base::Height last,
                                    bool with_erasures) override;
    registers::ErasedNames read_erased_names(const ledger::RecordKey& key,
                                             std::int64_t position) override;
    private_data::OpenedRecord find_opened(const ledger::RecordKey& key,
                                           const chain::ValidBlock& tip) override;
    api::RecordPage list_mentions(const api::MentionQuery& query) override;
    std::vector<api::TransactionRow> list_transactions(const api::TransactionQuery& query) override;
    base::Height find_height(base::Time time) override;
    api::ChangeLogPage list_logged_changes(const api::ChangeLogQuery& query) override;
    std::int64_t count_trail(const std::string& name, base::Height height) override;
    std::string read_trail(const api::TrailQuery& query) override;

  private:
    /// Returns 0 if the file does not have the collection.
    std::int64_t find_collection(const std::string& name);
    /// Opens it with the rights of the node.
    Collection open_wholly(const std::string& name);
    Collection open_collection(const api::RecordQuery& query);
    /// Calls `read` with the collection of the query, which has its derived columns and titles.
    template <class Result>
    Result read_linked(const api::RecordQuery& query,
                       const std::function<Result(const Collection&)>& read);
    std::expected<api::RecordPage, api::QueryRefusal> read_checked_page(
        const Collection& collection, const api::RecordQuery& query);
    void check_rows(const std::string& collection, const api::RecordPage& page, base::Height at);
    bool may_be_in_chain(const ledger::RecordKey& key, const api::RecordVersion& version);
    bool may_be_text_after(base::Height height, const ledger::RecordKey& key,
                           const std::optional<std::string>& text);
    /// Returns null if the node lacks the block, or if this query has read too much.
    const chain::ExecutedBlock* read_block(base::Height height);
    api::TransactionRow read_transaction(std::int64_t position);

    Database& database_;
    const chain::ValidBlock& block_;
    base::Height height_;
    std::map<std::string, std::int64_t> collections_;  // that `find_collection` has read
    api::LimitedBlocks blocks_{block_};
    const PrivateIndex* private_index_;  // null after its release
    std::function<void()> release_index_;
};

}  // namespace read_model
