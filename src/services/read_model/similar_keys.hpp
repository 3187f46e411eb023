// SPDX-License-Identifier: Apache-2.0
// Finds keys by their look.  The file keeps the keys of deleted and undone records too.
#pragma once
#include <string>
#include <vector>

#include "ledger/state.hpp"
#include "read_model/sqlite.hpp"

namespace read_model {

/// Returns the keys of all collections that are the text, and up to 20 that only look like it.
std::vector<ledger::RecordKey> list_similar_keys(Database& database, const std::string& text);

/// Whether the text is a key in a collection that has another key with the same normal form.
bool is_one_of_two_keys(Database& database, const std::string& text);

}  // namespace read_model
