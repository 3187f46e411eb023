// SPDX-License-Identifier: Apache-2.0
#include "swarm/session_lt.hpp"

#include <fcntl.h>
#include <netinet/in.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include <libtorrent/alert.hpp>
#include <libtorrent/session_params.hpp>
#include <libtorrent/settings_pack.hpp>

#include <algorithm>
#include <cerrno>
#include <optional>
#include <stdexcept>
#include <system_error>

#include "os/file.hpp"
#include "wire/peer_limits.hpp"

namespace swarm {

using Pack = lt::settings_pack;

namespace {

constexpr int kFirstPort = 6881;
constexpr int kLastPort = 6891;
constexpr int kAttemptsForAnyPort = 5;

/// With the usual limit of 1,024, connections could leave no descriptor for the files of the node.
void raise_descriptor_limit() {
    rlimit limit{};
    if (::getrlimit(RLIMIT_NOFILE, &limit) != 0) return;
    limit.rlim_cur = std::clamp<rlim_t>(8 * wire::kConnectionsMax, limit.rlim_cur, limit.rlim_max);
    ::setrlimit(RLIMIT_NOFILE, &limit);
}

int bytes_per_second(std::int64_t kib) {
    return static_cast<int>(std::clamp<std::int64_t>(kib, 0, 1 << 20) * 1'024);
}

bool is_wildcard(const std::string& listen) { return listen == "0.0.0.0" || listen == "::"; }

std::string listen_interfaces(const std::string& listen, int port) {
    const auto suffix = ':' + std::to_string(port);
    if (listen == "::") return "0.0.0.0" + suffix + ",[::]" + suffix;
    return (listen.contains(':') ? '[' + listen + ']' : listen) + suffix;
}

/// Returns `port` if it is free on all addresses of the wildcard, or any such port for 0.
/// libtorrent opens a socket for each address.  It would ignore addresses on which the port is in
/// use, and for 0 it would choose another port on each address.
std::optional<int> find_common_port(const std::string& wildcard, int port) {
    const lt::tcp::endpoint endpoint{lt::make_address(wildcard), static_cast<std::uint16_t>(port)};
    try {
        lt::io_context context;
        lt::tcp::acceptor probe{context, endpoint.protocol()};
        probe.set_option(lt::tcp::acceptor::reuse_address{true});
        if (const int off = 0; endpoint.address().is_v6())
            ::setsockopt(probe.native_handle(), IPPROTO_IPV6, IPV6_V6ONLY, &off, sizeof off);
        probe.bind(endpoint);
        return probe.local_endpoint().port();
    } catch (const lt::system_error&) {
        return std::nullopt;
    }
}

/// Returns the settings.  Only those that differ from the defaults of libtorrent are set.
Pack settings(const SwarmOptions& options, int port) {
    Pack s;
    s.set_str(Pack::listen_interfaces, listen_interfaces(options.listen, port));
    s.set_bool(Pack::enable_dht, options.dht);
    s.set_bool(Pack::enable_lsd, uses_lsd(options));
    s.set_bool(Pack::enable_upnp, options.upnp);
    s.set_bool(Pack::enable_natpmp, options.upnp);
    // uTP is eight times slower than TCP, and 512 KiB take a second.
    s.set_bool(Pack::enable_outgoing_utp, false);
    s.set_bool(Pack::enable_incoming_utp, false);
    s.set_bool(Pack::listen_system_port_fallback, false);  // report a port that is in use
    s.set_bool(Pack::enable_ip_notifier, is_wildcard(options.listen));
    s.set_bool(Pack::allow_multiple_connections_per_ip, true);
    // The obfuscation with RC4 does not protect anything and costs three quarters of the speed.
    s.set_int(Pack::out_enc_policy, Pack::pe_disabled);
    s.set_int(Pack::in_enc_policy, Pack::pe_disabled);
    s.set_int(Pack::max_retry_port_bind, 0);
    s.set_int(Pack::min_reconnect_time, 1);
    s.set_int(Pack::max_failcount, 100);  // never reached, because libtorrent counts to 31
    s.set_int(Pack::peer_connect_timeout, 5);
    s.set_int(Pack::connections_limit, wire::kConnectionsMax);
    s.set_int(Pack::connections_slack, 0);  // otherwise libtorrent closes others for a surplus one
    s.set_int(Pack::max_peer_recv_buffer_size, 128 * 1'024);
    s.set_int(Pack::handshake_timeout, 15);  // a tunnel may need that long
    s.set_int(Pack::alert_queue_size, 50'000);
    s.set_int(Pack::aio_threads, 2);
    s.set_int(Pack::unchoke_slots_limit, -1);
    s.set_int(Pack::max_peerlist_size, 1'000);
    s.set_int(Pack::listen_queue_size, 2'048);
    // Otherwise only the first tracker that answers learns of this node.
    s.set_bool(Pack::announce_to_all_trackers, true);
    s.set_bool(Pack::announce_to_all_tiers, true);
    s.set_int(Pack::stop_tracker_timeout, 1);
    s.set_int(Pack::connection_speed, 200);
    s.set_int(Pack::upload_rate_limit, bytes_per_second(options.upload_limit));
    s.set_int(Pack::download_rate_limit, bytes_per_second(options.download_limit));
    s.set_str(Pack::user_agent, "jotchain");
    s.set_int(Pack::alert_mask, lt::alert_category::status | lt::alert_category::error |
                                    lt::alert_category::storage | lt::alert_category::peer);
    return s;
}

}  // namespace

std::unique_ptr<lt::session> open_session(const SwarmOptions& options) {
    raise_descriptor_limit();
    const int first = options.port == 0 ? kFirstPort : std::max(options.port, 0);
    const int last = options.port == 0 ? kLastPort : first;
    // The kernel chooses a port that is free for TCP, but libtorrent needs it for UDP too.
    const int attempts = options.port < 0 ? kAttemptsForAnyPort : last - first + 1;
    for (int attempt = 0; attempt < attempts; ++attempt) {
        const int port = std::min(first + attempt, last);
        const auto usable =
            is_wildcard(options.listen) ? find_common_port(options.listen, port) : port;
        if (!usable) continue;
        auto session =
            std::make_unique<lt::session>(lt::session_params{settings(options, *usable), {}});
        if (session->listen_port() == 0) continue;
        return session;
    }
    const auto ports =
        first == last ? "Port " + std::to_string(first) + " is" : "All ports from 6881 to 6891 are";
    throw std::runtime_error{
        "Cannot listen on \"" + options.listen + "\". " + ports +
        " in use, or that is no IP address of this machine, such as 127.0.0.1."};
}

bool uses_lsd(const SwarmOptions& options) {
    lt::error_code error;
    const auto address = lt::make_address(options.listen, error);
    return options.lsd || (options.local_search && !error && !address.is_loopback());
}

void restart_lsd(lt::session& session) {
    for (const bool enable : {false, true}) {
        Pack change;
        change.set_bool(Pack::enable_lsd, enable);
        session.apply_settings(std::move(change));
    }
}

void sync_to_disk(const std::string& path, int flags) {
    const auto problem = "Cannot write " + path + " to the disk";
    const auto file = os::File::try_open(path, flags);
    if (!file.is_open() || !file.sync()) os::throw_errno(problem);
}

}  // namespace swarm
