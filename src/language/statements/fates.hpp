// SPDX-License-Identifier: Apache-2.0
// Why a statement lacks a private value (SPEC 15, What a statement shows).
//
// The answer depends on later entries, so it takes a pass over the trail.  A statement that has all
// its values never needs it.  The maker gains by calling a withheld value erased or expired, so
// each doubt gives `withheld`.
#pragma once
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "base/id.hpp"
#include "statements/record.hpp"
#include "statements/scope.hpp"
#include "statements/trail.hpp"

namespace statements {

struct Fate {
    enum class Kind : std::uint8_t { withheld, erased, expired };
    Kind kind = Kind::withheld;
    std::int64_t erasure = 0;  // the number of its entry
};

class Fates {
  public:
    /// The first two arguments must outlive it.  `now` is the time of the proof's block.
    Fates(const Trail& trail, const Scope& scope, base::Time now)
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
    std::map<std::string, std::vector<Erasure>> erasures_;  // by key
    /// By key: what each record had, or had handed over, one period before `now_`.
    std::map<std::string, Digests> unexpired_;
};

}  // namespace statements
