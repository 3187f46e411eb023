// SPDX-License-Identifier: Apache-2.0
#include "log/logger.hpp"

#include <fcntl.h>
#include <fmt/chrono.h>
#include <sys/stat.h>
#include <unistd.h>

#include <poll.h>
#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <climits>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <map>
#include <ranges>
#include <system_error>
#include <utility>

#include "base/invisible.hpp"
#include "log/log_text.hpp"
#include "os/file.hpp"

namespace logging {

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
    /// Ends the previous line first, if a full disk has cut it.  Returns false if nobody reads the
    /// output, and `may_drop` has allowed it to give up.
    bool write(std::string lines, bool may_drop = false) {
        const std::scoped_lock lock{mutex_};
        if (is_line_cut_) lines.insert(0, 1, '\n');
        std::fflush(stdout);
        for (std::string_view rest{lines}; !rest.empty();) {
            if (may_drop && !wait_for_reader()) return false;
            // A pipe that can take anything takes this much without blocking.
            const auto written =
                ::write(STDOUT_FILENO, rest.data(), std::min<std::size_t>(rest.size(), PIPE_BUF));
            if (written < 0 && errno == EINTR) continue;
            if (written <= 0) break;
            const auto count = static_cast<std::size_t>(written);
            is_line_cut_ = rest[count - 1] != '\n';
            rest.remove_prefix(count);
        }
        return true;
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

    /// Waits for up to two seconds, but in the long run for at most a hundredth of the time.
    bool wait_for_reader() {
        using namespace std::chrono;
        constexpr int kShare = 100;
        const auto begin = steady_clock::now();
        paid_until_ = std::max(paid_until_, begin - (kShare * seconds{2}));
        const auto credit = duration_cast<milliseconds>(begin - paid_until_) / kShare;
        pollfd output{STDOUT_FILENO, POLLOUT, 0};
        if (::poll(&output, 1, 0) > 0) return true;
        const bool is_ready =
            ::poll(&output, 1, static_cast<int>(std::max(credit.count(), 0L))) > 0;
        paid_until_ += kShare * (steady_clock::now() - begin);
        return is_ready;
    }

    std::chrono::steady_clock::time_point paid_until_ =
        std::chrono::steady_clock::time_point::min();
    std::mutex mutex_;
    bool is_line_cut_ = false;
    std::map<std::string, std::int64_t> early_counts_;
    std::string early_lines_;
};

LogOutput& log_output() {
    static LogOutput output;
    return output;
}

/// The journal of systemd takes the priority of a line from a prefix such as <4>: see sd-daemon(3).
/// Returns an empty text if the output is not the journal.
std::string journal_prefix(Level level) {
    constexpr std::array<const char*, 5> kPrefixes{"<3>", "<4>", "<6>", "<7>", "<7>"};
    const char* stream = std::getenv("JOURNAL_STREAM");
    struct stat output{};
    const bool is_journal = stream != nullptr && ::fstat(STDOUT_FILENO, &output) == 0 &&
                            fmt::format("{}:{}", output.st_dev, output.st_ino) == stream;
    return is_journal ? kPrefixes.at(static_cast<std::size_t>(level)) : "";
}

std::string log_level_name(Level level) { return kLevelNames.at(static_cast<std::size_t>(level)); }

std::string log_level_prefix(Level level) {
    return level == Level::info ? "" : log_level_name(level) + ": ";
}

std::string text_log_line(std::string_view text, Level level) {
    if (text.empty()) return {};
    return fmt::format("{}{:%FT%TZ} {}{}\n", journal_prefix(level), fmt::gmtime(std::time(nullptr)),
                       log_level_prefix(level), escape_for_log(text));
}

std::string json_log_line(std::string_view event, std::string_view text, base::Json values,
                          Level level) {
    values.set("event", event);
    values.set("level", log_level_name(level));
    values.set("time", milliseconds_now());
    if (!text.empty()) values.set("text", text);
    return journal_prefix(level) + escape_for_log(base::write_json(values)) + '\n';
}

}  // namespace

void Logger::write(std::string_view event, std::string_view text, base::Json values,
                   Level level) const {
    if (!is_enabled(level)) return;
    if (style_ == Style::plain)
        append(event, log_level_prefix(level) + base::escape_invisible(text) + '\n');
    else if (style_ == Style::json)
        append(event, json_log_line(event, shorten_for_log(text), std::move(values), level));
    else
        append(event, text_log_line(shorten_for_log(text), level));
}

void Logger::write_lines(std::string_view event, std::string_view text, base::Json values,
                         Level level) const {
    if (style_ != Style::text) return write(event, text, std::move(values), level);
    if (!is_enabled(level)) return;
    std::string lines;
    for (const auto line : std::views::split(text, '\n'))
        lines += text_log_line({line.begin(), line.end()}, level);
    append(event, std::move(lines));
}

void Logger::append(std::string_view event, std::string lines) const {
    if (lines.empty()) return;
    const std::scoped_lock lock{mutex_};
    if (path_.empty())
        log_output().keep_early_line(event, lines);
    else
        rotate_file();
    if (dropped_ > 0) {
        const auto text =
            fmt::format("Nobody read the log, so {} of its lines are missing.", dropped_);
        const auto notice =
            style_ == Style::json
                ? json_log_line("lines_dropped", text, base::Json::object({{"count", dropped_}}),
                                Level::warning)
                : text_log_line(text, Level::warning);
        if (log_output().write(notice, true)) dropped_ = 0;
    }
    const auto count = std::ranges::count(lines, '\n');
    if (dropped_ > 0 || !log_output().write(std::move(lines), style_ != Style::plain))
        dropped_ += count;
}

void Logger::continue_in(std::string path) {
    const std::scoped_lock lock{mutex_};
    path_ = std::move(path);
    open_file();
    log_output().write(log_output().take_early_lines());
}

void Logger::rotate_file() const {
    struct stat file{};
    if (::fstat(STDOUT_FILENO, &file) != 0 || file.st_size <= kLogBytesMax) return;
    ::rename(path_.c_str(), (path_ + ".1").c_str());
    open_file();
}

void Logger::open_file() const {
    const os::File file{path_, O_RDWR | O_CREAT | O_APPEND, 0600};
    for (const int stream : {STDOUT_FILENO, STDERR_FILENO})
        if (::dup2(file.descriptor(), stream) < 0) os::throw_errno(path_);
    log_output().find_cut_line();
}

bool is_stderr_in_log() {
    struct stat log{};
    struct stat errors{};
    return ::fstat(STDOUT_FILENO, &log) == 0 && ::fstat(STDERR_FILENO, &errors) == 0 &&
           log.st_dev == errors.st_dev && log.st_ino == errors.st_ino;
}

}  // namespace logging
