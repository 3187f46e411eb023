// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>

namespace text {

/// Returns bytes whose order is that of the Unicode collation for no particular language, with
/// numbers by value: `CAL-2` comes before `CAL-10`.  None of them is zero.  Different texts can
/// have the same key, such as `7` and `007`.  Any thread may call it.
std::string collation_key(std::string_view utf8);

/// Names the library and the data on which all results of this module depend.
std::string describe_icu_version();

}  // namespace text
