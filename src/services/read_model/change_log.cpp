// SPDX-License-Identifier: Apache-2.0
// Goes back through the transactions of the period, and through the erasures and versions of each.
// The filters have no index, which each write would pay for.  So a page ends after a limited number
// of rows, even if none has passed.
#include "read_model/change_log.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "ledger/contracts/records.hpp"
#include "ledger/trails/entry.hpp"
#include "read_model/page_filler.hpp"
#include "read_model/schema.hpp"

namespace read_model {

namespace {

constexpr std::int64_t kLogRowsMax = 50'000;

/// The record functions/NAME has no trail, but a function without a contract has nothing else.
/// The head of a contract represents its parts.
bool is_logged(const ledger::RecordKey& key, std::string_view actions) {
    if (const auto parts = ledger::description_part_key("");
        key.collection == parts.collection && key.key.starts_with(parts.key))
        return false;
    return ledger::has_trail(key.collection, key.key) ||
           (key.collection == "functions" && !key.key.contains('@') &&
            !actions.contains(R"({"name":"contract.)"));
}

class ChangeLogReader {
  public:
    ChangeLogReader(Database& database, api::Queries& queries, const api::ChangeLogQuery& query)
        : database_{database}, queries_{queries}, query_{query} {}

    api::ChangeLogPage read() && {
        const auto end = query_.last.next().value * kPositionsPerBlock;
        auto row = database_.query(
            "SELECT position, first_version, changes, wallet, proposer, approvals FROM "
            "transactions WHERE position BETWEEN ? AND ? ORDER BY position DESC",
            {query_.first.value * kPositionsPerBlock, std::min(end - 1, query_.before.position)});
        while (!page_.next && row.next()) {
            const auto position = row.integer(0);
            if (++rows_ > kLogRowsMax)
                page_.next = api::ChangeLogPosition{position + 1, 0};
            else if (has_author(row.text(3), row.text(4), row.view(5)))
                add_transaction(position, row.integer(1), row.integer(2));
        }
        return std::move(page_);
    }

  private:
    [[nodiscard]] bool has_author(const std::string& sender, const std::string& proposer,
                                  std::string_view approvals) const {
        if (!query_.authors || query_.authors->contains(sender)) return true;
        return !proposer.empty() && std::ranges::any_of(*query_.authors, [&](const auto& wallet) {
            return wallet == proposer || approvals.contains(wallet);
        });
    }

    void add_transaction(std::int64_t position, std::int64_t first_version, std::int64_t versions) {
        add_rows(position,
                 database_.query("SELECT ? + number, name, key, actions, members FROM erasures "
                                 "CROSS JOIN collections ON id = collection WHERE position = ? "
                                 "ORDER BY number DESC",
                                 {versions, position}));
        add_rows(position,
                 database_.query("SELECT versions.id - ?1, name, key, actions, NULL FROM versions "
                                 "CROSS JOIN records ON records.id = record CROSS JOIN collections "
                                 "ON collections.id = collection WHERE versions.id >= ?1 AND "
                                 "versions.id < ?1 + ?2 ORDER BY versions.id DESC",
                                 {first_version, versions}));
    }

    void add_rows(std::int64_t position, Rows&& row) {
        for (; !page_.next && row.next(); ++rows_) {
            api::LoggedChange change{{position, row.integer(0)}, {row.text(1), row.text(2)}};
            if (change.id >= query_.before || !is_wanted(change.key, row.view(3))) continue;
            if (std::ssize(page_.changes) == query_.limit || bytes_ >= kPageBytesMax) {
                page_.next = page_.changes.back().id;
                return;
            }
            change.erased = row.text(4);
            if (change.erased.empty())
                read_versions(change);
            else
                change.version = read_erasure(position, row.text(3));
            bytes_ += change.erased.size() + change.version.actions.size();
            page_.changes.push_back(std::move(change));
        }
    }

    /// A reason cannot look like the name of an action, because its quotes are escaped.
    [[nodiscard]] bool is_wanted(const ledger::RecordKey& key, std::string_view actions) const {
        return (query_.collections.empty() || query_.collections.contains(key.collection)) &&
               (query_.action.empty() || actions.contains(named_action_)) &&
               is_logged(key, actions);
    }

    void read_versions(api::LoggedChange& change) {
        auto versions = queries_.list_versions(change.key, change.id.position + 1, 2);
        if (versions.empty()) throw DamagedFile{"a version is missing"};
        for (const auto& version : versions) bytes_ += version.text ? version.text->size() : 0;
        change.version = std::move(versions.front());
        if (versions.size() > 1) change.older = std::move(versions.back());
    }

    api::RecordVersion read_erasure(std::int64_t position, std::string actions) {
        auto row = database_.query(
            "SELECT height, time, transactions.id, wallet, action, proposer, approvals FROM "
            "transactions JOIN blocks USING (height) WHERE position = ?",
            {position});
        if (!row.next()) throw DamagedFile{"a block is missing"};
        return {position,    {row.integer(0)}, {row.integer(1)},   std::nullopt, row.text(2),
                row.text(3), row.text(4),      std::move(actions), row.text(5),  row.text(6)};
    }

    Database& database_;
    api::Queries& queries_;
    const api::ChangeLogQuery& query_;
    std::string named_action_ = R"({"name":)" + base::quote_json(query_.action);
    api::ChangeLogPage page_;
    std::int64_t rows_ = 0;  // that were read
    std::size_t bytes_ = 0;
};

}  // namespace

api::ChangeLogPage read_change_log(Database& database, api::Queries& queries,
                                   const api::ChangeLogQuery& query) {
    return ChangeLogReader{database, queries, query}.read();
}

}  // namespace read_model
