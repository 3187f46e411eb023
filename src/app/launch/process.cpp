// SPDX-License-Identifier: Apache-2.0
#include "launch/process.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstring>
#include <fstream>
#include <stdexcept>
#include <system_error>
#include <thread>

#include "os/own_program.hpp"

namespace launch {

namespace {

using Clock = std::chrono::steady_clock;

struct Child {
    pid_t pid = -1;
    int output = -1;  // pipe with its stdout and stderr
};

/// An empty `program` means this one.
Child spawn(const std::vector<std::string>& arguments, bool ends_with_parent,
            const std::string& program = {}) {
    int ends[2];
    if (::pipe2(ends, O_CLOEXEC) != 0)
        throw std::system_error{errno, std::generic_category(), "pipe"};
    std::vector<char*> argv;
    std::string self = program.empty() ? "jotchain" : program;
    argv.push_back(self.data());
    for (const auto& argument : arguments) argv.push_back(const_cast<char*>(argument.c_str()));
    argv.push_back(nullptr);
    // /proc/self/exe also works after root has become a user who cannot reach the program's path.
    const std::string own = os::archive_folder() ? os::own_program().string() : "/proc/self/exe";
    const auto& path = program.empty() ? own : program;
    const pid_t parent = ::getpid();
    const pid_t pid = ::fork();
    if (pid < 0) throw std::system_error{errno, std::generic_category(), "fork"};
    if (pid == 0) {
        if (ends_with_parent) ::prctl(PR_SET_PDEATHSIG, SIGTERM);
        if (::getppid() != parent) ::_exit(3);
        ::dup2(ends[1], STDOUT_FILENO);
        ::dup2(ends[1], STDERR_FILENO);
        ::setpgid(0, 0);  // Control-C reaches only this process, which then stops its children
        ::execvp(path.c_str(), argv.data());
        ::_exit(3);
    }
    ::close(ends[1]);
    return {pid, ends[0]};
}

}  // namespace

struct Process::Impl {
    Child child;
    std::string buffer;
    std::ofstream copy;  // may be closed
    bool ended = false;
    bool released = false;
    std::jthread drain;

    std::optional<std::string> read_line(Clock::time_point until) {
        for (;;) {
            const auto end = buffer.find('\n');
            if (end != std::string::npos) {
                std::string text = buffer.substr(0, end);
                buffer.erase(0, end + 1);
                copy << text << std::endl;
                return text;
            }
            if (ended) return std::nullopt;
            const auto left =
                std::chrono::duration_cast<std::chrono::milliseconds>(until - Clock::now());
            pollfd wait{child.output, POLLIN, 0};
            const int timeout = static_cast<int>(std::max<std::int64_t>(left.count(), 0));
            if (::poll(&wait, 1, timeout) <= 0) return std::nullopt;  // timeout, or a signal
            char piece[4096];
            const auto got = ::read(child.output, piece, sizeof piece);
            if (got < 0 && errno == EINTR) continue;
            if (got <= 0)
                ended = true;
            else
                buffer.append(piece, static_cast<std::size_t>(got));
        }
    }
};

Process::Process(const std::vector<std::string>& arguments, bool outlives)
    : impl_{std::make_unique<Impl>()} {
    impl_->child = spawn(arguments, !outlives);
}

Process::~Process() {
    impl_->drain = {};
    while (impl_->copy.is_open() && impl_->read_line(Clock::now())) {
    }
    ::close(impl_->child.output);
    if (impl_->released) return;
    ::kill(impl_->child.pid, SIGTERM);
    const auto until = Clock::now() + std::chrono::seconds{10};
    int status = 0;
    while (::waitpid(impl_->child.pid, &status, WNOHANG) == 0) {
        if (Clock::now() > until) ::kill(impl_->child.pid, SIGKILL);
        ::usleep(10'000);
    }
}

std::optional<base::Json> Process::read_line(std::chrono::milliseconds timeout) {
    const auto text = impl_->read_line(Clock::now() + timeout);
    if (!text) return std::nullopt;
    auto json = base::parse_json(*text);
    if (json) return std::move(*json);
    return base::Json::object({{"event", "output"}, {"text", *text}});
}

base::Json Process::wait_for(const std::string& event, std::chrono::seconds timeout,
                             const std::function<void(const base::Json&)>& on_line) {
    const auto until = Clock::now() + timeout;
    std::string last;
    while (Clock::now() < until) {
        auto line = read_line(std::chrono::milliseconds{200});
        if (!line && impl_->ended)
            throw std::runtime_error{"The node has ended: " +
                                     (last.empty() ? describe_end() : last)};
        if (!line) continue;
        if (on_line) on_line(*line);
        const auto* text = line->find("text");
        if (text != nullptr && text->string() != nullptr) last = *text->string();
        const auto* name = line->find("event");
        if (name != nullptr && name->string() != nullptr && *name->string() == event)
            return std::move(*line);
    }
    throw std::runtime_error{"The node has not reported the event `" + event + "` after " +
                             std::to_string(timeout.count()) + " s." +
                             (last.empty() ? "" : " Its last message: " + last)};
}

void Process::drain_output() {
    impl_->drain = std::jthread{[impl = impl_.get()](const std::stop_token& stop) {
        while (!stop.stop_requested() && !impl->ended)
            impl->read_line(Clock::now() + std::chrono::milliseconds{100});
    }};
}

void Process::copy_output_to(const std::string& path) { impl_->copy.open(path); }
void Process::release() { impl_->released = true; }
bool Process::ended() const { return impl_->ended; }

std::string Process::describe_end() const {
    siginfo_t end{};
    // With WNOWAIT, the process keeps its id until the destructor has waited for it.
    if (::waitid(P_PID, static_cast<id_t>(pid()), &end, WEXITED | WNOWAIT) != 0)
        return "unknown status";
    const auto number = std::to_string(end.si_status);
    return end.si_code == CLD_EXITED ? "exit status " + number
                                     : "signal " + number + ", " + ::strsignal(end.si_status);
}

int Process::pid() const { return impl_->child.pid; }

std::vector<std::string> run(const std::vector<std::string>& arguments,
                             const std::string& program) {
    const Child child = spawn(arguments, true, program);
    std::string text;
    char piece[4096];
    for (;;) {
        const auto got = ::read(child.output, piece, sizeof piece);
        if (got < 0 && errno == EINTR) continue;
        if (got <= 0) break;
        text.append(piece, static_cast<std::size_t>(got));
    }
    ::close(child.output);
    int status = 0;
    ::waitpid(child.pid, &status, 0);
    std::vector<std::string> lines;
    while (!text.empty()) {
        const auto end = std::min(text.find('\n'), text.size());
        lines.push_back(text.substr(0, end));
        text.erase(0, end + 1);
    }
    if (!WIFEXITED(status) || WEXITSTATUS(status) != 0)
        throw std::runtime_error{lines.empty() ? (program.empty() ? "jotchain" : program) + ' ' +
                                                     arguments.front() + " failed"
                                               : lines.back()};
    return lines;
}

}  // namespace launch
