// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/work_counter.hpp"
#include "ledger/private_values/digests.hpp"
#include "ledger/private_values/layered_map.hpp"

namespace ledger {

struct Receipt;

/// The entries of a DigestIndex up to a saved block.  They never change, and any thread may read
/// them.  The functions throw DamagedFile.
class SavedDigests {
  public:
    virtual ~SavedDigests() = default;
    /// Returns an empty text if there is no such entry.
    [[nodiscard]] virtual std::string find(const base::Hash& key) const = 0;
    /// See DigestIndex::list_values.
    [[nodiscard]] virtual std::vector<ValueId> list_values(const ValueId& from,
                                                           std::size_t max) const = 0;
};

/// All private values of a chain, and which record had which of them at each height.  Only the
/// entries of unsaved blocks are in memory.  Cheap to copy, and a change does not affect the
/// copies.
class DigestIndex {
  public:
    DigestIndex() = default;
    explicit DigestIndex(std::shared_ptr<const SavedDigests> saved) : saved_{std::move(saved)} {}

    /// Adds the values of a pending transaction.
    void apply(const base::EntryId& transaction, std::span<const DigestChange> changes,
               base::Time time, const base::WalletId& sender = {});
    /// Adds the next block.  `after` is the state after it.
    void add_block(base::Height height, base::Time time, const std::vector<Receipt>& receipts,
                   const State& after);
    /// Returns the same index on another copy of the one to which `add_block` has added a block.
    [[nodiscard]] DigestIndex moved_onto(DigestIndex parent) const;

    /// Encodes the entries that the last call of `add_block` has changed.  Empty if there are none.
    [[nodiscard]] std::string encode_last_block() const;
    /// `entry` lies in the encoded bytes.  It replaces any earlier one with this key.
    using EntryVisitor =
        std::function<void(const base::Hash& key, std::string_view entry, bool is_value)>;
    /// Reads the result of `encode_last_block`.  Throws DamagedFile if the bytes end too early.
    static void for_each_entry(std::string_view bytes, const EntryVisitor& visit);

    /// Returns nullopt if no record has ever had or kept the value.
    [[nodiscard]] std::optional<PrivateValue> find(const ValueId& id) const;
    /// Returns nullopt if the record does not have the digest, or has only a copy of it.
    [[nodiscard]] std::optional<ValueId> find_id(const RecordKey& record,
                                                 std::string_view digest) const;
    /// The same for the record as it was after the block at this height.
    [[nodiscard]] std::optional<ValueId> find_id(const RecordKey& record, std::string_view digest,
                                                 base::Height height) const;
    /// Returns the values that the record has ever kept of this member, also erased ones.
    [[nodiscard]] std::vector<ValueId> list_kept(const RecordKey& record,
                                                 std::string_view member) const;
    /// Returns the first `max` ids that are not below `from`, in order.
    [[nodiscard]] std::vector<ValueId> list_values(const ValueId& from, std::size_t max) const;
    /// Counts the searches for an entry in this index and in all its copies.
    [[nodiscard]] std::int64_t count_searches() const { return searches_.count(); }

  private:
    friend class RecordPeriods;
    class Editor;
    using Entries = LayeredMap::Entries;

    [[nodiscard]] std::string find_entry(const base::Hash& key) const;
    void add_entries(std::shared_ptr<const Entries> added);

    std::shared_ptr<const SavedDigests> saved_;  // may be null
    LayeredMap unsaved_;
    std::shared_ptr<const Entries> last_block_;  // null if it has changed nothing
    base::WorkCounter searches_;
};

}  // namespace ledger
