// SPDX-License-Identifier: Apache-2.0
// The responses that strangers get.  No cache may keep one, because no erasure could reach it
// there.
#pragma once
#include <string>

#include "api/request.hpp"
#include "published/selection.hpp"

namespace published {

/// Without a format, the answer is that for the preview in the web application.
api::Response answer_selection(const Publication& publication, const Extract& extract,
                               const Selection& selection);
/// It is the same for a view that is off and for one that does not exist.
api::Response answer_not_published(const Selection& selection);
/// It names no cause, because that could tell something about the node.
api::Response answer_unavailable(const Selection& selection);

api::Response answer_form_page(int status, std::string html);

}  // namespace published
