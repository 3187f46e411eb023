// SPDX-License-Identifier: Apache-2.0
// Starts child processes.  The first of the `arguments` is the name that the program sees as its
// own.  An `environment` has texts of the form NAME=VALUE.
#pragma once
#include <chrono>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "os/file.hpp"

namespace os {

struct Child {
    int pid = -1;
    File pipe;  // from the child to its parent
};

/// Copies this process, and returns in both.  The copy gets the `pid` 0 and the end of the pipe for
/// writing.  If `ends_with_parent` is true, it gets SIGTERM when the calling thread ends.  It exits
/// with status 3 if the parent has ended already.  Throws std::system_error.
Child fork_with_pipe(bool ends_with_parent);

/// Does the same, and runs a program whose stdout and stderr are the pipe.  It searches PATH.
/// Control-C does not reach the child.  Its exit status is 3 if the program cannot run.
Child start_captured(const std::string& program, std::vector<std::string> arguments,
                     bool ends_with_parent);

/// Starts the program whose path is the first argument, and returns its id.  It has only the
/// effective user of this process, has no terminal, cannot gain privileges, and is killed when the
/// calling thread ends.  It gets only `files`, of which the first are its stdin, stdout and stderr.
/// If it cannot run, it fails with `problem` on stderr.  Throws std::system_error.
int start_confined(std::vector<std::string> arguments, std::vector<std::string> environment,
                   const std::string& folder, std::span<const File> files,
                   std::string_view problem);

/// Starts a program from PATH that shares neither files nor a terminal with this process, and may
/// outlive it.  Returns false if it cannot run.
[[nodiscard]] bool start_detached(std::vector<std::string> arguments,
                                  std::vector<std::string> environment);

/// Returns the status of `waitpid`, which is 0 after a success.  Returns nullopt and sets `errno`
/// if there is no such child.
std::optional<int> wait_for_child(int pid);

/// Sends SIGTERM to a child, and waits for its end.  Sends SIGKILL after `patience`.
void terminate_child(int pid, std::chrono::seconds patience);

}  // namespace os
