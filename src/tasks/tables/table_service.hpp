// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "api/request.hpp"
#include "tables/table_call.hpp"

namespace tables {

/// Answers `POST /v1/import/ACTION` and `POST /v1/workbook`, which docs/HTTP.md describes.  It
/// writes neither to the disk nor to the log.
api::Response serve_table(TableCall& call);

/// Runs any service of this kind.  It answers a client::UsageError with 400 and a
/// client::RefusedError with 409, so that no refusal looks like a failure of the node.
api::Response report_refusals(const std::function<api::Response()>& serve);

}  // namespace tables
