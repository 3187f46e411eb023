// SPDX-License-Identifier: Apache-2.0
// Reads the lines of data format 1, which releases up to 0.4.0 and their backups have.
#pragma once
#include <optional>
#include <string_view>

#include "private_data/content.hpp"

namespace private_data {

bool is_old_line(std::string_view line);
/// Returns nullopt if the line is damaged.  Requires: `is_old_line`.
std::optional<Content> decrypt_old_line(std::string_view line, const jose::DataKeys& keys);

}  // namespace private_data
