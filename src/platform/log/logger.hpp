// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <mutex>
#include <string>
#include <string_view>

#include "base/json.hpp"

namespace logging {

enum class Level { error, warning, info, debug, trace };

/// Writes the log of a node to the terminal or to a file: one line per event, as text or as JSON. A
/// JSON line has the members `event`, `level`, `text`, `time` (milliseconds since 1970) and the
/// values of the event.  A text line has the time in UTC, the level unless it is `info`, and the
/// text.  Do not log records, messages of contracts or private keys.  Any thread may use it.
/// If nobody reads the output, it drops lines and counts them, unless the style is `plain`.
class Logger {
  public:
    /// `plain` is for the output of a command: it has no times, and keeps all line breaks.
    enum class Style { text, json, plain, silent };
    explicit Logger(Style style, Level max_level = Level::info)
        : style_{style}, max_level_{max_level} {}
    /// `values` must be an object.  They appear only in JSON lines.  `text` may come from a peer:
    /// the log escapes it, and cuts it if it is very long.
    void write(std::string_view event, std::string_view text,
               base::Json values = base::Json::object(), Level level = Level::info) const;
    /// Does the same for a text of several lines.  Requires: no peer can put a line break into it.
    void write_lines(std::string_view event, std::string_view text, base::Json values,
                     Level level = Level::info) const;
    /// Appends all further lines to this file.  Redirects the standard output
    /// and standard error of the process to it, too.  When the file is larger than 16 MiB, it
    /// replaces PATH.1, and a new file begins.  Throws std::system_error.
    void continue_in(std::string path);
    [[nodiscard]] bool is_enabled(Level level) const {
        return style_ != Style::silent && level <= max_level_;
    }

  private:
    void append(std::string_view event, std::string lines) const;
    void open_file() const;
    void rotate_file() const;

    Style style_;
    Level max_level_;
    mutable std::mutex mutex_;          // guards the members below, and the file
    mutable std::int64_t dropped_ = 0;  // lines, since the output has last taken one
    std::string path_;                  // empty: the terminal
};

/// Returns true if the standard error of the process leads to the same file, pipe or terminal as
/// the log.
bool is_stderr_in_log();

}  // namespace logging
