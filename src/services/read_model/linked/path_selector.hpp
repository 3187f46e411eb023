// SPDX-License-Identifier: Apache-2.0
// Finds the records that pass the paths and searches of a `read` right.  It begins at the end of
// each path, and goes back through the indexes of the references, so it reads no record that fails.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/rights/read_rights.hpp"
#include "read_model/selection.hpp"

namespace read_model {

/// Its functions throw SortKeysMissing and PrivateTermsMissing.
class PathSelector {
  public:
    /// Opens a collection with the rights of the node.
    using Opener = std::function<Collection(const std::string& name)>;

    PathSelector(const api::ReadRights& rights, Database& database, base::Height height,
                 Opener open)
        : rights_{rights}, database_{database}, height_{height}, open_{std::move(open)} {}

    /// Returns nullopt, which means all records, if the rule has no links.
    [[nodiscard]] std::optional<RecordIds> select(const Collection& collection,
                                                  const api::ReadRule& rule) const;

  private:
    [[nodiscard]] std::optional<RecordIds> select_by_paths(
        const Collection& collection, const api::ReadRule& rule,
        const std::vector<api::PathFilter>& paths) const;
    [[nodiscard]] RecordIds select_by_search(const Collection& collection,
                                             const api::ReadRule& rule,
                                             const api::SearchFilter& search) const;
    /// A certificate does not keep its record from being deleted.  Another person can then get the
    /// key, and must not get the certificates of the first one.
    [[nodiscard]] bool certifies_present_record(const Collection& certificates, std::int64_t record,
                                                const std::vector<api::PathFilter>& paths) const;
    [[nodiscard]] api::RecordOrigins read_origins(const api::TableRights& table,
                                                  const std::string& key) const;
    /// Returns the keys that the first reference of the path may have.
    [[nodiscard]] SortKeyRanges find_keys(const api::ReadRule& rule,
                                          const api::PathFilter& path) const;
    [[nodiscard]] bool may_follow(const api::ReadRule& rule, const api::ReachedColumn& column,
                                  const Collection& table, std::int64_t record) const;

    const api::ReadRights& rights_;
    Database& database_;
    base::Height height_;
    Opener open_;
};

}  // namespace read_model
