// SPDX-License-Identifier: Apache-2.0
// The running numbers that no entry has (SPEC 15, Gaps).  A record that one transaction creates and
// deletes uses up a number, and leaves no entry.
#pragma once
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "statements/scope.hpp"

namespace statements {

struct NumberGap {
    std::string range;  // the organisation and the year, as far as the keys have them
    std::int64_t first = 0;
    std::int64_t last = 0;
};

class NumberGaps {
  public:
    /// The scope must outlive it.
    explicit NumberGaps(const Scope& scope) : scope_{scope} {}

    void add_key(std::string_view key);
    [[nodiscard]] std::vector<NumberGap> list() const;

  private:
    const Scope& scope_;
    std::map<std::string, std::set<std::int64_t>> numbers_;  // by range
};

}  // namespace statements
