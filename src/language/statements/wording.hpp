// SPDX-License-Identifier: Apache-2.0
// The language and the time zone of the texts for people, and how a stranger's text appears in
// them.
//
// Only the statement's own remarks are in square brackets.  A text that could be mistaken for one,
// or for a further line or value, gets quotation marks.
#pragma once
#include <string>
#include <string_view>

#include "base/id.hpp"
#include "lang/utc_offset.hpp"

namespace statements {

struct Wording {
    bool is_german = false;
    lang::UtcOffset zone;

    [[nodiscard]] const char* choose(const char* english, const char* german) const {
        return is_german ? german : english;
    }
    /// Returns a text such as `2027-03-31 23:59:59 UTC+02:00`.
    [[nodiscard]] std::string write_time(base::Time time) const;
};

/// For a text that has a cell of its own.
std::string guard_cell(std::string_view text);
/// For a text beside others.  The result is one line.
std::string guard_phrase(std::string_view text);

}  // namespace statements
