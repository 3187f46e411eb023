// SPDX-License-Identifier: Apache-2.0
#include "backup/child_process.hpp"

#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <filesystem>
#include <sstream>
#include <utility>

#include "base/time_text.hpp"
#include "os/file.hpp"
#include "os/process.hpp"
#include "text/saved_text.hpp"

namespace backup {

namespace {

using SteadyClock = std::chrono::steady_clock;

constexpr std::size_t kChildOutputBytesMax = 64 << 20;
constexpr std::size_t kMessagesBytesMax = 64 << 10;
constexpr std::size_t kShownMessageBytes = 1'000;
constexpr std::size_t kPipePieceBytes = 64 << 10;

/// restic 0.14 follows the cause of a failure with a stack trace that is longer than all that is
/// shown.  A frame is a line with the function, and an indented line with its file.
std::string remove_stack_frames(const std::string& messages) {
    std::istringstream lines{messages};
    std::string kept;
    std::size_t last_line = 0;
    for (std::string line; std::getline(lines, line);) {
        if (line.starts_with('\t') && (line.contains(".go:") || line.contains(".s:"))) {
            kept.resize(last_line);
            continue;
        }
        last_line = kept.size();
        kept += line + '\n';
    }
    return kept;
}

}  // namespace

ChildProcess::ChildProcess(Call call) : call_{std::move(call)} {
    std::array<os::File, 4> theirs;
    // Unlike a pipe, a socket can be written without the risk of SIGPIPE.
    for (std::size_t number = 0; auto* ours : {&input_, &output_, &errors_}) {
        std::array<int, 2> ends{};
        if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0)
            os::throw_errno(call_.program);
        ours->emplace(ends[0]);
        theirs.at(number++) = os::File{ends[1]};
    }
    // Linux closes the files of a dying process before it kills the child.  restic would take that
    // for the end of its input, and store a part of a backup.  So the child holds both ends.
    theirs.back() = std::move(*input_);
    call_.arguments.insert(call_.arguments.begin(), call_.program);
    process_ = os::start_confined(call_.arguments, call_.environment, call_.folder, theirs,
                                  "The owner of the data directory cannot run it.");
    input_ = std::move(theirs.back());
}

ChildProcess::~ChildProcess() {
    if (process_ == 0) return;
    ::kill(process_, SIGKILL);
    os::wait_for_child(process_);
}

void ChildProcess::write(std::string_view bytes) {
    deadline_ = SteadyClock::now() + call_.patience;
    while (!bytes.empty() && (output_ || errors_)) exchange(bytes);
    if (bytes.empty()) return;
    wait_for_exit();
    fail(" has ended too early");
}

std::string ChildProcess::read(std::size_t count) {
    if (input_) ::shutdown(input_->descriptor(), SHUT_WR);
    input_.reset();
    deadline_ = SteadyClock::now() + call_.patience;
    std::string_view nothing;
    while (received_.size() < count && (output_ || errors_)) exchange(nothing);
    if (received_.size() < count) wait_for_exit();
    auto bytes = received_.substr(0, count);
    received_.erase(0, count);
    return bytes;
}

std::string ChildProcess::finish() { return read(kChildOutputBytesMax + 1); }

/// Messages do not extend the deadline, because restic reports each of its retries.
void ChildProcess::exchange(std::string_view& unsent) {
    const auto watch = [](const std::optional<os::File>& file, int events) {
        return pollfd{file && events != 0 ? file->descriptor() : -1, static_cast<short>(events), 0};
    };
    std::array files{watch(input_, unsent.empty() ? 0 : POLLOUT), watch(output_, POLLIN),
                     watch(errors_, POLLIN)};
    if (call_.stop.stop_requested()) fail(" was stopped");
    if (SteadyClock::now() > deadline_)
        fail(" has made no progress for " + base::duration_text(call_.patience.count()));
    if (::poll(files.data(), files.size(), 200) < 0 && errno != EINTR)
        os::throw_errno(call_.program);
    if (files[0].revents != 0) {
        const auto sent =
            ::send(files[0].fd, unsent.data(), unsent.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
        if (sent > 0) unsent.remove_prefix(static_cast<std::size_t>(sent));
        if (sent < 0 && errno != EAGAIN && errno != EINTR) input_.reset();
    }
    if (files[1].revents != 0 && !os::read_some(*output_, kPipePieceBytes, received_))
        output_.reset();
    if (files[2].revents != 0 && !os::read_some(*errors_, kPipePieceBytes, messages_))
        errors_.reset();
    if (files[0].revents != 0 || files[1].revents != 0)
        deadline_ = SteadyClock::now() + call_.patience;
    if (messages_.size() > kMessagesBytesMax)
        messages_.erase(0, messages_.size() - kMessagesBytesMax);
    if (received_.size() > kChildOutputBytesMax) fail(" has written more than 64 MiB");
}

void ChildProcess::wait_for_exit() {
    if (process_ == 0) return;
    const auto status = os::wait_for_child(process_);
    if (!status) os::throw_errno(call_.program);
    process_ = 0;
    if (*status != 0) fail(" has failed");
}

void ChildProcess::fail(const std::string& problem) const {
    auto shown = remove_stack_frames(messages_);
    for (const auto& secret : call_.secrets)
        for (auto at = shown.find(secret); !secret.empty() && at != shown.npos;
             at = shown.find(secret, at + 3))
            shown.replace(at, secret.size(), "***");
    shown.erase(0, shown.size() - std::min(shown.size(), kShownMessageBytes));
    std::erase(shown, '\r');
    shown = std::string{text::trim_blanks(shown)};
    throw ProgramError{std::filesystem::path{call_.program}.filename().string() + problem +
                       (shown.empty() ? "." : ":\n" + shown)};
}

}  // namespace backup
