// SPDX-License-Identifier: Apache-2.0
// Answers the requests below /v1/inbox.  An entry that the caller may not see has no effect on
// them, apart from filling the inbox.
#pragma once
#include "api/records/queries.hpp"
#include "api/services/inbox_endpoints.hpp"

namespace inbox {

class Inbox;

/// The inbox must outlive the query.
api::Query make_query(Inbox& entries, api::InboxRequest what, const api::Request& request);

}  // namespace inbox
