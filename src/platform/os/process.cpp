// SPDX-License-Identifier: Apache-2.0
#include "os/process.hpp"

#include <fcntl.h>
#include <spawn.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <utility>

namespace os {

namespace {

constexpr int kStartFailed = 3;  // exit status

/// Call it before `fork`, because the child of a process with threads must not allocate.
std::vector<char*> list_pointers(std::vector<std::string>& texts) {
    std::vector<char*> pointers(texts.size() + 1);
    std::ranges::transform(texts, pointers.begin(), [](std::string& one) { return one.data(); });
    return pointers;
}

}  // namespace

Child fork_with_pipe(bool ends_with_parent) {
    std::array<int, 2> ends{};
    if (::pipe2(ends.data(), O_CLOEXEC) != 0) throw_errno("pipe");
    File reader{ends[0]};
    File writer{ends[1]};
    const pid_t parent = ::getpid();
    const pid_t pid = ::fork();
    if (pid < 0) throw_errno("fork");
    if (pid > 0) return {pid, std::move(reader)};
    if (ends_with_parent) ::prctl(PR_SET_PDEATHSIG, SIGTERM);
    if (::getppid() != parent) ::_exit(kStartFailed);
    return {0, std::move(writer)};
}

Child start_captured(const std::string& program, std::vector<std::string> arguments,
                     bool ends_with_parent) {
    const auto argv = list_pointers(arguments);
    auto child = fork_with_pipe(ends_with_parent);
    if (child.pid > 0) return child;
    ::dup2(child.pipe.descriptor(), STDOUT_FILENO);
    ::dup2(child.pipe.descriptor(), STDERR_FILENO);
    ::setpgid(0, 0);  // Control-C reaches only the parent, which then stops its children
    ::execvp(program.c_str(), argv.data());
    ::_exit(kStartFailed);
}

int start_confined(std::vector<std::string> arguments, std::vector<std::string> environment,
                   const std::string& folder, std::span<const File> files,
                   std::string_view problem) {
    const auto argv = list_pointers(arguments);
    const auto variables = list_pointers(environment);
    const pid_t parent = ::getpid();
    const pid_t pid = ::fork();
    if (pid < 0) throw_errno(arguments.front());
    if (pid > 0) return pid;
    const auto user = ::geteuid();
    const auto group = ::getegid();
    bool is_ready = true;
    // `dup2` does not clear FD_CLOEXEC if a file already has the wanted number.
    for (int number = 0; const auto& file : files)
        is_ready = is_ready && ::fcntl(::dup2(file.descriptor(), number++), F_SETFD, 0) == 0;
    ::closefrom(static_cast<int>(files.size()));
    // A change of the user clears the signal for the death of the parent, so that comes later.
    if (is_ready && ::setsid() >= 0 && ::chdir(folder.c_str()) == 0 &&
        ::setresgid(group, group, group) == 0 && ::setresuid(user, user, user) == 0 &&
        ::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 && ::prctl(PR_SET_PDEATHSIG, SIGKILL) == 0 &&
        ::getppid() == parent)
        ::execve(argv[0], argv.data(), variables.data());
    ::_exit(::write(STDERR_FILENO, problem.data(), problem.size()) < 0 ? 126 : 127);
}

bool start_detached(std::vector<std::string> arguments, std::vector<std::string> environment) {
    const auto argv = list_pointers(arguments);
    const auto variables = list_pointers(environment);
    posix_spawn_file_actions_t files;
    ::posix_spawn_file_actions_init(&files);
    for (const int file : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
        ::posix_spawn_file_actions_addopen(&files, file, "/dev/null", O_RDWR, 0);
    // The program would otherwise keep the ports of this process open.
    ::posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);
    posix_spawnattr_t attributes;
    ::posix_spawnattr_init(&attributes);
    sigset_t none;  // a node blocks the signals that stop it
    ::sigemptyset(&none);
    ::posix_spawnattr_setsigmask(&attributes, &none);
    ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID | POSIX_SPAWN_SETSIGMASK);
    pid_t child = 0;
    const int error =
        ::posix_spawnp(&child, argv[0], &files, &attributes, argv.data(), variables.data());
    ::posix_spawnattr_destroy(&attributes);
    ::posix_spawn_file_actions_destroy(&files);
    return error == 0;
}

std::optional<int> wait_for_child(int pid) {
    int status = 0;
    while (::waitpid(pid, &status, 0) < 0)
        if (errno != EINTR) return std::nullopt;
    return status;
}

void terminate_child(int pid, std::chrono::seconds patience) {
    ::kill(pid, SIGTERM);
    const auto until = std::chrono::steady_clock::now() + patience;
    while (::waitpid(pid, nullptr, WNOHANG) == 0) {
        if (std::chrono::steady_clock::now() > until) ::kill(pid, SIGKILL);
        ::usleep(10'000);
    }
}

}  // namespace os
