// SPDX-License-Identifier: Apache-2.0
// An *extract* is a copy of what a view publishes, and of nothing else.  It has no keys, heights or
// other columns, and its order follows from its own values.
//
// Nothing that a stranger sends takes part in making it.  Search, order, filters and pages then
// work on the extract alone.  So no count, error or duration can tell about unpublished values,
// which the indexes of the read model mix with the published ones.
#pragma once
#include <cstddef>
#include <cstdint>
#include <expected>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "api/records/queries.hpp"
#include "api/service_requests.hpp"
#include "base/json.hpp"
#include "published/publication.hpp"
#include "registers/table.hpp"

namespace published {

/// Of the records that meet the conditions on public columns.
inline constexpr std::int64_t kRecordsMax = 50'000;
/// Of all published records as JSON.
inline constexpr std::size_t kExtractBytesMax = 16 << 20;

struct Row {
    base::Json::Array values = {};  // null if one is empty, erased, closed or not on this node
    std::vector<std::string> sort_keys = {};
    std::string words = {};  // each is between spaces
};

struct Extract {
    registers::Table table = {};  // its columns have only their paths, kinds and labelled choices
    std::vector<Row> rows = {};   // sorted by their first value, and so on
    /// By their roots in hexadecimal.  A cell has the path at which the node serves its picture.
    std::map<std::string, api::Picture> pictures = {};
    std::set<std::string> picture_columns = {};
};

/// The error is a sentence for a manager.
using ExtractOrError = std::expected<Extract, std::string>;

/// Requires: the publication has no obstacle.  `reads` may be null.
ExtractOrError make_extract(const Publication& publication, api::Queries& queries,
                            const engine::View& node, const std::shared_ptr<api::ReadNotes>& reads);

}  // namespace published
