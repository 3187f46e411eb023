// SPDX-License-Identifier: Apache-2.0
// The files `inbox.X.closed` say what has become of each entry, so that the number on a receipt
// still finds it.  X is the first character of the number.  They have no answers.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"
#include "inbox/entry.hpp"
#include "ledger/state.hpp"

namespace inbox {

/// How and when entries have left the inbox.
struct Closing {
    enum class Outcome : std::uint8_t { accepted, rejected, expired };

    Outcome outcome;
    base::Time time;
    std::vector<ledger::RecordKey> written = {};  // by the transaction that has accepted one
};

/// Requires: the numbers begin with the same character.  Throws std::system_error.
void note_closed(const std::string& home, const Entries& entries, const Closing& closing);

/// Returns a ClosedEntry of openapi/schemas.json.  Throws std::system_error.
std::optional<base::Json> find_closed(const std::string& home, const std::string& number);

}  // namespace inbox
