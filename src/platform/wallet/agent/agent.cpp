// SPDX-License-Identifier: Apache-2.0
#include "wallet/agent/agent.hpp"

#include <poll.h>
#include <unistd.h>

#include <cerrno>
#include <cstdint>
#include <ctime>
#include <stdexcept>
#include <system_error>
#include <utility>

#include "base/base64url.hpp"
#include "os/file.hpp"
#include "wallet/agent/signing_policy.hpp"
#include "wallet/core_dumps.hpp"
#include "wallet/file.hpp"
#include "wallet/key_file.hpp"

namespace wallet {

namespace {

/// Further commands wait in the queue of the socket.
constexpr std::size_t kAgentConnectionsMax = 32;
/// A command that was stopped in the middle of a request loses its connection after this time.
constexpr std::chrono::seconds kAgentRequestTime{10};

/// Unlike steady_clock, this clock continues while the machine is suspended.
std::chrono::nanoseconds time_since_boot() {
    timespec time{};
    if (::clock_gettime(CLOCK_BOOTTIME, &time) != 0)
        throw std::system_error{errno, std::generic_category(), "Cannot read the clock"};
    return std::chrono::seconds{time.tv_sec} + std::chrono::nanoseconds{time.tv_nsec};
}

}  // namespace

Agent::Agent(const std::filesystem::path& wallet_file, std::string_view wallet_text,
             std::unique_ptr<jose::Signer> signer, std::chrono::seconds lifetime)
    : wallet_file_{std::filesystem::absolute(wallet_file)},
      wallet_hash_{base::sha256(wallet_text)},
      deadline_{time_since_boot() + lifetime},
      listener_{agent_socket_path(wallet_file_)},
      signer_{std::move(signer)} {
    disable_core_dumps();
}

void Agent::run(int stop) {
    constexpr int kCheckMilliseconds = 1'000;
    for (;;) {
        const bool has_slot = connections_.size() < kAgentConnectionsMax;
        std::vector<pollfd> events{{stop, POLLIN, 0},
                                   {has_slot ? listener_.descriptor() : -1, POLLIN, 0}};
        for (const auto& connection : connections_)
            events.push_back({connection.socket->descriptor(), POLLIN, 0});
        if (::poll(events.data(), events.size(), kCheckMilliseconds) < 0 && errno != EINTR)
            throw std::system_error{errno, std::generic_category(), "poll"};
        if (events[0].revents != 0 || !is_unlocked()) return;
        const auto now = time_since_boot();
        for (std::size_t i = 0; i < connections_.size(); ++i) {
            auto& connection = connections_[i];
            if (events[i + 2].revents != 0) receive(connection);
            if (now > connection.deadline) connection.socket.reset();
        }
        std::erase_if(connections_, [](const Connection& one) { return !one.socket; });
        if (auto socket = events[1].revents != 0 ? listener_.accept() : nullptr)
            connections_.push_back({std::move(socket), now + kAgentRequestTime, {}});
    }
}

bool Agent::is_unlocked() const {
    try {
        return time_since_boot() < deadline_ && listener_.is_in_place() &&
               std::filesystem::is_regular_file(wallet_file_) &&  // opening a pipe would block
               base::sha256(read_file(wallet_file_, kKeyFileBytesMax)) == wallet_hash_;
    } catch (const std::runtime_error&) {
        return false;
    }
}

void Agent::receive(Connection& connection) {
    constexpr std::size_t kReadBytes = 16'384;
    auto& request = connection.request;
    try {
        while (request.size() <= kAgentRequestBytesMax &&
               os::read_some(*connection.socket, kReadBytes, request)) {
        }
    } catch (const std::system_error& error) {
        if (error.code() != std::errc::resource_unavailable_try_again) connection.socket.reset();
        return;
    }
    if (!is_unlocked()) return;  // an HSM may have needed long for the previous request
    // An answer is smaller than the buffer of a socket, so sending it never waits.
    if (request.size() <= kAgentRequestBytesMax && request.starts_with(base::view(wallet_hash_)))
        send_message(
            *connection.socket,
            base::write_json(answer(std::string_view{request}.substr(sizeof wallet_hash_))));
    connection.socket.reset();
}

base::Json Agent::answer(std::string_view text) {
    using base::Json;
    if (text.empty()) {
        const auto left = std::chrono::ceil<std::chrono::seconds>(deadline_ - time_since_boot());
        return Json::object({{"jwk", jose::to_jwk(signer_->key())},
                             {"pid", ::getpid()},
                             {"seconds", std::int64_t{left.count()}}});
    }
    if (const auto refusal = find_agent_refusal(text)) return Json::object({{"refusal", *refusal}});
    try {
        return Json::object({{"signature", base::base64url(signer_->sign(text))}});
    } catch (const std::runtime_error& error) {
        return Json::object({{"error", error.what()}});  // an HSM can work again later
    }
}

}  // namespace wallet
