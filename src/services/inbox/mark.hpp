// SPDX-License-Identifier: Apache-2.0
// The *mark* ties a transaction to the entry that it accepts.  It is whitespace at the end of the
// payload, which the consensus rules ignore (HTTP.md, "The inbox").
//
// A mark has a part for the entry and a part for the wallet.  So a participant who sees the mark in
// a refused transaction cannot use it to make the node delete the entry.
#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "base/id.hpp"

namespace inbox {

/// Returns a text such as `7KQ2-M9XD-41TB`.
std::string derive_number(std::string_view secret);
/// Returns the number that a person means, in any case and with or without dashes.
std::optional<std::string> read_number(std::string_view typed);
std::string make_mark(std::string_view secret, const base::WalletId& wallet);

struct Mark {
    std::string text;
    std::string number;  // of its entry
};
/// Takes any text, and decodes only the end of the payload.
std::optional<Mark> find_mark(std::string_view token);

}  // namespace inbox
