// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "base/json.hpp"

namespace registers {

struct Label {
    std::string language;  // empty: for all languages that have none of their own
    std::string subject;   // as in SPEC, such as COLLECTION.PATH=CHOICE, but not escaped
    std::string text;
};

/// Returns the labels of a contract whose subjects begin with `prefix`, sorted by their language.
std::vector<Label> list_labels(const base::Json& contract, const std::string& prefix);

}  // namespace registers
