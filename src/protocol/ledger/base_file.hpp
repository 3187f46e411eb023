// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <string_view>

#include "ledger/checked_bytes.hpp"

namespace ledger {

/// Reads a base that this node has written or checked.  All functions can throw DamagedFile.
class BaseFile {
  public:
    /// A base without records.
    BaseFile() = default;
    explicit BaseFile(CheckedBytes bytes);

    [[nodiscard]] const CheckedBytes& bytes() const { return bytes_; }
    [[nodiscard]] const BaseFooter& footer() const { return footer_; }
    /// Returns the offset of the first record whose name is not below `name`, or of their end.
    [[nodiscard]] std::uint64_t lower_bound(std::string_view name) const;
    /// Returns nullopt at the end of the records.
    [[nodiscard]] std::optional<StoredRecord> record_at(std::uint64_t offset) const;
    [[nodiscard]] std::string_view leaves_of(const Subtree& group) const;
    [[nodiscard]] StoredFork fork(std::uint64_t number) const;

  private:
    CheckedBytes bytes_;
    BaseFooter footer_;
};

}  // namespace ledger
