// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "base/json.hpp"

namespace certificates {

/// Returns the page that checks certificates (web/src/certificates/check).  It contains
/// `site.json`, so that a saved copy works without a server.
std::string make_check_page(const base::Json& site);

}  // namespace certificates
