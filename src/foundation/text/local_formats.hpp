// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace text {

/// Writes values as a browser does for the readers of one locale.  The results can differ between
/// versions of ICU, so no program should read them.  Only one thread may use it.
class LocalFormats {
  public:
    /// Takes names such as `en_GB` and `Europe/Berlin`.  An unknown zone counts as UTC.
    LocalFormats(const char* locale, std::string_view time_zone);
    ~LocalFormats();
    LocalFormats(const LocalFormats&) = delete;
    LocalFormats& operator=(const LocalFormats&) = delete;

    [[nodiscard]] std::string write_date(std::int64_t days_since_1970) const;
    /// Names the offset of the zone, and leaves out 0 seconds.
    [[nodiscard]] std::string write_time(std::int64_t seconds_since_1970) const;
    /// Keeps all digits.  Requires: the text is a number with a point, such as `-1234.50`.
    [[nodiscard]] std::string write_decimal(const std::string& decimal) const;
    /// Returns, for example, `A, B and C`.
    [[nodiscard]] std::string write_list(const std::vector<std::string>& items) const;

  private:
    struct Formatters;
    std::unique_ptr<Formatters> formatters_;
};

}  // namespace text
