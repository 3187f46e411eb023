// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <cstddef>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

#include "client/errors.hpp"
#include "os/file.hpp"

namespace backup {

/// Another program has failed or hangs.  The text has the end of what it has written to stderr.
class ProgramError : public client::RefusedError {
  public:
    using RefusedError::RefusedError;
};

/// Runs another program.  It has only the effective user of this process, has no terminal, cannot
/// gain privileges, and ends with this process.  All functions throw ProgramError.
class ChildProcess {
  public:
    struct Call {
        std::string program;  // an absolute path
        std::vector<std::string> arguments;
        std::vector<std::string> environment;  // NAME=VALUE
        std::string folder;
        std::chrono::seconds patience;       // in which it must take or give some bytes
        std::vector<std::string> secrets{};  // that no error may repeat
        std::stop_token stop{};              // ends the waiting with an error
    };

    explicit ChildProcess(Call call);
    /// Kills the program before it sees the end of its input, which it would take for a success.
    ~ChildProcess();
    ChildProcess(const ChildProcess&) = delete;
    ChildProcess& operator=(const ChildProcess&) = delete;

    void write(std::string_view bytes);
    /// Ends the input.  Returns `count` bytes of the output, or fewer if the program has succeeded.
    std::string read(std::size_t count);
    /// Ends the input, waits for the program, and returns its output.
    std::string finish();

  private:
    void exchange(std::string_view& unsent);
    void wait_for_exit();
    [[noreturn]] void fail(const std::string& problem) const;

    Call call_;
    int process_ = 0;  // 0 after its end
    std::optional<os::File> input_;
    std::optional<os::File> output_;
    std::optional<os::File> errors_;
    std::string received_;
    std::string messages_;
    std::chrono::steady_clock::time_point deadline_;
};

}  // namespace backup
