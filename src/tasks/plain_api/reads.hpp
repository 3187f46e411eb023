// SPDX-License-Identifier: Apache-2.0
// Reads flat records through the node's lists, which decide what the caller may see.  All functions
// throw Refusal.
#pragma once
#include <cstddef>
#include <string>

#include "api/request.hpp"
#include "base/json.hpp"
#include "client/lists/rows.hpp"
#include "plain_api/call.hpp"
#include "plain_api/catalog.hpp"

namespace plain_api {

/// The node holds the whole file, so that it never sends a part of a table as a success.
inline constexpr std::size_t kCsvBytesMax = 32 << 20;

struct Row {
    client::ListedRecord listed;
    base::Json flat;
};

Row read_row(const Call& call, const Table& table, const std::string& key);
/// Returns the record with its ETag.
api::Response present_record(const base::Json& flat);

api::Response answer_tables(const Call& call);
api::Response answer_list(const Call& call);
api::Response answer_record(const Call& call);

}  // namespace plain_api
