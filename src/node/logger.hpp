// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <mutex>
#include <string>
#include <string_view>

#include "base/json.hpp"

namespace node {

enum class Level { error, warning, info, debug, trace };

/// Writes the log of a node to the terminal or to a file: one line per event, as text or as JSON. A
/// JSON line has the members `event`, `level`, `text`, `time` (milliseconds since 1970) and the
/// values of the event.  Do not log records or private keys.  Any thread may use it.
class Logger {
  public:
    enum class Style { text, json, silent };
    explicit Logger(Style style, Level max_level = Level::info)
        : style_{style}, max_level_{max_level} {}
    /// `values` must be an object.  They appear only in JSON lines.
    void write(std::string_view event, std::string_view text,
               base::Json values = base::Json::object(), Level level = Level::info) const;
    /// Appends all further lines to this file, each with its time.  Redirects the standard output
    /// and standard error of the process to it, too.  When the file has more than 16 MiB, it
    /// replaces PATH.1, and a new file begins.  Throws std::system_error.
    void continue_in(std::string path);
    [[nodiscard]] bool is_enabled(Level level) const {
        return style_ != Style::silent && level <= max_level_;
    }

  private:
    void open_file() const;
    void rotate_file() const;

    Style style_;
    Level max_level_;
    mutable std::mutex mutex_;  // guards the path and the file
    std::string path_;          // empty: the terminal
};

}  // namespace node
