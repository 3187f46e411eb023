// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "api/request.hpp"
#include "tables/table_call.hpp"

namespace design {

// These answer `POST /v1/design/…`, which docs/HTTP.md describes.  They write neither to the disk
// nor to the log.
api::Response serve_proposal(const tables::TableCall& call);
api::Response serve_compiler(const tables::TableCall& call);
api::Response serve_cells(const tables::TableCall& call);
api::Response serve_values(const tables::TableCall& call);

}  // namespace design
