// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string_view>

#include "sheets/sheet.hpp"

namespace sheets {

/// Reads a CSV file (RFC 4180) in any encoding.  Throws `Refusal`.
Sheet read_csv(std::string_view bytes, const ReadOptions& options);

}  // namespace sheets
