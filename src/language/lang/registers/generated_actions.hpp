// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "lang/registers/source_writer.hpp"
#include "lang/types.hpp"

namespace lang {

/// Writes an action for each right of a declared collection.  Requires: the declaration is valid.
void write_actions(const Collection& collection, const File& file, const TypeTable& types,
                   SourceWriter& out);

std::string name_action(const Right& right, const Collection& collection);

}  // namespace lang
