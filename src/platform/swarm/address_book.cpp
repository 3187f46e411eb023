// SPDX-License-Identifier: Apache-2.0
#include "swarm/address_book_lt.hpp"

#include <netdb.h>
#include <sys/socket.h>

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <map>
#include <mutex>
#include <thread>

#include "wire/tunnels.hpp"

namespace swarm {

namespace {

using LookupClock = std::chrono::steady_clock;

constexpr std::chrono::seconds kResolveUnreachable{10};
constexpr std::chrono::seconds kResolveAgain{60};  // the address of a name can change

std::vector<lt::tcp::endpoint> resolve(const std::string& host_port, int flags) {
    const auto colon = host_port.rfind(':');
    if (colon == std::string::npos) return {};
    auto host = host_port.substr(0, colon);
    if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
    addrinfo hints{};
    hints.ai_socktype = SOCK_STREAM;
    hints.ai_flags = flags | AI_NUMERICSERV;
    addrinfo* results = nullptr;
    std::vector<lt::tcp::endpoint> endpoints;
    if (::getaddrinfo(host.c_str(), host_port.c_str() + colon + 1, &hints, &results) != 0)
        return endpoints;
    for (const addrinfo* at = results; at != nullptr; at = at->ai_next) {
        lt::tcp::endpoint endpoint;
        if (at->ai_addrlen > endpoint.capacity()) continue;
        std::copy_n(reinterpret_cast<const char*>(at->ai_addr), at->ai_addrlen,
                    reinterpret_cast<char*>(endpoint.data()));
        endpoint.resize(at->ai_addrlen);
        endpoints.push_back(endpoint);
    }
    ::freeaddrinfo(results);
    return endpoints;
}

}  // namespace

std::string write_endpoint(const lt::tcp::endpoint& endpoint) {
    const auto address = endpoint.address();
    const std::string host = address.to_string();
    return (address.is_v6() ? '[' + host + ']' : host) + ':' + std::to_string(endpoint.port());
}

bool can_be_dialled(const lt::tcp::endpoint& endpoint) {
    return !write_endpoint(endpoint).starts_with(wire::kCallerAliases);
}

struct AddressBook::State {
    mutable std::mutex mutex;
    std::condition_variable changed;
    std::map<std::string, std::vector<lt::tcp::endpoint>> entries;
    std::map<std::string, LookupClock::time_point>
        names;  // entries that need DNS, with the last lookup
    std::vector<lt::tcp::endpoint> connected;
    bool name_added = false;
    bool thread_started = false;
    bool stopping = false;

    [[nodiscard]] bool is_connected(const std::vector<lt::tcp::endpoint>& endpoints) const {
        return std::ranges::find_first_of(endpoints, connected) != endpoints.end();
    }
    void resolve_names();
};

void AddressBook::State::resolve_names() {
    std::unique_lock lock{mutex};
    while (!stopping) {
        name_added = false;
        for (const auto& [name, resolved] : std::map{names}) {
            if (!names.contains(name)) continue;  // it was removed during a lookup
            if (is_connected(entries[name]) && LookupClock::now() - resolved < kResolveAgain)
                continue;
            names[name] = LookupClock::now();
            lock.unlock();
            auto endpoints = resolve(name, 0);
            lock.lock();
            if (stopping) return;
            if (!endpoints.empty() && names.contains(name)) entries[name] = std::move(endpoints);
        }
        changed.wait_for(lock, kResolveUnreachable, [this] { return stopping || name_added; });
    }
}

AddressBook::AddressBook() : state_{std::make_shared<State>()} {}

AddressBook::~AddressBook() {
    const std::scoped_lock lock{state_->mutex};
    state_->stopping = true;
    state_->changed.notify_all();
}

void AddressBook::add(const std::string& host_port) {
    auto numeric = resolve(host_port, AI_NUMERICHOST);
    const std::scoped_lock lock{state_->mutex};
    if (!state_->entries.emplace(host_port, numeric).second || !numeric.empty()) return;
    state_->names.try_emplace(host_port);
    state_->name_added = true;
    state_->changed.notify_all();
    if (std::exchange(state_->thread_started, true)) return;
    // The thread is not joined, because a DNS request can take long and cannot be interrupted.  It
    // uses only the state, which it shares.
    std::thread{[state = state_] { state->resolve_names(); }}.detach();
}

void AddressBook::replace(const std::set<std::string>& addresses) {
    {
        const std::scoped_lock lock{state_->mutex};
        const auto is_removed = [&](const auto& entry) { return !addresses.contains(entry.first); };
        std::erase_if(state_->entries, is_removed);
        std::erase_if(state_->names, is_removed);
    }
    for (const auto& address : addresses) add(address);
}

void AddressBook::set_connected(std::vector<lt::tcp::endpoint> endpoints) {
    const std::scoped_lock lock{state_->mutex};
    state_->connected = std::move(endpoints);
}

bool AddressBook::is_unreachable() const {
    const auto all = endpoints();
    const std::scoped_lock lock{state_->mutex};
    return !state_->entries.empty() && !state_->is_connected(all);
}

std::vector<lt::tcp::endpoint> AddressBook::endpoints() const {
    const std::scoped_lock lock{state_->mutex};
    std::vector<lt::tcp::endpoint> all;
    for (const auto& [name, endpoints] : state_->entries)
        all.insert(all.end(), endpoints.begin(), endpoints.end());
    return all;
}

std::map<std::string, std::vector<lt::tcp::endpoint>> AddressBook::entries() const {
    const std::scoped_lock lock{state_->mutex};
    return state_->entries;
}

}  // namespace swarm
