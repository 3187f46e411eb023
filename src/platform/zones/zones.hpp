// SPDX-License-Identifier: Apache-2.0
// Finds the rules of time zones in the tz database of this machine.  Any thread may call these
// functions.  A process reads the list of names and each zone only once.
#pragma once
#include <filesystem>
#include <functional>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "text/time_zones.hpp"

namespace zones {

/// A folder like /usr/share/zoneinfo, whose file tzdata.zi lists the names.
class Database {
  public:
    /// Takes the folder that has the newest version.  Without one, it warns, and has ICU's rules.
    explicit Database(std::span<const std::filesystem::path> folders);

    /// Takes `Europe/Berlin`, `UTC`, `+01:00` or `UTC+01:00`.  The result is empty for other names.
    /// Names come from requests, so only a listed one becomes a path.
    [[nodiscard]] text::TimeZone find(std::string_view name) const;

  private:
    [[nodiscard]] text::TimeZone load_listed(std::string_view name) const;

    std::filesystem::path folder_;
    std::string version_;                                    // such as 2026a
    std::map<std::string, std::string, std::less<>> files_;  // by the name of a zone or a link
};

/// Returns the chosen folder if it has a list.  Otherwise returns the system's folder and the copy
/// in the portable archive.  `chosen` may be null.
std::vector<std::filesystem::path> list_folders(const char* chosen);

/// Calls Database::find for the folders of $TZDIR.
text::TimeZone find(std::string_view name);

/// Whether it is `UTC`, or a name such as `Europe/Berlin` that this machine knows.
bool is_known_name(std::string_view name);

}  // namespace zones
