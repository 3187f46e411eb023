// SPDX-License-Identifier: Apache-2.0
// Files in tests.  They have no bytes, and their hashes follow from their name, type and size.
#pragma once
#include <cstdint>
#include <optional>
#include <string>

#include "base/json.hpp"

namespace workbench {

/// Returns the value of a public file.
base::Json make_test_file(const std::string& name, const std::string& type, std::int64_t size);
/// Moves the details of a file into its plain `secret`, unless it has one.
base::Json make_file_private(const base::Json& file);
/// Returns `file("a.pdf", "application/pdf", 100)`, or nullopt if the value is not a file.
std::optional<std::string> write_test_file(const base::Json& value);

}  // namespace workbench
