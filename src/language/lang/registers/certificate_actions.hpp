// SPDX-License-Identifier: Apache-2.0
// The collections and actions that a certificate generates.  docs/SPEC.md lists them, and
// its clients derive their names from that of the certified collection.
#pragma once
#include <string>

#include "lang/registers/source_writer.hpp"
#include "lang/types.hpp"

namespace lang {

/// Adds the collections to the file and returns their source.  Writes the actions to `out`.
/// Requires: `describe_certificate` accepts the certificate.
std::string expand_certificate(const Certificate& certificate, File& file, TypeTable& types,
                               SourceWriter& out);

}  // namespace lang
