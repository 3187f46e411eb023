// SPDX-License-Identifier: Apache-2.0
// A contract can declare `utc_offset "-08:00";`, which says when its `today` begins.  It is a fixed
// number, because the consensus must not depend on a database of time zones.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/id.hpp"
#include "base/json.hpp"

namespace lang {

inline constexpr std::int64_t kUtcOffsetMinutesMax = std::int64_t{14} * 60;

struct UtcOffset {
    std::int64_t minutes = 0;  // east of UTC

    /// Takes `+05:30` or `-08:00`.
    static std::optional<UtcOffset> parse(std::string_view text);
    [[nodiscard]] std::string write() const;
    /// Returns the declaration with its line end, or nothing for UTC.
    [[nodiscard]] std::string write_declaration() const;

    /// A day is counted from 1970-01-01.
    [[nodiscard]] std::int64_t day_of(base::Time time) const;
    [[nodiscard]] base::Time start_of(std::int64_t day) const;
};

/// `contract` is the payload of its token, or its record.  An invalid offset counts as UTC.
UtcOffset read_utc_offset(const base::Json& contract);

}  // namespace lang
