// SPDX-License-Identifier: Apache-2.0
#include "tunnel/bridge.hpp"

#include <pthread.h>
#include <sys/eventfd.h>

#include <algorithm>
#include <cstdint>
#include <future>
#include <list>
#include <mutex>
#include <system_error>
#include <thread>
#include <utility>
#include <vector>

#include "http/addresses.hpp"
#include "http/upgrade_request.hpp"
#include "tunnel/alias_sockets.hpp"
#include "tunnel/tunnel.hpp"
#include "wire/peer_limits.hpp"
#include "wire/tunnels.hpp"

namespace tunnel {

namespace {

constexpr std::size_t kTunnelsPerOrigin = 48;
static_assert(kTunnelsPerOrigin <= kTunnelsPerWallet);
constexpr std::size_t kAttemptsPerOrigin = 4;  // at a time
constexpr std::size_t kAttemptsMax = 32;
constexpr std::chrono::seconds kBackOffMax{30};
constexpr std::size_t kCallerAliasesMax = 16'384;

struct Exit {
    Route route;
    RouteState state;
    os::File listener;
    std::size_t attempts = 0;  // that are running
    std::chrono::seconds back_off{0};
    Clock::time_point next_attempt = {};
};

struct OpenTunnel {
    Tunnel tunnel;
    std::optional<Caller> caller;  // of an incoming one
    std::string alias;             // that libtorrent sees for this caller
    std::shared_ptr<Exit> exit;    // of an outgoing one
    bool must_close = false;

    OpenTunnel(os::File local, std::unique_ptr<http::Line> line, Caller from)
        : tunnel{std::move(local), std::move(line), Side::server}, caller{std::move(from)} {}
    OpenTunnel(os::File local, std::unique_ptr<http::Line> line, std::shared_ptr<Exit> to)
        : tunnel{std::move(local), std::move(line), Side::client}, exit{std::move(to)} {}
};

}  // namespace

struct Bridge::Impl {
    using Position = std::list<OpenTunnel>::iterator;

    std::string swarm_address;
    int swarm_port;
    os::File wake_signal{::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)};

    /// Guards the members below, and all that they point to except `OpenTunnel::tunnel`.  That
    /// belongs to `thread`, which copies without the lock, so that no caller waits for traffic.
    std::mutex mutex = {};
    std::map<std::string, std::shared_ptr<Exit>> exits = {};
    std::list<OpenTunnel> tunnels = {};                        // only `thread` removes one
    std::map<std::string, std::uint16_t> caller_aliases = {};  // by address group
    std::uint16_t next_alias = 0;
    std::size_t attempts = 0;

    // Only `thread` uses these two.
    Clock::time_point next_check = {};  // for stalled tunnels
    std::list<std::future<void>> attempt_threads = {};
    std::jthread thread = {};

    void wake() const { ::eventfd_write(wake_signal.descriptor(), 1); }

    [[nodiscard]] std::size_t count_tunnels(const auto& counts) const {
        return static_cast<std::size_t>(std::ranges::count_if(tunnels, counts));
    }

    [[nodiscard]] bool has_slot(const Caller& next) const {
        const auto is_of_kind = [&](const OpenTunnel& open) {
            return open.caller && open.caller->wallet.has_value() == next.wallet.has_value();
        };
        const auto is_same = [&,
                              group = http::address_group(next.address)](const OpenTunnel& open) {
            return is_of_kind(open) &&
                   (next.wallet ? open.caller->wallet == next.wallet
                                : http::address_group(open.caller->address) == group);
        };
        // libtorrent would close the connection of a stranger at once.
        if (!next.wallet && std::ssize(tunnels) >= wire::kConnectionsForStrangers) return false;
        return count_tunnels(is_of_kind) <
                   (next.wallet ? kTunnelsOfMembers : kTunnelsOfStrangers) &&
               count_tunnels(is_same) < (next.wallet ? kTunnelsPerWallet : kTunnelsPerAddress);
    }

    std::string choose_alias(const Caller& caller) {
        if (caller_aliases.size() == kCallerAliasesMax) caller_aliases.clear();
        const auto [found, is_new] =
            caller_aliases.try_emplace(http::address_group(caller.address));
        if (is_new) found->second = ++next_alias;
        return wire::make_caller_alias(found->second, caller.wallet.has_value());
    }

    void run(const std::stop_token& stop) {
        const std::stop_callback on_stop{stop, [this] { wake(); }};
        for (std::unique_lock lock{mutex}; !stop.stop_requested();) {
            const auto listening = exits;  // keeps the listeners open during `poll`
            std::vector<pollfd> waits{{wake_signal.descriptor(), POLLIN, 0}};
            for (const auto& [origin, exit] : listening)
                waits.push_back({may_attempt(*exit) ? exit->listener.descriptor() : -1, POLLIN, 0});
            int timeout_ms = tunnels.empty() ? -1 : 10'000;
            std::vector<Position> open;
            for (auto one = tunnels.begin(); one != tunnels.end(); ++one) open.push_back(one);
            lock.unlock();
            for (const auto& one : open) {
                std::ranges::copy(one->tunnel.list_waits(), std::back_inserter(waits));
                if (one->tunnel.has_more()) timeout_ms = 0;
            }
            ::poll(waits.data(), waits.size(), timeout_ms);
            auto next = waits.begin();
            if (eventfd_t count = 0; next++->revents != 0)
                ::eventfd_read(wake_signal.descriptor(), &count);
            const auto ended = copy_bytes(open, std::span{waits}.last(2 * open.size()));
            lock.lock();
            for (const auto& [origin, exit] : listening)
                if (next++->revents != 0) begin_attempt(origin, exit, stop);
            for (const auto& one : ended) tunnels.erase(one);
            tunnels.remove_if([](const OpenTunnel& one) {
                return one.must_close || (one.exit && !one.exit->route.is_wanted);
            });
        }
    }

    /// `waits` has two entries for each tunnel.  Returns those that have ended.
    std::vector<Position> copy_bytes(const std::vector<Position>& open,
                                     std::span<const pollfd> waits) {
        const auto now = Clock::now();
        const bool checks_all = now >= next_check;
        if (checks_all) next_check = now + std::chrono::seconds{5};
        std::vector<Position> ended;
        for (const auto& one : open) {
            const int events = waits[0].revents | waits[1].revents;
            waits = waits.subspan(2);
            const bool is_due = events != 0 || checks_all || one->tunnel.has_more();
            if ((is_due && !one->tunnel.copy(now)) || (events & (POLLERR | POLLHUP)) != 0)
                ended.push_back(one);
        }
        return ended;
    }

    /// Otherwise the connections of libtorrent wait in the queue of the listener.
    [[nodiscard]] bool may_attempt(const Exit& exit) const {
        return attempts < kAttemptsMax &&
               exit.attempts < (exit.state.problem.empty() ? kAttemptsPerOrigin : 1);
    }

    void begin_attempt(const std::string& origin, const std::shared_ptr<Exit>& exit,
                       const std::stop_token& stop) {
        auto local = accept_at_alias(exit->listener);
        const auto open = count_tunnels([&](const OpenTunnel& one) { return one.exit == exit; });
        if (!local.is_open() || !exit->route.is_wanted || Clock::now() < exit->next_attempt ||
            open + exit->attempts >= kTunnelsPerOrigin)
            return;
        attempt_threads.remove_if([](const std::future<void>& one) {
            return one.wait_for(std::chrono::seconds{0}) == std::future_status::ready;
        });
        const auto& pass = exit->route.pass;
        http::UpgradeRequest request{origin, wire::kPeerPath,
                                     pass.empty() ? "" : wire::kPassScheme + pass,
                                     exit->route.may_dial};
        try {
            attempt_threads.push_back(std::async(std::launch::async, &Impl::attempt, this, exit,
                                                 std::move(request), std::move(local), stop));
        } catch (const std::system_error&) {
            return;  // The machine has no thread left.  libtorrent dials again.
        }
        ++attempts;
        ++exit->attempts;
    }

    void attempt(const std::shared_ptr<Exit>& exit, const http::UpgradeRequest& request,
                 os::File local, const std::stop_token& stop) {
        std::unique_ptr<http::Line> line;
        RouteState result;
        try {
            line = http::request_upgrade(request, stop);
        } catch (const http::UpgradeRefused& error) {
            result = {.problem = error.what(), .status = error.status};
        } catch (const http::AddressRefused& error) {
            result = {.problem = error.what(), .is_private = true};
        } catch (const std::exception& error) {
            result = {.problem = error.what()};
        }
        const std::scoped_lock lock{mutex};
        --attempts;
        --exit->attempts;
        result.alias = exit->state.alias;
        exit->state = std::move(result);
        exit->back_off = line
                             ? std::chrono::seconds{0}
                             : std::clamp(2 * exit->back_off, std::chrono::seconds{1}, kBackOffMax);
        exit->next_attempt = Clock::now() + exit->back_off;
        wake();
        if (line) tunnels.emplace_back(std::move(local), std::move(line), exit);
    }
};

Bridge::Bridge(const std::string& listen, int port)
    : impl_{new Impl{listen == "0.0.0.0" || listen == "::" ? "127.0.0.1" : listen, port}} {
    impl_->thread = std::jthread{[&impl = *impl_](const std::stop_token& stop) {
        pthread_setname_np(pthread_self(), "tunnels");
        impl.run(stop);
    }};
}

Bridge::~Bridge() = default;

bool Bridge::has_slot(const Caller& caller) const {
    const std::scoped_lock lock{impl_->mutex};
    return impl_->has_slot(caller);
}

void Bridge::accept(Caller caller, std::unique_ptr<http::Line> line) {
    const std::scoped_lock lock{impl_->mutex};
    if (!impl_->has_slot(caller)) return;
    auto local =
        connect_from_alias(impl_->choose_alias(caller), impl_->swarm_address, impl_->swarm_port);
    if (!local.is_open()) return;
    auto alias = name_socket(local);
    impl_->tunnels.emplace_back(std::move(local), std::move(line), std::move(caller)).alias =
        std::move(alias);
    impl_->wake();
}

void Bridge::close_callers(const std::function<bool(const Caller&)>& must_go) {
    const std::scoped_lock lock{impl_->mutex};
    for (auto& open : impl_->tunnels)
        if (open.caller && must_go(*open.caller)) {
            open.must_close = true;
            impl_->wake();
        }
}

std::optional<std::string> Bridge::find_caller(const std::string& alias) const {
    const std::scoped_lock lock{impl_->mutex};
    for (const auto& open : impl_->tunnels)
        if (open.caller && open.alias == alias) return open.caller->address;
    return std::nullopt;
}

void Bridge::set_routes(std::map<std::string, Route> routes) {
    const std::scoped_lock lock{impl_->mutex};
    auto& exits = impl_->exits;
    if (exits.empty() && routes.empty()) return;
    for (const auto& [origin, exit] : exits) exit->route.is_wanted = false;
    std::erase_if(exits, [&](const auto& one) { return !routes.contains(one.first); });
    for (auto& [origin, route] : routes) {
        if (!exits.contains(origin)) {
            auto listener =
                listen_at_alias(wire::make_alias(wire::kOriginAliases, ++impl_->next_alias));
            if (!listener.is_open()) continue;
            RouteState state{name_socket(listener)};
            exits[origin] = std::make_shared<Exit>(Exit{{}, std::move(state), std::move(listener)});
        }
        exits[origin]->route = std::move(route);
    }
    impl_->wake();
}

std::map<std::string, RouteState> Bridge::list_routes() const {
    const std::scoped_lock lock{impl_->mutex};
    std::map<std::string, RouteState> states;
    for (const auto& [origin, exit] : impl_->exits) states[origin] = exit->state;
    return states;
}

}  // namespace tunnel
