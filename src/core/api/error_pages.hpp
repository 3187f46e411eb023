// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <string_view>

#include "api/endpoints.hpp"

namespace api {

/// The sections of docs/ERRORS.md that explain an error, by its code.
const std::map<std::string_view, std::string_view>& error_pages();

/// Returns the page to which the member `type` of a problem document refers.
Response get_error_page(const ChainRequest& request);

}  // namespace api
