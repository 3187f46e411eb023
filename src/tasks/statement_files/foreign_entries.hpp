// SPDX-License-Identifier: Apache-2.0
// Chooses the entries of other owners that the statement of one owner shows: those that name this
// owner, and those that prove the sign-offs of its rows.
#pragma once
#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "statements/entry.hpp"
#include "statements/scope.hpp"
#include "statements/sign_offs.hpp"

namespace statement_files {

class ForeignEntries {
  public:
    /// The scope must outlive it.
    explicit ForeignEntries(const statements::Scope& scope)
        : scope_{scope}, rules_{scope.description} {}

    [[nodiscard]] bool may_choose() const {
        return scope_.owner && (!scope_.parties.empty() || !rules_.names().empty());
    }
    /// Takes each entry of the trail.  It can choose an earlier one.
    void add(const statements::Entry& entry);
    [[nodiscard]] bool is_chosen(std::int64_t number) const { return chosen_.contains(number); }

  private:
    struct Row {
        statements::SignedRecord signing;
        bool is_named = false;
    };

    const statements::Scope& scope_;
    statements::SignOffRules rules_;
    std::map<std::string, Row> rows_;  // by key
    std::set<std::int64_t> chosen_;
};

}  // namespace statement_files
