// SPDX-License-Identifier: Apache-2.0
// The wallet of a service account is a held wallet whose name has a fixed ending.  So every node
// and every reader of a statement can tell it from a person.  The ending gives no rights.
#pragma once
#include <string_view>

namespace registers {

inline constexpr std::string_view kServiceNameEnding = " (API)";

inline bool is_service_name(std::string_view name) { return name.ends_with(kServiceNameEnding); }

}  // namespace registers
