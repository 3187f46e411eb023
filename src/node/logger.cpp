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
#include <map>
#include <system_error>
#include <utility>

#include "base/invisible.hpp"

namespace node {

namespace {

constexpr std::array<const char*, 5> kLevelNames{"error", "warning", "info", "debug", "trace"};

constexpr std::int64_t kLogBytesMax = 16 << 20;

std::int64_t milliseconds_now() {
    using namespace std::chrono;
    return duration_cast<milliseconds>(system_clock::now().time_since_epoch()).count();
}

/// The standard output, which all loggers of the process share.
class LogOutput {
  public:
    /// Ends the previous line first, if a full disk has cut it.
    void write(std::string lines) {
        const std::scoped_lock lock{mutex_};
        if (is_line_cut_) lines.insert(0, 1, '\n');
        std::fflush(stdout);
        for (std::string_view rest{lines}; !rest.empty();) {
            const auto written = ::write(STDOUT_FILENO, rest.data(), rest.size());
            if (written < 0 && errno == EINTR) continue;
            if (written <= 0) return;
            const auto count = static_cast<std::size_t>(written);
            is_line_cut_ = rest[count - 1] != '\n';
            rest.remove_prefix(count);
        }
    }

    /// Requires: the output is a readable file.
    void find_cut_line() {
        const std::scoped_lock lock{mutex_};
        const auto size = ::lseek(STDOUT_FILENO, 0, SEEK_END);
        char last = 0;
        is_line_cut_ = size > 0 && ::pread(STDOUT_FILENO, &last, 1, size - 1) == 1 && last != '\n';
    }

    /// Keeps the first lines of each event for a log file that may be opened later.
    void keep_early_line(std::string_view event, const std::string& line) {
        const std::scoped_lock lock{mutex_};
        if (++early_counts_[std::string{event}] <= kEarlyLinesPerEvent) early_lines_ += line;
    }

    std::string take_early_lines() {
        const std::scoped_lock lock{mutex_};
        return std::exchange(early_lines_, {});
    }

  private:
    static constexpr std::int64_t kEarlyLinesPerEvent = 20;

    std::mutex mutex_;
    bool is_line_cut_ = false;
    std::map<std::string, std::int64_t> early_counts_;
    std::string early_lines_;
};

LogOutput& log_output() {
    static LogOutput output;
    return output;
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
    line += '\n';
    const auto for_file = style_ == Style::text
                              ? fmt::format("{:%FT%TZ} {}", fmt::gmtime(std::time(nullptr)), line)
                              : line;
    if (path_.empty()) {
        log_output().keep_early_line(event, for_file);
        return log_output().write(std::move(line));
    }
    rotate_file();
    log_output().write(for_file);
}

void Logger::continue_in(std::string path) {
    const std::scoped_lock lock{mutex_};
    path_ = std::move(path);
    open_file();
    log_output().write(log_output().take_early_lines());
}

void Logger::rotate_file() const {
    struct stat file {};
    if (::fstat(STDOUT_FILENO, &file) != 0 || file.st_size <= kLogBytesMax) return;
    ::rename(path_.c_str(), (path_ + ".1").c_str());
    open_file();
}

void Logger::open_file() const {
    const int file = ::open(path_.c_str(), O_RDWR | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
    const bool opened =
        file >= 0 && ::dup2(file, STDOUT_FILENO) >= 0 && ::dup2(file, STDERR_FILENO) >= 0;
    const int why = errno;
    if (file >= 0) ::close(file);
    if (!opened) throw std::system_error{why, std::generic_category(), path_};
    log_output().find_cut_line();
}

}  // namespace node
