// SPDX-License-Identifier: Apache-2.0
// Why the workbook of format 1 says that a private value is missing.  It overlooks that a value can
// move, so it serves only to compare the bytes of such a workbook, and must not change.
#pragma once
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "base/id.hpp"
#include "statements/fates.hpp"
#include "statements/record.hpp"
#include "statements/scope.hpp"
#include "statements/trail.hpp"

namespace statements {

class Format1Fates {
  public:
    /// The first two arguments must outlive it.  `now` is the time of the proof's block.
    Format1Fates(const Trail& trail, const Scope& scope, base::Time now)
        : trail_{trail}, scope_{scope}, now_{now} {}

    Fate explain(const std::string& key, const Secret& secret);

  private:
    using Digests = std::set<std::string>;
    struct Erasure {
        std::int64_t number = 0;
        std::vector<std::string> members;
        Digests spared;  // the record still had them
    };

    void read_trail();
    [[nodiscard]] bool is_older(base::Time time, std::int64_t seconds) const;

    const Trail& trail_;
    const Scope& scope_;
    base::Time now_;
    bool has_read_ = false;
    std::int64_t keep_seconds_ = 0;                         // the longest period
    std::map<std::string, std::vector<Erasure>> erasures_;  // by key
    /// By key: what each record had, or had handed over, one period before `now_`.
    std::map<std::string, Digests> unexpired_;
};

}  // namespace statements
