// SPDX-License-Identifier: Apache-2.0
// Checks the JSON with which a client asks for an export.
#pragma once
#include <map>
#include <string_view>

#include "base/json.hpp"

namespace tables::request_checks {

using Check = bool (*)(const base::Json&);

/// Throws UsageError, which names the schema of the API, unless each member of the request has a
/// check and passes it.
void check_members(const base::Json& request, std::string_view schema,
                   const std::map<std::string_view, Check>& checks);

bool is_flag(const base::Json& value);
bool is_object(const base::Json& value);
bool is_text(const base::Json& value);
bool is_utc_offset(const base::Json& value);
bool are_texts(const base::Json& value);
/// Accepts at most 1,000 texts.
bool are_names(const base::Json& value);

}  // namespace tables::request_checks
