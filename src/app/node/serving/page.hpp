// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string_view>

#include "api/request.hpp"

namespace node {

/// A file of the web page, or 304 if the client has it already.  The files in `web/` and the
/// documents, whose names begin with `docs/`, are part of the program.  Their content security
/// policy forbids the browser to load anything from another site and to run scripts that are part
/// of the HTML.
api::Response page(const std::string& name, std::string_view if_none_match);

}  // namespace node
