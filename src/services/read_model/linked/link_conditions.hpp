// SPDX-License-Identifier: Apache-2.0
// Tests the conditions of a view about other records.  It reads cells as a derived column does:
// with the rights of the caller, and at the height of the query.  So a value that the caller lacks
// leaves a record undecided.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/records/queries.hpp"
#include "read_model/filters.hpp"
#include "read_model/linked/linked_tables.hpp"

namespace read_model {

/// Serves one query, which must outlive it.  `test` throws what CellReader does.
class LinkConditions {
  public:
    LinkConditions(LinkedTables& tables, const api::RecordQuery& query);

    Verdict test(std::int64_t record);

  private:
    struct Path {
        const registers::Condition* filter;
        std::vector<std::string> names;
        std::map<std::pair<std::size_t, std::string>, Verdict> known = {};  // by step and key
    };
    struct Search {
        const registers::Condition* wanted;
        std::optional<RecordIds> of_caller = {};  // they are the same for each listed record
    };

    Verdict test_path(Path& path, std::size_t step, CellReader& table, std::int64_t record);
    Verdict test_search(Search& search, std::int64_t record);
    RecordIds list_candidates(Search& search, CellReader& table, std::int64_t record);

    LinkedTables& tables_;
    CellReader& own_;
    std::vector<Path> paths_;
    std::vector<Search> searches_;
};

}  // namespace read_model
