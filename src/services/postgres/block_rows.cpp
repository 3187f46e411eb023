// SPDX-License-Identifier: Apache-2.0
#include "postgres/block_rows.hpp"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <vector>

#include "api/functions/functions.hpp"
#include "postgres/quoting.hpp"

namespace postgres {

namespace {

constexpr std::size_t kRowsBytesMax = 2 << 20;

/// It points into a block, which must stay in memory.
using Change = const ledger::RecordDiff::value_type*;

void append_key(std::string& rows, const ledger::RecordKey& key) {
    append_copy_text(rows, key.collection);
    rows += '\t';
    append_copy_text(rows, key.key);
    rows += '\t';
}

/// The member `events` of the receipt, without the copies that ledger::to_json makes.
std::string events_text(const ledger::Receipt& receipt) {
    std::string text{'['};
    for (const auto& event : receipt.events)
        fmt::format_to(std::back_inserter(text), R"({}{{"action":{},"data":{},"text":{}}})",
                       text.size() > 1 ? "," : "", event.action, base::write_json(event.data),
                       base::quote_json(event.text));
    text += ']';
    return text;
}

class RowBuilder {
  public:
    explicit RowBuilder(BlockRows& rows) : rows_{rows} {}

    void add_block(const chain::ExecutedBlock& block) {
        bodies_.push_back(block.body);
        const auto& header = block.header();
        rows_.blocks += fmt::format("{}\t{}\t{:%Y-%m-%d %H:%M:%S}+00\t{}\t{}\t{}\n",
                                    header.height.value, block.id().hex(),
                                    fmt::gmtime(header.iat.seconds), base::text(block.miner_wallet),
                                    base::hex(header.state_root), base::hex(header.ledger_root));
        // The protocol also changes its records without a transaction, and can revert the change
        // of one.  So only their values at the end of the block count.
        const auto& protocol = block.body->protocol_changes;
        std::map<Change, std::int64_t> written_at;
        const auto first = header.height.value * kPositionsPerBlock;
        for (auto position = first; const auto& receipt : block.receipts) {
            if (is_transaction(receipt)) add_transaction(position, receipt);
            for (const auto& change : receipt.changes) {
                if (!contract::is_protocol_collection(change.first.collection))
                    add_version(position, &change);
                else if (const auto last = protocol.find(change.first);
                         last != protocol.end() && last->second == change.second)
                    written_at[&*last] = position;
            }
            ++position;
        }
        for (const auto& change : protocol) {
            const auto at = written_at.find(&change);
            add_version(at == written_at.end() ? first + kPositionsPerBlock - 1 : at->second,
                        &change);
            if (change.first.collection == "functions") rows_.changes_functions = true;
        }
    }

    /// Sorted keys make the server read each page of the index once.
    void add_records() {
        std::ranges::stable_sort(changes_, [](Change a, Change b) { return a->first < b->first; });
        for (std::size_t i = 0; i < changes_.size(); ++i) {
            const auto& [key, text] = *changes_[i];
            if (i + 1 < changes_.size() && changes_[i + 1]->first == key) continue;
            rows_.changed.push_back(key);
            if (!text) continue;
            append_key(rows_.records, key);
            append_copy_text(rows_.records, *text);
            rows_.records += '\n';
        }
    }

    /// The memory that the builder uses, roughly.
    [[nodiscard]] std::size_t bytes() const {
        return rows_.blocks.size() + rows_.transactions.size() + rows_.versions.size();
    }

  private:
    void add_transaction(std::int64_t position, const ledger::Receipt& receipt) {
        auto& text = rows_.transactions;
        text += fmt::format("{}\t{}\t{}\t{}\t", position, position / kPositionsPerBlock,
                            receipt.id.hex(), base::text(receipt.sender));
        append_copy_text(text, receipt.first_action);
        text += fmt::format("\t{}\t{}\t", receipt.actions, receipt.gas);
        if (receipt.status == contract::Status::applied)
            text += "\\N";
        else
            append_copy_text(text, api::failure_reason(receipt));
        text += '\t';
        append_copy_text(text, events_text(receipt));
        text += '\n';
    }

    void add_version(std::int64_t position, Change change) {
        auto& text = rows_.versions;
        append_key(text, change->first);
        text.append(std::to_string(position)) += '\t';
        if (change->second)
            append_copy_text(text, *change->second);
        else
            text += "\\N";
        text += '\n';
        changes_.push_back(change);
    }

    BlockRows& rows_;
    std::vector<std::shared_ptr<const chain::BlockBody>> bodies_;
    std::vector<Change> changes_;  // those of one record are in the order of the chain
};

}  // namespace

BlockRows read_block_rows(const chain::ValidBlock& tip, base::Height first, base::Height last) {
    BlockRows rows;
    RowBuilder builder{rows};
    for (auto height = first;
         height <= last && !rows.ends_segment && builder.bytes() < kRowsBytesMax;
         height = height.next()) {
        const auto block = tip.block_at(height);
        if (height == first && first.value > 0) rows.parent = block.header().prev.hex();
        builder.add_block(block);
        rows.last = {tip.network.hex(), height, block.id().hex()};
        rows.ends_segment = block.segments.complete_id.has_value();
    }
    builder.add_records();
    return rows;
}

}  // namespace postgres
