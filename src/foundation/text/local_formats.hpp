// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "text/time_zones.hpp"

namespace text {

/// Writes values as a browser does for the readers of one locale.  The results can differ between
/// versions of ICU, so no program should read them.  Only one thread may use it.
class LocalFormats {
  public:
    /// Takes a name such as `en_GB`.
    explicit LocalFormats(const char* locale);
    ~LocalFormats();
    LocalFormats(const LocalFormats&) = delete;
    LocalFormats& operator=(const LocalFormats&) = delete;

    [[nodiscard]] std::string write_date(std::int64_t days_since_1970) const;
    /// Names the offset of the zone, and leaves out 0 seconds.  An empty zone counts as UTC.
    [[nodiscard]] std::string write_time(std::int64_t seconds_since_1970,
                                         const TimeZone& zone) const;
    /// Keeps all digits.  Requires: the text is a number with a point, such as `-1234.50`.
    [[nodiscard]] std::string write_decimal(const std::string& decimal) const;
    /// Returns, for example, `A, B and C`.
    [[nodiscard]] std::string write_list(const std::vector<std::string>& items) const;

  private:
    struct Formatters;
    std::unique_ptr<Formatters> formatters_;
};

}  // namespace text
