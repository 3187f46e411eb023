// SPDX-License-Identifier: Apache-2.0
// Which records have or keep a private value (SPEC 12, Records of a value, and Earlier values).
#pragma once
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/private_values/digest_index.hpp"
#include "ledger/private_values/index_entries.hpp"
#include "ledger/private_values/key_directory.hpp"

namespace ledger {

/// Collects the changes of one block, or of one pending transaction.
class DigestIndex::Editor {
  public:
    Editor(const DigestIndex& before, base::Height height, base::Time time)
        : before_{before}, height_{height}, time_{time} {}

    /// Notes the periods that the contracts among these records declare.
    void read_contracts(const RecordDiff& changes);
    void apply(const base::EntryId& transaction, std::span<const DigestChange> changes,
               const base::WalletId& sender);
    /// Gives a record its value back if it has the same digest before and after a block.  Otherwise
    /// a writer could destroy a value without a trace in the history, by removing and adding the
    /// digest.
    void keep_unchanged(const DigestChange& change, const State& after);
    [[nodiscard]] std::shared_ptr<const Entries> take_entries();

  private:
    [[nodiscard]] std::string entry_at(const base::Hash& key) const;
    [[nodiscard]] PrivateValue value_of(const ValueId& id) const;
    const digest_entries::RecordKeys& keys_of(const RecordKey& record);
    std::optional<digest_entries::Period> period_of(const RecordKey& record,
                                                    std::string_view digest);
    /// The longest period that the collection has declared since this block, or 0.
    std::int64_t retention_since(const std::string& collection, base::Height height);

    void declare(const std::string& collection, std::int64_t seconds);
    void add(const DigestChange& change, const ValueId& id, PrivateValue value);
    /// Returns false if the value needs an entry for its period.
    bool add_first_value(const RecordKey& record, const ValueId& id,
                         const base::EntryId& transaction);
    void add_reason(const RecordKey& record, const ValueId& id, PrivateValue value);
    void restrict(const DigestChange& change, const ValueId& id);
    void remove(const DigestChange& change);
    void keep(const RecordKey& record, std::string_view member, const ValueId& id,
              std::int64_t seconds, PrivateValue& value);
    void erase(const DigestChange& change, std::string_view member);
    /// Stores the value, and sets `removed` if no record has it.
    void settle(const ValueId& id, PrivateValue value);

    const DigestIndex& before_;
    base::Height height_;
    base::Time time_;
    std::map<base::Hash, std::string, KeyOrder> changes_;
    std::map<RecordKey, digest_entries::RecordKeys> keys_;
    std::map<std::string, std::vector<digest_entries::Retention>> retentions_;  // that were read
};

}  // namespace ledger
