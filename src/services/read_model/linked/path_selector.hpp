// SPDX-License-Identifier: Apache-2.0
// Finds the records that pass the paths of a `read` right.  It begins at the end of each path, and
// goes back through the indexes of the references, so it reads no record that fails.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "api/rights/read_rights.hpp"
#include "read_model/selection.hpp"

namespace read_model {

/// Its functions throw SortKeysMissing and PrivateTermsMissing.
class PathSelector {
  public:
    /// Opens a collection with the rights of the node.
    using Opener = std::function<Collection(const std::string& name)>;

    PathSelector(const api::ReadRights& rights, base::Height height, Opener open)
        : rights_{rights}, height_{height}, open_{std::move(open)} {}

    /// Returns nullopt, which means all records, if the rule has no path.
    [[nodiscard]] std::optional<RecordIds> select(const Collection& collection,
                                                  const api::ReadRule& rule) const;

  private:
    /// Returns the keys that the first reference of the path may have.
    [[nodiscard]] SortKeyRanges find_keys(const api::ReadRule& rule,
                                          const api::PathFilter& path) const;
    [[nodiscard]] bool may_follow(const api::ReadRule& rule, const api::ReachedColumn& column,
                                  const Collection& table, std::int64_t record) const;

    const api::ReadRights& rights_;
    base::Height height_;
    Opener open_;
};

}  // namespace read_model
