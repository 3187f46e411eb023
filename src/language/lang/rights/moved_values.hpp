// SPDX-License-Identifier: Apache-2.0
// A record keeps a private value as long as it has the digest, in whatever member.  So a writer
// could put the digest of a hidden column into one that it may read.  `PUT` refuses a copy, and the
// code that is generated here refuses a move.
#pragma once
#include "lang/registers/source_writer.hpp"

namespace lang {

/// Writes the statements of `update` that compare `_old` with `_stored`, which has the changes.
void write_moved_values_check(const Collection& collection, const File& file, SourceWriter& out);
/// Writes the function that they call, if the file needs it.
void write_value_tracker(const File& file, SourceWriter& out);

}  // namespace lang
