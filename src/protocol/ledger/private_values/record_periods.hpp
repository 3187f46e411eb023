// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string_view>

#include "ledger/private_values/digest_index.hpp"
#include "ledger/private_values/index_entries.hpp"

namespace ledger {

/// Finds the values of one record.  It reads the entry that they share only once.
class RecordPeriods {
  public:
    using Period = digest_entries::Period;

    /// The index must outlive it.
    RecordPeriods(const DigestIndex& index, const RecordKey& record);

    [[nodiscard]] std::optional<Period> find_last(std::string_view digest) const;
    /// Returns nullopt if the record did not have the digest after this block, or only a copy of
    /// it.
    [[nodiscard]] std::optional<Period> find(std::string_view digest, base::Height height) const;
    [[nodiscard]] std::optional<ValueId> find_id(std::string_view digest,
                                                 base::Height height) const;

  private:
    const DigestIndex* index_;
    digest_entries::RecordKeys keys_;
    std::optional<digest_entries::FirstValues> first_;
};

}  // namespace ledger
