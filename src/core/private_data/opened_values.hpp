// SPDX-License-Identifier: Apache-2.0
// The present private values of a collection, in memory.
//
// Reading a value from the disk takes three searches and a decryption.  The read model does that
// once for its search index, and keeps the result here.  A value is kept only if it belongs to one
// record, and is not restricted to organisations.  So its rights follow from its collection, and
// only a change of its record can end it.
#pragma once
#include <cstddef>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "ledger/private_values/digests.hpp"

namespace private_data {

struct OpenedValue {
    std::string digest;
    std::string disclosure;
    base::EntryId transaction;
    base::Height since;  // the record has had it after this block and all later ones

    [[nodiscard]] static bool can_keep(const ledger::PrivateValue& value);
    /// Returns what the ledger knows about it, apart from its sender.
    [[nodiscard]] ledger::PrivateValue describe(const std::string& collection) const;
};

/// The values of one record.
class OpenedRecord {
  public:
    OpenedRecord() = default;
    explicit OpenedRecord(std::vector<OpenedValue> values) : values_{std::move(values)} {}
    /// Returns null if the value is not in memory.
    [[nodiscard]] const OpenedValue* find(std::string_view digest) const;

  private:
    std::vector<OpenedValue> values_;
};

/// A digest is longer than most values, so this class keeps only its place in the record.
class OpenedValues {
  public:
    /// Keeps nothing if it would then need more than `bytes_max`.  Requires: it lacks the key.
    void put(const std::string& key, std::string_view text, const OpenedRecord& values,
             std::size_t bytes_max);
    /// Requires: `text` is the one that `put` has got.
    [[nodiscard]] OpenedRecord find(const std::string& key, std::string_view text) const;
    /// Removes the record.  It computes the digests again.
    OpenedRecord take(const std::string& key);
    [[nodiscard]] std::size_t count_bytes() const { return bytes_; }

  private:
    std::unordered_map<std::string, std::string> records_;  // by key
    std::size_t bytes_ = 0;
};

}  // namespace private_data
