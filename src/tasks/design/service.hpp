// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "api/request.hpp"
#include "tables/table_call.hpp"

namespace design {

/// Answers `POST /v1/design/…`, which docs/SPEC.md describes, and passes other calls to
/// `tables::serve_table`.  It writes neither to the disk nor to the log.
api::Response serve(tables::TableCall& call);

}  // namespace design
