// SPDX-License-Identifier: Apache-2.0
// Follows the member `next` through the pages of a list.
#pragma once
#include <functional>
#include <string>

#include "base/json.hpp"

namespace client {

/// Gets "" for the first page, and "&after=NEXT" for each further one.
using RequestPage = std::function<base::Json(const std::string& after)>;

/// Calls `request` as long as it returns a page with `next`.  Throws RefusedError if the node
/// repeats its pages.
void for_each_page(const RequestPage& request);

/// Also gives each page to `use`, which returns false to stop.  With `reads_ahead`, the next
/// request runs on another thread meanwhile, so the node and the client work at the same time. Only
/// one request runs at a time.
void for_each_page(const RequestPage& request, const std::function<bool(base::Json& page)>& use,
                   bool reads_ahead);

}  // namespace client
