// SPDX-License-Identifier: Apache-2.0
// The days and times that users name for lists, change logs and statements, and their time zone.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/id.hpp"
#include "base/json.hpp"
#include "lang/utc_offset.hpp"
#include "registers/register.hpp"

namespace registers {

/// A whole day, or one second.
class Moment {
  public:
    /// Takes `2027-03-31`, or a time as in RFC 3339.
    static std::optional<Moment> parse(std::string_view text);

    /// The first and the last second.  Only those of a day depend on the time zone.
    [[nodiscard]] base::Time first(lang::UtcOffset zone) const;
    [[nodiscard]] base::Time last(lang::UtcOffset zone) const;

  private:
    Moment(std::int64_t value, bool is_day) : value_{value}, is_day_{is_day} {}

    std::int64_t value_;  // days or seconds since 1970
    bool is_day_;
};

/// What Moment::parse takes, for messages and help.
inline constexpr const char* kMomentForms =
    "a date such as 2027-03-31, or a time such as 2027-03-31T12:00:00Z";

/// Returns the time zone of days, unless the user names one: the `utc_offset` of the contracts that
/// declare these collections, or of all contracts if none does.  If they differ, it is UTC.
lang::UtcOffset choose_utc_offset(const Registers& contracts,
                                  const std::vector<std::string>& collections);

/// Returns `UTC` or `UTC+02:00`.
std::string name_time_zone(lang::UtcOffset zone);
/// Returns `2027-03-31 23:59:59`.  A time outside the years 1 to 9999 gives the nearest one inside.
std::string write_local_time(base::Time time, lang::UtcOffset zone);

}  // namespace registers
