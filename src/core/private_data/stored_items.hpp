// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/work_counter.hpp"
#include "hash_index/version.hpp"
#include "private_data/content.hpp"

namespace private_data {

/// The items of a Store at one moment.  It is cheap to copy, and any thread may read it.  Reading
/// throws DamagedIndex.
class StoredItems {
  public:
    struct Work {
        base::WorkCounter searches;
        base::WorkCounter decryptions;
    };

    StoredItems() = default;
    StoredItems(hash_index::Version index, std::shared_ptr<const std::vector<Party>> parties,
                std::shared_ptr<const disk::File> log, std::shared_ptr<const jose::DataKeys> keys,
                const Work& work)
        : index_{std::move(index)},
          parties_{std::move(parties)},
          log_{std::move(log)},
          keys_{std::move(keys)},
          work_{work} {}

    [[nodiscard]] std::optional<Item> find(const base::Hash& key) const;
    [[nodiscard]] std::optional<Item> find_value(const base::ValueId& id) const;
    /// Returns the items whose keys are in the group that begins with `first`.
    [[nodiscard]] std::vector<Item> find_group(const base::Hash& first) const;
    /// Reads up to `max` keys from `next` on, and advances it.  After the last key, it is nullopt.
    [[nodiscard]] std::vector<Item> list(std::optional<base::Hash>& next, std::size_t max) const;

    /// Returns nullopt if the line is damaged, or was erased after this moment.
    [[nodiscard]] std::optional<std::string> read(const Item& item) const;
    [[nodiscard]] std::optional<std::string> read_disclosure(const base::ValueId& id) const;
    /// Returns the content of the line if it is that of the item.
    [[nodiscard]] std::optional<Content> decrypt(const Item& item, std::string_view line) const;
    /// Returns the key that encrypts private values on the disk of this node.
    [[nodiscard]] const jose::Secret& disk_key() const { return keys_->store; }
    /// It counts for all moments of the store.
    [[nodiscard]] const Work& work() const { return work_; }

  private:
    hash_index::Version index_;
    std::shared_ptr<const std::vector<Party>> parties_;
    std::shared_ptr<const disk::File> log_;
    std::shared_ptr<const jose::DataKeys> keys_;
    Work work_;
};

/// The sums over all items.
struct Totals {
    std::int64_t bytes = 0;  // of their lines
    std::int64_t values = 0;
    std::int64_t need_copy = 0;
    std::int64_t deposits = 0;
    std::map<base::WalletId, std::int64_t> deposited_bytes;

    /// `sign` is 1 or -1.
    void add(const Item& item, std::int64_t sign);
    [[nodiscard]] base::Json to_json() const;
    [[nodiscard]] static Totals from_json(const base::Json& json);
};

}  // namespace private_data
