// SPDX-License-Identifier: Apache-2.0
// A Record as bytes that only this process reads.
#pragma once
#include <string>
#include <string_view>

#include "statements/record.hpp"

namespace statements {

std::string pack_record(const Record& record);
/// Requires: the bytes begin with a result of `pack_record`.
Record unpack_record(std::string_view bytes);

}  // namespace statements
