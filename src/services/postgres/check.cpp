// SPDX-License-Identifier: Apache-2.0
#include "postgres/check.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <iterator>
#include <span>

#include "ledger/state.hpp"

namespace postgres {

namespace {

/// Requires: the keys are different and sorted, and begin with the same `depth` bits.
base::Hash subtree_root(std::span<const ledger::StoredLeaf> leaves, std::size_t depth) {
    if (leaves.empty()) return ledger::RecordHasher::empty();
    if (leaves.size() == 1) return leaves.front().hash();
    const auto middle = std::ranges::partition_point(leaves, [&](const ledger::StoredLeaf& leaf) {
        return ledger::side_of(leaf.key_hash, depth) == 0;
    });
    return ledger::RecordHasher::node(subtree_root({leaves.begin(), middle}, depth + 1),
                                      subtree_root({middle, leaves.end()}, depth + 1));
}

std::optional<base::Hash> tree_root(std::vector<ledger::StoredLeaf>& leaves) {
    std::ranges::sort(leaves, {}, &ledger::StoredLeaf::key_hash);
    if (std::ranges::adjacent_find(leaves, {}, &ledger::StoredLeaf::key_hash) != leaves.end())
        return std::nullopt;
    return subtree_root(leaves, 0);
}

}  // namespace

void RootBuilder::add(std::string_view collection, std::string_view key, std::string_view text) {
    (contract::is_protocol_collection(collection) ? of_protocol_ : of_contracts_)
        .push_back(
            {ledger::key_hash({std::string{collection}, std::string{key}}), base::sha256(text)});
}

std::int64_t RootBuilder::count() const {
    return std::ssize(of_contracts_) + std::ssize(of_protocol_);
}

std::optional<base::Hash> RootBuilder::state_root() { return tree_root(of_contracts_); }

std::optional<base::Hash> RootBuilder::ledger_root() { return tree_root(of_protocol_); }

Snapshot::Snapshot(Connection& database) : database_{database} {
    database_.execute("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY");
    cursor_ = read_cursor(database_);
}

RootBuilder Snapshot::read_records() {
    // A view could show this command different rows from those its readers see.
    if (database_.query_text(
            "SELECT relkind FROM pg_class WHERE oid = 'jotchain.records'::regclass") != "r")
        throw DatabaseError{"jotchain.records is not an ordinary table, so it cannot be verified."};
    RootBuilder roots;
    database_.for_each_row("SELECT collection, key, value FROM jotchain.records", 3,
                           [&](auto row) { roots.add(row[0], row[1], row[2]); });
    return roots;
}

std::vector<Snapshot::Difference> Snapshot::find_differences() {
    const auto sql = fmt::format(
        R"(SELECT collection || '/' || key,
                  CASE WHEN r.value IS NULL THEN 'missing'
                       WHEN latest.value IS NULL THEN 'added' ELSE 'changed' END
           FROM jotchain.records AS r FULL JOIN ({}) AS latest USING (collection, key)
           WHERE r.value IS DISTINCT FROM latest.value ORDER BY 1 LIMIT 20)",
        kSelectLatestVersions);
    std::vector<Difference> differences;
    try {
        for (const auto& row : database_.query(sql, 2)) differences.push_back({row[0], row[1]});
    } catch (const DatabaseError&) {
        // The user may lack the right to read `versions`.  The result of the check still holds.
    }
    return differences;
}

}  // namespace postgres
