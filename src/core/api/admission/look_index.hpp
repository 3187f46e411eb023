// SPDX-License-Identifier: Apache-2.0
// Finds the records whose identifiers may have a look (registers/numbers/identifiers.hpp).
//
// The index only gives hints, which the caller checks in its state.  So nothing is ever removed,
// and pending transactions and other branches need no undo.  A table is read when a client first
// writes to it, and then kept up to date from the blocks.
#pragma once
#include <cstddef>
#include <map>
#include <mutex>
#include <string>
#include <unordered_map>
#include <vector>

#include "engine/view.hpp"
#include "ledger/vote.hpp"
#include "registers/numbers/identifiers.hpp"
#include "registers/register.hpp"

namespace api {

/// Returns the identifiers of a record as it is stored.
std::vector<registers::Identifier> list_stored_identifiers(
    const registers::Table& table, const registers::IdentifierColumns& columns,
    const std::string& key, std::string_view text);

/// Any thread may call it.  Only `update` can take long, and the other functions do not wait for
/// it.
class LookIndex {
  public:
    using Tables = std::map<std::string, registers::SharedTable>;  // by collection

    /// Afterwards, the index has all records that these tables have after the tip.
    void update(const engine::View& view, const Tables& tables);
    /// It ignores a collection that was not updated.
    void add(const ledger::RecordKey& record, const std::string& look);
    /// Returns keys.
    [[nodiscard]] std::vector<std::string> find(const std::string& collection,
                                                const std::string& look) const;

  private:
    using Keys = std::unordered_multimap<std::size_t, std::string>;  // by the hash of a look

    void follow(const engine::View& view);
    void add_block(const std::vector<ledger::Receipt>& receipts);
    void read_table(const ledger::State& state, const std::string& collection,
                    const registers::SharedTable& table);

    std::mutex update_mutex_;  // for the next three members
    Tables tables_;
    ledger::Checkpoint last_;  // the block up to which it has the records
    base::Height final_;       // that was final then
    mutable std::mutex keys_mutex_;
    std::map<std::string, Keys> keys_;  // by collection
};

}  // namespace api
