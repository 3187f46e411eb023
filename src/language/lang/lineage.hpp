// SPDX-License-Identifier: Apache-2.0
// What a version of a contract inherits from the earlier ones, because its source does not say it.
// The description of a contract of generation 4 has all that its code has inherited.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "base/json.hpp"

namespace lang {

class CollectionLineage {
  public:
    /// Adds the description of the collection in the next version.  It can be any JSON.
    void add_version(const base::Json& entry);

    /// By present or removed member of the last version: up to 64 other names under which its
    /// column was stored, the newest first, apart from those in its `was`.
    [[nodiscard]] base::Json describe_predecessors() const;
    /// Returns what a record without this member has shown so far, or null.
    [[nodiscard]] const base::Json* find_default(const std::string& member) const;

  private:
    using Names = std::vector<std::string>;
    [[nodiscard]] Names list_earlier_names(const std::string& member) const;

    std::map<std::string, Names> earlier_;  // by any name: those whose values it has taken over
    std::map<std::string, Names> members_;  // present and removed ones, with their `was`
    std::map<std::string, base::Json> defaults_;  // by any name
};

using Lineage = std::map<std::string, CollectionLineage>;  // by collection

/// Adds the token or the record of a contract to the lineage of the versions before it.
Lineage read_lineage(const base::Json& contract, Lineage earlier = {});

}  // namespace lang
