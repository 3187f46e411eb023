// SPDX-License-Identifier: Apache-2.0
// Which sign-offs of a record hold, and what they cover (SPEC 15, Sign-offs).  A contract can write
// any member, so only the entries of a record show who has signed what.
#pragma once
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "base/id.hpp"
#include "base/json.hpp"
#include "registers/table.hpp"
#include "statements/entry.hpp"

namespace statements {

struct SignOff {
    // These are of the signer's entry.
    std::string wallet;
    base::Time time;
    std::int64_t height = 0;
    std::int64_t number = 0;
    /// The members of the current form whose values are not those of that entry.
    std::set<std::string> uncovered = {};
};
using SignOffs = std::map<std::string, SignOff>;  // those that hold, by name

/// What the entries of one record have shown so far.
struct SignedRecord {
    SignOffs sign_offs = {};
    base::Json last = {};                         // its members without defaults
    std::map<std::string, base::Json> seen = {};  // the same for each sign-off when it was given
};

class SignOffRules {
  public:
    /// `is_format_1` gives the narrower rules that the workbook of that format has.
    explicit SignOffRules(const registers::Table& table, bool is_format_1 = false);

    [[nodiscard]] const std::set<std::string>& names() const { return names_; }
    /// Takes the next entry of a record.  `follows_gap` says that entries directly before it may
    /// have been left out.
    void advance(SignedRecord& record, const Entry& entry, bool follows_gap = false) const;

  private:
    [[nodiscard]] bool is_content(const std::string& member) const;
    [[nodiscard]] bool changes_signed(const base::Json& before, const base::Json& after) const;

    std::set<std::string> names_;
    std::vector<std::string> initial_;
    registers::Lineage renaming_;
    registers::Lineage completing_;
    bool is_format_1_;
};

/// Returns the members that differ, or that only one of two objects has.
std::vector<std::string> list_differences(const base::Json& before, const base::Json& after,
                                          bool lists_all = false);

}  // namespace statements
