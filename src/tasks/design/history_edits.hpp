// SPDX-License-Identifier: Apache-2.0
// Gives a table a history, or notes that it needs none (lang/registers/declined_history.hpp).
#pragma once
#include <string>
#include <vector>

#include "design/edit.hpp"

namespace design {

/// These return the changed source, with the same version.  They throw tables::ImportError.
std::string decide_history(const std::string& source, const std::string& table,
                           const DecideHistory& change);
std::string decline_histories(const std::string& source, const std::vector<std::string>& tables);

}  // namespace design
