// SPDX-License-Identifier: Apache-2.0
// A contract without the port ERASE erases in another way: an action that is no correction takes
// private values out of a member, and they expire.  Such a *clearing* is no entry of its own.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "registers/table.hpp"
#include "statements/entry.hpp"

namespace statements {

class Clearings {
  public:
    /// The table must outlive it.
    explicit Clearings(const registers::Table& table) : table_{table} {}

    /// Whether the entry could be a clearing.  Records without such an entry need not be added.
    [[nodiscard]] bool may_clear(const Entry& entry) const;
    /// Takes the entries of each record with rising numbers.
    void add(const Entry& entry);
    [[nodiscard]] bool has_any() const { return !last_.empty(); }
    /// Whether a later entry has cleared the member of this digest.
    [[nodiscard]] bool follows(const Entry& entry, const DigestPlace& place) const;

  private:
    const registers::Table& table_;
    std::map<std::string, std::map<std::string, int>> counts_;  // of digests, by key and member
    /// The number of the last clearing, by key and member.
    std::map<std::pair<std::string, std::string>, std::int64_t> last_;
};

}  // namespace statements
