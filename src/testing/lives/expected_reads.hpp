// SPDX-License-Identifier: Apache-2.0
// The model of the log of reads, as docs/RIGHTS.md describes it.  It uses no code of the product.
#pragma once
#include <compare>
#include <cstddef>
#include <set>
#include <string>
#include <utility>

#include "lives/checks/checks.hpp"
#include "lives/model.hpp"

namespace lives {

struct LoggedCell {
    std::string way;
    std::string key;     // empty: any record
    std::string column;  // its id, or `@reason`

    auto operator<=>(const LoggedCell&) const = default;
};

/// What the log must and may say about the items that one user has asked for.
class ExpectedReads {
  public:
    /// kPartialUser reads by rights, kJudge nothing, and any other user everything.
    ExpectedReads(const Model& model, std::string user) : model_{model}, user_{std::move(user)} {}

    void add_record(const std::string& way, const std::string& key);
    /// Adds the inputs of the formulas of a listed record.
    void add_formulas(const std::string& key);
    /// Adds all versions with their reasons.  A unique text in the answer was sent for certain.
    void add_history(const std::string& way, const std::string& key, const std::string& answer);
    /// Adds a total of all records.  It need not show a value unless it is `required`.
    void add_total(const Column& column, bool required);

    /// Throws BrokenPromise.
    void compare(const std::set<LoggedCell>& log) const;

  private:
    [[nodiscard]] Expected expect_sent(const std::string& key, std::size_t version,
                                       const Column& column) const;
    [[nodiscard]] Expected expect_present(const std::string& key, const Column& column) const;
    void add(const LoggedCell& cell, Expected expected, bool required = true);

    const Model& model_;
    std::string user_;
    std::set<LoggedCell> required_;
    std::set<LoggedCell> allowed_;
};

}  // namespace lives
