// SPDX-License-Identifier: Apache-2.0
// What the declaration `certificate` means, and whether it makes sense (docs/CONTRACTS.md).
#pragma once
#include <expected>
#include <string>

#include "base/json.hpp"
#include "lang/syntax.hpp"

namespace lang {

/// Returns the name of the generated collection that lists the issued certificates.
std::string name_issued_collection(const Certificate& certificate);

/// Returns the member `certificate` in the description of its collection, or the first mistake.
/// Requires: the collections of the file have their types.
std::expected<base::Json, Diagnostic> describe_certificate(const Certificate& certificate,
                                                           const File& file);

}  // namespace lang
