// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "api/request.hpp"
#include "node/serving/table_call.hpp"

namespace tables {

/// Answers `POST /v1/import/ACTION` and `POST /v1/workbook`, which docs/SPEC.md describes.  It
/// writes neither to the disk nor to the log.  This is the function for `node::Options`.
api::Response serve_table(node::TableCall& call);

}  // namespace tables
