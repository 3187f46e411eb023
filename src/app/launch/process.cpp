// SPDX-License-Identifier: Apache-2.0
#include "launch/process.hpp"

#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstring>
#include <fstream>
#include <stdexcept>
#include <thread>
#include <utility>

#include "os/own_program.hpp"
#include "os/process.hpp"

namespace launch {

namespace {

using Clock = std::chrono::steady_clock;

/// An empty `program` means this one.
os::Child spawn(std::vector<std::string> arguments, bool ends_with_parent,
                const std::string& program = {}) {
    arguments.insert(arguments.begin(), program.empty() ? "jotchain" : program);
    // /proc/self/exe also works after root has become a user who cannot reach the program's path.
    const std::string own = os::archive_folder() ? os::own_program().string() : "/proc/self/exe";
    return os::start_captured(program.empty() ? own : program, std::move(arguments),
                              ends_with_parent);
}

}  // namespace

struct Process::Impl {
    os::Child child;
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
            pollfd wait{child.pipe.descriptor(), POLLIN, 0};
            const int timeout = static_cast<int>(std::max<std::int64_t>(left.count(), 0));
            if (::poll(&wait, 1, timeout) <= 0) return std::nullopt;  // timeout, or a signal
            char piece[4096];
            const auto got = ::read(child.pipe.descriptor(), piece, sizeof piece);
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
    impl_->child.pipe.close();
    if (!impl_->released) os::terminate_child(pid(), std::chrono::seconds{10});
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
    auto child = spawn(arguments, true, program);
    std::string text;
    char piece[4096];
    for (;;) {
        const auto got = ::read(child.pipe.descriptor(), piece, sizeof piece);
        if (got < 0 && errno == EINTR) continue;
        if (got <= 0) break;
        text.append(piece, static_cast<std::size_t>(got));
    }
    child.pipe.close();
    const int status = os::wait_for_child(child.pid).value_or(0);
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
