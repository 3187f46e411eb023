// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/json.hpp"

namespace launch {

/// A child process that runs this program with other arguments.  Its output is read as JSON lines.
class Process {
  public:
    /// The process ends together with this one, unless `outlives` is true.  Throws
    /// std::system_error.
    Process(const std::vector<std::string>& arguments, bool outlives);
    /// Sends SIGTERM and waits; sends SIGKILL after ten seconds.  Does nothing after `release`.
    ~Process();
    Process(const Process&) = delete;
    Process& operator=(const Process&) = delete;

    /// Returns the next line of the output.  A line that is not JSON becomes {"event": "output",
    /// "text": LINE}.  Returns nothing after the timeout, or if the process has ended.
    std::optional<base::Json> read_line(std::chrono::milliseconds timeout);
    /// Reads lines until an event with this name, and returns it.  Calls `on_line` for each line.
    /// Throws std::runtime_error if the process ends, or after the timeout.
    base::Json wait_for(const std::string& event, std::chrono::seconds timeout,
                        const std::function<void(const base::Json&)>& on_line = {});
    /// Copies all output that is read from now on to this file.
    void copy_output_to(const std::string& path);
    /// Reads all further output on a thread, because the process would block on a full pipe.
    /// Afterwards, only `release` and `pid` may be called.
    void drain_output();
    /// Lets the process continue after this one has ended.
    void release();
    /// True if the process has ended and its whole output was read.
    [[nodiscard]] bool ended() const;
    /// Returns a text such as "exit status 3" or "signal 9, Killed".  Requires: `ended`.
    [[nodiscard]] std::string describe_end() const;
    [[nodiscard]] int pid() const;

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

/// Runs this program with other arguments until it ends, and returns the lines of its output.
/// Throws std::runtime_error with the last line if it fails.  `program` names another one in PATH.
std::vector<std::string> run(const std::vector<std::string>& arguments,
                             const std::string& program = {});

}  // namespace launch
