// SPDX-License-Identifier: Apache-2.0
#include "tables/registers/local_times.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <cstdlib>
#include <ctime>
#include <filesystem>
#include <system_error>

#include "text/spellings.hpp"
#include "zones/zones.hpp"

namespace tables {

text::TimeZone find_machine_zone() {
    // The C library does not know the copy of the zones in the archive.
    if (const auto name = name_machine_zone(); zones::is_known_name(name)) return zones::find(name);
    return [](std::int64_t instant) -> std::int64_t {
        const auto time = static_cast<std::time_t>(instant);
        std::tm local{};
        return ::localtime_r(&time, &local) != nullptr ? local.tm_gmtoff : 0;
    };
}

std::string name_machine_zone() {
    constexpr std::string_view kFolder = "zoneinfo/";
    std::error_code ignored;
    const char* variable = std::getenv("TZ");
    auto name = variable != nullptr
                    ? std::string{variable}
                    : std::filesystem::read_symlink("/etc/localtime", ignored).string();
    if (name.starts_with(':')) name.erase(0, 1);
    const auto folder = name.find(kFolder);
    return folder == std::string::npos ? name : name.substr(folder + kFolder.size());
}

}  // namespace tables
