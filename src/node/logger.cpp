// SPDX-License-Identifier: Apache-2.0
#include "node/logger.hpp"

#include <fcntl.h>
#include <fmt/chrono.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <chrono>
#include <cstdio>
#include <system_error>

#include "base/invisible.hpp"

namespace node {

namespace {

constexpr std::array<const char*, 5> kLevelNames{"error", "warning", "info", "debug", "trace"};

constexpr std::int64_t kLogBytesMax = 16 << 20;

std::int64_t milliseconds_now() {
    using namespace std::chrono;
    return duration_cast<milliseconds>(system_clock::now().time_since_epoch()).count();
}

}  // namespace

void Logger::write(std::string_view event, std::string_view text, base::Json values,
                   Level level) const {
    if (!is_enabled(level)) return;
    const std::string level_name = kLevelNames.at(static_cast<std::size_t>(level));
    std::string line = base::escape_invisible(text);  // it may contain texts of peers
    if (style_ == Style::json) {
        values.set("event", event);
        values.set("level", level_name);
        values.set("time", milliseconds_now());
        if (!text.empty()) values.set("text", text);
        line = base::write_json(values);
    } else if (level != Level::info) {
        line.insert(0, level_name + ": ");
    }
    if (line.empty()) return;
    const std::scoped_lock lock{mutex_};
    if (!path_.empty()) {
        if (style_ == Style::text)
            line.insert(0, fmt::format("{:%FT%TZ} ", fmt::gmtime(std::time(nullptr))));
        rotate_file();
    }
    line += '\n';
    std::fwrite(line.data(), 1, line.size(), stdout);
    std::fflush(stdout);
}

void Logger::continue_in(std::string path) {
    const std::scoped_lock lock{mutex_};
    path_ = std::move(path);
    open_file();
}

void Logger::rotate_file() const {
    struct stat file {};
    if (::fstat(STDOUT_FILENO, &file) != 0 || file.st_size <= kLogBytesMax) return;
    ::rename(path_.c_str(), (path_ + ".1").c_str());
    open_file();
}

void Logger::open_file() const {
    const int file = ::open(path_.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
    const bool opened =
        file >= 0 && ::dup2(file, STDOUT_FILENO) >= 0 && ::dup2(file, STDERR_FILENO) >= 0;
    const int why = errno;
    if (file >= 0) ::close(file);
    if (!opened) throw std::system_error{why, std::generic_category(), path_};
}

}  // namespace node
