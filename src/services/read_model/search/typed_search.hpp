// SPDX-License-Identifier: Apache-2.0
// A table shows dates, times and numbers in another spelling than the ledger has.  So a search also
// reads its words by the type of each column, as an import reads a cell.
#pragma once

#include <string>
#include <vector>

#include "read_model/filters.hpp"
#include "registers/table.hpp"
#include "text/time_zones.hpp"

namespace read_model {

/// A record matches if it has all these words, or passes one of the filters.
struct SearchPart {
    std::string words;
    std::vector<SortKeyFilter> filters = {};
};

/// A record must match all parts.
std::vector<SearchPart> split_search(const std::string& search, const registers::Table& table,
                                     const text::TimeZone& zone);

}  // namespace read_model
