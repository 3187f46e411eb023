// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "api/endpoints.hpp"

namespace api {

/// The log of reads is for the operator, and for the managers of the node's organisation.  If the
/// node has none, it is for the admins.
Outcome list_reads(const NodeRequest& request);

}  // namespace api
