// SPDX-License-Identifier: Apache-2.0
// Finds the wordings of letters that a version of a contract would leave without a column.
// docs/BEHAVIOUR.md defines their stored form.  A program can store any text, so any is accepted.
#pragma once
#include <vector>

#include "base/json.hpp"
#include "registers/register.hpp"
#include "registers/sentence.hpp"

namespace registers {

/// The collection of contracts/documents/documents.jot.
inline constexpr const char* kWordingsCollection = "document_wordings";

/// Returns a sentence for each column that `after` removes, and that a wording uses.  `wordings`
/// are stored records.
std::vector<Sentence> describe_broken_wordings(const Register& before, const Register& after,
                                               const base::Json::Array& wordings);

}  // namespace registers
