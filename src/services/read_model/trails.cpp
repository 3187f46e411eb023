// SPDX-License-Identifier: Apache-2.0
#include "read_model/trails.hpp"

#include <algorithm>
#include <cstddef>

#include "base/hash.hpp"
#include "ledger/trails/entry.hpp"
#include "ledger/trails/head.hpp"
#include "read_model/schema.hpp"

namespace read_model {

namespace {

/// The columns of kTrailEntries.
enum TrailColumn : std::uint8_t {
    kIsSeed,
    kKey,
    kValue,
    kErased,
    kHasOwnerBefore,
    kOwnerBefore,
    kActions,
    kHeight,
    kTime,
    kTransaction,
    kWallet,
    kSecret,
    kApprovals,
    kProposer,
};
constexpr const char* kTrailEntries = R"(
SELECT versions.position < entry.position, entry.key, value, members, owner IS NOT NULL, owner,
       coalesce(versions.actions, erasures.actions), blocks.height, time, transactions.id, wallet,
       secret, approvals, proposer
FROM trail_entries AS entry
CROSS JOIN blocks ON blocks.height = entry.position / 1000000
LEFT JOIN transactions ON transactions.position = entry.position
LEFT JOIN versions ON versions.id = version
LEFT JOIN erasures ON erasures.position = entry.position AND number = erasure
WHERE entry.id > ? AND entry.id <= ? ORDER BY entry.id)";

/// Returns what all seeds have in common.
ledger::TrailEntry make_seed(const chain::ValidBlock& tip) {
    const auto beginning = ledger::read_trails_beginning(tip.state).value();
    return {.collection = {},
            .height = beginning.height,
            .time = beginning.time,
            .secret = base::sha256(tip.summary_at(beginning.height).token.jws.signature)};
}

/// The texts of the result are valid until the next row.
ledger::TrailEntry read_transaction_entry(const Rows& row) {
    ledger::TrailEntry entry{.collection = {},
                             .height = {row.integer(kHeight)},
                             .time = {row.integer(kTime)},
                             .erased = row.view(kErased),
                             .transaction = row.view(kTransaction),
                             .wallet = row.view(kWallet),
                             .actions = row.view(kActions),
                             .approvals = row.view(kApprovals),
                             .proposer = row.view(kProposer)};
    const auto secret = row.view(kSecret);
    if (secret.size() != entry.secret.size()) throw DamagedFile{"a transaction is missing"};
    std::ranges::copy(secret, entry.secret.begin());
    if (row.integer(kHasOwnerBefore) != 0) entry.owner_before = row.view(kOwnerBefore);
    return entry;
}

}  // namespace

void TrailWriter::begin_block(base::Height height,
                              const std::optional<ledger::TrailsBeginning>& beginning) {
    has_trails_ = beginning && height > beginning->height;
    if (beginning && height == beginning->height.next())
        add_seeds(height.value * kPositionsPerBlock);
}

void TrailWriter::add_seeds(std::int64_t position) {
    auto row = database_.query(
        "SELECT collection, name, key, version FROM latest CROSS JOIN collections ON id = "
        "collection WHERE value IS NOT NULL ORDER BY collection, key");
    while (row.next())
        if (ledger::has_trail(row.view(1), row.view(2)))
            add({row.integer(0), position, row.view(2), row.integer(3)});
}

void TrailWriter::add(const Entry& entry) {
    if (!has_trails_) return;
    const auto& [collection, position, key, version, erasure, owner_before] = entry;
    const auto [count, is_new] = counts_.try_emplace(collection);
    if (is_new)
        count->second = count_trail_entries(database_, collection, {position / kPositionsPerBlock});
    const auto id = (collection * kRecordsPerCollection) + ++count->second;
    database_.run("INSERT INTO trail_entries VALUES (?, ?, ?, ?, ?, ?)",
                  {id, position, version, erasure, key, owner_before});
}

void TrailWriter::undo_above(base::Height height) {
    counts_.clear();
    for (auto row = database_.query("SELECT id FROM collections"); row.next();) {
        const auto first = row.integer(0) * kRecordsPerCollection;
        database_.run("DELETE FROM trail_entries WHERE id > ? AND id < ?",
                      {first + count_trail_entries(database_, row.integer(0), height),
                       first + kRecordsPerCollection});
    }
}

std::int64_t count_trail_entries(Database& database, std::int64_t collection, base::Height height) {
    const auto first = collection * kRecordsPerCollection;
    return database
        .find_integer(
            "SELECT id - ?1 FROM trail_entries WHERE id > ?1 AND id < ?2 AND position < "
            "?3 ORDER BY id DESC",
            {first, first + kRecordsPerCollection, height.next().value * kPositionsPerBlock})
        .value_or(0);
}

std::string read_trail_lines(Database& database, const chain::ValidBlock& tip,
                             std::int64_t collection, const api::TrailQuery& query) {
    const auto seed = make_seed(tip);
    const auto first = collection * kRecordsPerCollection;
    auto row = database.query(kTrailEntries, {first + query.after, first + query.until});
    std::string lines;
    try {
        for (auto number = query.after + 1; lines.size() < query.bytes && row.next(); ++number) {
            auto entry = row.integer(kIsSeed) != 0 ? seed : read_transaction_entry(row);
            entry.collection = query.name;
            entry.number = number;
            entry.key = row.view(kKey);
            if (const auto value = row.view(kValue); !value.empty()) entry.value = value;
            lines.append(ledger::write_label(entry)).append(1, '\t');
            lines.append(ledger::write_body(entry)).append(1, '\n');
        }
    } catch (const TimeExceeded&) {
        if (lines.empty()) throw;  // Otherwise a slow machine sends a shorter page.
    }
    return lines;
}

}  // namespace read_model
