// SPDX-License-Identifier: Apache-2.0
// Finds the wordings and the buttons from which a version of a contract would take something.
// docs/BEHAVIOUR.md defines their stored form.  A program can store any text, so any is accepted.
#pragma once
#include <functional>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "registers/register.hpp"
#include "registers/sentence.hpp"

namespace registers {

/// Returns the stored records of a collection, which has the name of its contract.
using ReadOfficeRecords = std::function<base::Json::Array(const std::string& collection)>;

/// Returns a sentence for each column, choice or view that `after` removes, and that is in use.
std::vector<Sentence> describe_office_losses(const Register& before, const Register& after,
                                             const ReadOfficeRecords& read);

}  // namespace registers
