// SPDX-License-Identifier: Apache-2.0
#include "zones/zones.hpp"

#include <cctz/time_zone.h>

#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <sstream>
#include <system_error>
#include <utility>
#include <vector>

#include "log/notes.hpp"
#include "os/own_program.hpp"
#include "os/whole_file.hpp"

namespace zones {

namespace {

constexpr std::size_t kListBytesMax = 4 << 20;  // tzdata.zi has about 110 kB

/// Returns an empty text if the folder has no list that this user may read.
std::string read_list(const std::filesystem::path& folder) try {
    return os::read_file(folder / "tzdata.zi", kListBytesMax).value_or("");
} catch (const std::system_error&) {
    return {};
}

std::string read_version(std::string_view list) {
    constexpr std::string_view kPrefix = "# version ";
    if (!list.starts_with(kPrefix)) return {};
    return std::string{list.substr(kPrefix.size(), list.find('\n') - kPrefix.size())};
}

/// Reads the lines `Z NAME …` and `L TARGET NAME`.  Debian 13 has no files for the older links.
std::map<std::string, std::string, std::less<>> list_files(const std::string& list) {
    std::map<std::string, std::string, std::less<>> files;
    std::istringstream lines{list};
    for (std::string line; std::getline(lines, line);) {
        const bool is_link = line.starts_with("L ");
        if (!is_link && !line.starts_with("Z ")) continue;
        std::string file;
        std::string next;
        std::istringstream{line.substr(2)} >> file >> next;
        files.emplace(is_link ? next : file, file);
    }
    return files;
}

}  // namespace

std::vector<std::filesystem::path> list_folders(const char* chosen) {
    if (chosen != nullptr && *chosen != '\0') {
        if (!read_version(read_list(chosen)).empty()) return {chosen};
        logging::write_note("warning: The folder in TZDIR has no file tzdata.zi, so jotchain takes "
                            "the time zones from the usual place.");
    }
    std::vector<std::filesystem::path> folders{"/usr/share/zoneinfo"};
    if (const auto archive = os::archive_folder()) folders.push_back(*archive / "share/zoneinfo");
    return folders;
}

Database::Database(std::span<const std::filesystem::path> folders) {
    for (const auto& folder : folders) {
        const auto list = read_list(folder);
        auto version = read_version(list);
        if (version <= version_) continue;
        folder_ = std::filesystem::absolute(folder);  // cctz would look for another path in $TZDIR
        version_ = std::move(version);
        files_ = list_files(list);
    }
    if (files_.empty())
        logging::write_note("warning: This machine has no rules of time zones, so jotchain uses "
                            "older ones, and a time can be an hour wrong. Install tzdata.");
}

text::TimeZone Database::find(std::string_view name) const {
    if (!text::has_form_of_zone_name(name)) return text::find_icu_zone(name);
    if (auto zone = load_listed(name)) return zone;
    // ICU has names that the tz database has given up, such as US/Pacific-New and SystemV/EST5.
    for (const auto& alias : text::list_icu_aliases(name))
        if (auto zone = load_listed(alias)) return zone;
    return text::find_icu_zone(name);
}

text::TimeZone Database::load_listed(std::string_view name) const {
    const auto listed = files_.find(name);
    cctz::time_zone zone;
    if (listed == files_.end() || !cctz::load_time_zone(folder_ / listed->second, &zone)) return {};
    return [zone](std::int64_t instant) -> std::int64_t {
        return zone.lookup(std::chrono::sys_seconds{std::chrono::seconds{instant}}).offset;
    };
}

text::TimeZone find(std::string_view name) {
    if (name.empty()) return {};  // a register without a zone needs no list
    static const Database database{list_folders(std::getenv("TZDIR"))};
    return database.find(name);
}

bool is_known_name(std::string_view name) {
    return text::has_form_of_zone_name(name) && find(name);
}

}  // namespace zones
