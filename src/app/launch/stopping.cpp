// SPDX-License-Identifier: Apache-2.0
#include "launch/stopping.hpp"

#include <poll.h>
#include <unistd.h>
extern "C" {  // glibc 2.36 does not declare these functions as C
#include <sys/pidfd.h>
}

#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <ctime>
#include <system_error>
#include <thread>

#include "node/node.hpp"
#include "os/file.hpp"
#include "store/data_dir.hpp"
#include "store/ownership.hpp"
#include "wire/magnet.hpp"

namespace launch {

namespace {

[[noreturn]] void throw_stop_error(int process) {
    throw std::system_error{errno, std::generic_category(),
                            "cannot stop process " + std::to_string(process)};
}

constexpr std::chrono::milliseconds kStopTimeout{60'000};

/// Does the work of `terminate` on Linux before 5.3, which has no descriptors for processes.
bool terminate_by_id(int process, const std::string& home) {
    if (::kill(process, SIGTERM) != 0 && errno != ESRCH) throw_stop_error(process);
    const auto until = std::chrono::steady_clock::now() + kStopTimeout;
    while (store::find_lock_owner(home) == process) {
        if (std::chrono::steady_clock::now() > until) return false;
        std::this_thread::sleep_for(std::chrono::milliseconds{20});
    }
    return true;
}

/// Ends a process and waits until it has ended.  Returns false after 60 seconds.  A descriptor
/// refers to the process, because its id may already belong to another one.
bool terminate(int process, const std::string& home) {
    const auto handle = os::File::adopt(::pidfd_open(process, 0));
    if (!handle.is_open() && errno == ESRCH) return true;
    if (!handle.is_open() && errno == ENOSYS) return terminate_by_id(process, home);
    if (!handle.is_open()) throw_stop_error(process);
    // If the node still holds the lock, the descriptor refers to the node.
    if (store::find_lock_owner(home) == process &&
        ::pidfd_send_signal(handle.descriptor(), SIGTERM, nullptr, 0) != 0 && errno != ESRCH)
        throw_stop_error(process);
    pollfd ended{.fd = handle.descriptor(), .events = POLLIN, .revents = 0};
    return ::poll(&ended, 1, static_cast<int>(kStopTimeout.count())) > 0;
}

}  // namespace

bool stop_node(const std::string& home) {
    const auto process = store::find_lock_owner(home);
    if (!process) return false;
    if (!terminate(*process, home))
        throw std::runtime_error{"The node in " + home + " (process " + std::to_string(*process) +
                                 ") is still running after 60 s."};
    return true;
}

void run_until_signal(node::Node& node, const wire::Magnet* link) {
    sigset_t signals;
    sigemptyset(&signals);
    for (const int number : {SIGINT, SIGTERM, SIGUSR2}) sigaddset(&signals, number);
    pthread_sigmask(SIG_BLOCK, &signals, nullptr);
    std::thread waiter{[&] {
        int number = 0;
        sigwait(&signals, &number);
        if (number == SIGUSR2) return;
        const timespec patience{node.stop_time().count(), 0};
        node.stop();
        if (sigtimedwait(&signals, nullptr, &patience) == SIGUSR2) return;
        store::give_files_to_owner(node.home());
        std::_Exit(0);
    }};
    const auto end_waiter = [&] {
        pthread_kill(waiter.native_handle(), SIGUSR2);
        waiter.join();
        if (std::current_exception())  // a prompt may follow
            pthread_sigmask(SIG_UNBLOCK, &signals, nullptr);
    };
    try {
        node.run(link);
    } catch (...) {
        end_waiter();
        throw;
    }
    end_waiter();
}

}  // namespace launch
