// SPDX-License-Identifier: Apache-2.0
#include "read_log/day_files.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <filesystem>

#include "contract/formats.hpp"

namespace read_log {

std::int64_t day_of(base::Time time) { return time.seconds / contract::kSecondsPerDay; }

std::string name_day_file(std::int64_t day) {
    return std::string{kFolder} + '/' + contract::write_date(day).value_or("") + ".log";
}

std::optional<std::int64_t> parse_day_file(std::string_view name) {
    const auto file = name.substr(name.find('/') + 1);
    const auto day = contract::parse_date(file.substr(0, file.find('.')));
    return day && name == name_day_file(*day) ? day : std::nullopt;
}

std::optional<base::Time> read_line_time(std::string_view line) {
    constexpr std::string_view kStart = R"({"at":)";
    if (!line.starts_with(kStart) || !line.ends_with("}\n")) return std::nullopt;
    base::Time time;
    const auto result = std::from_chars(line.begin() + kStart.size(), line.end(), time.seconds);
    return result.ec == std::errc{} ? std::optional{time} : std::nullopt;
}

std::vector<std::int64_t> list_days(const std::string& home) {
    const auto folder = std::filesystem::path{home} / kFolder;
    std::vector<std::int64_t> days;
    if (!std::filesystem::is_directory(folder)) return days;
    for (const auto& entry : std::filesystem::directory_iterator{folder})
        if (const auto day = parse_day_file((kFolder / entry.path().filename()).string()))
            days.push_back(*day);
    std::ranges::sort(days);
    return days;
}

os::File open_day_file(const std::string& home, std::int64_t day) {
    const auto path = home + '/' + name_day_file(day);
    auto file = os::File::try_open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK);
    if (!file.is_open() && errno != ENOENT) os::throw_errno(path);
    return file;
}

std::int64_t measure_file(const os::File& file) {
    const auto size = ::lseek(file.descriptor(), 0, SEEK_END);
    if (size < 0) os::throw_errno("Cannot read the log of reads");
    return size;
}

std::string read_range(const os::File& file, std::int64_t begin, std::int64_t end) {
    std::string text(static_cast<std::size_t>(end - begin), '\0');
    const auto count = ::pread(file.descriptor(), text.data(), text.size(), begin);
    if (count < 0) os::throw_errno("Cannot read the log of reads");
    text.resize(static_cast<std::size_t>(count));
    return text;
}

std::int64_t find_line_start(const os::File& file, std::int64_t end) {
    constexpr std::int64_t kStepBytes = 4'096;
    while (end > 0) {
        const auto begin = std::max<std::int64_t>(0, end - kStepBytes);
        if (const auto at = read_range(file, begin, end).rfind('\n'); at != std::string::npos)
            return begin + static_cast<std::int64_t>(at) + 1;
        end = begin;
    }
    return 0;
}

bool ends_with_line(const os::File& file) {
    const auto size = measure_file(file);
    return size > 0 && read_range(file, size - 1, size) == "\n";
}

}  // namespace read_log
