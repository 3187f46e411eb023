// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/run_node.hpp"

#include <csignal>
#include <cstdlib>
#include <ctime>
#include <filesystem>
#include <limits>
#include <thread>

#include "api/credentials.hpp"
#include "programs/jotchain/background.hpp"
#include "programs/jotchain/errors.hpp"
#include "programs/jotchain/io.hpp"
#include "programs/jotchain/key_files.hpp"
#include "programs/jotchain/wallet_files.hpp"
#include "wallet/random.hpp"

namespace programs {

namespace {

/// Time for the node to close its connections and files after a signal.
constexpr timespec kShutdownTime{2, 0};

/// Writes the values of --api-origin as browsers do, and allows their hosts as --api-name does.
void normalize_api_origins(node::Options& options) {
    for (auto& text : options.api_origins) {
        const auto origin = api::parse_origin(text);
        if (!origin || !origin->is_secure())
            throw UsageError{"--api-origin: " + text +
                             " is not https://HOST, https://HOST:PORT or http://127.0.0.1:PORT."};
        text = origin->text;
        options.api_names.push_back(origin->host);
    }
}

/// Runs the node until SIGINT or SIGTERM.  One thread waits for these signals; all others block
/// them.
///
/// The node's loop may be busy with a long contract call, a large block, or a terminal that accepts
/// no more output.  The process does not wait for it: everything that the node has confirmed is on
/// the disk, and the next start repairs files that were half written, as after a power failure.  So
/// the process ends after kShutdownTime, or at the next signal.
void run_until_signal(node::Node& node, const wire::Magnet* link) {
    sigset_t signals;
    sigemptyset(&signals);
    for (const int number : {SIGINT, SIGTERM, SIGUSR2}) sigaddset(&signals, number);
    pthread_sigmask(SIG_BLOCK, &signals, nullptr);
    std::thread waiter{[&] {
        int number = 0;
        sigwait(&signals, &number);
        if (number == SIGUSR2) return;
        node.stop();
        if (sigtimedwait(&signals, nullptr, &kShutdownTime) != SIGUSR2) std::_Exit(0);
    }};
    const auto end_waiter = [&] {
        pthread_kill(waiter.native_handle(), SIGUSR2);
        waiter.join();
    };
    try {
        node.run(link);
    } catch (...) {
        end_waiter();
        throw;
    }
    end_waiter();
}

}  // namespace

void add_node_options(Command& command, NodeOptions& options) {
    auto& node = options.node;
    constexpr std::int64_t kPortMax = 65'535;
    constexpr std::int64_t kRateMax = 1 << 20;
    command.add_flag("--mine", node.mine, "mine, and vote if the wallet is a witness");
    command.add_flag("--alone", node.alone, "mine even if no peer is connected");
    command.add_number("--threads NUMBER", node.mining_threads, {1, 1024},
                       "number of threads that mine");
    command.add_flag("--vote", node.vote, "vote as a witness without mining");
    command.add_flag("--member", node.member,
                     "prove the wallet to peers, which then serve this node before strangers; "
                     "--mine and --vote include this");
    command.add_flag(
        "--vote-without-history", node.vote_without_history,
        "vote at once although votes.json is lost. A witness whose new vote contradicts "
        "an old one can lose its role.");
    command.add_text("--previous-passphrase-file FILE", options.previous_passphrase_file,
                     "passphrase of the wallet before `wallet set-key`, if previous.jwe or "
                     "private.jwe still has it");
    command.add_flag("--detach", options.detach,
                     "return when the node is ready; it continues in the background");
    command.add_text("--listen ADDRESS", node.listen,
                     "local address for connections of peers; 0.0.0.0 allows other machines, and "
                     ":: allows them with IPv6 too");
    command.add_number("--port PORT", node.swarm_port, {-1, kPortMax},
                       "port for peers; -1: any free port (default: the first free port from 6881 "
                       "to 6891)");
    command.add_list("--announce HOST:PORT", node.announce,
                     "address of this node in the magnet link, if it differs from --listen and "
                     "--port");
    command.add_list("--peer HOST:PORT", node.peers, "also connect to this peer");
    command.add_list("--tracker URL", node.trackers,
                     "also find peers with this BitTorrent tracker");
    command.add_flag("--lsd", node.lsd,
                     "always search for peers in the local network (BEP 14), which reveals the "
                     "network's info-hash there (default: only while no saved peer answers, and "
                     "never with a loopback address for --listen)");
    command.add_flag("--no-lsd", node.no_lsd,
                     "never search for peers in the local network, and ignore nodes that do");
    command.add_flag(
        "--dht", node.dht,
        "find peers with the public DHT (BEP 5), which reveals the network's info-hash "
        "to everyone");
    command.add_flag("--upnp", node.upnp, "ask the router to forward the port for peers");
    command.add_number("--connections-per-address NUMBER", node.connections_per_address, {1, 400},
                       "maximum number of peers with the same IP address that have not proved a "
                       "wallet. Increase it for test networks on one machine.");
    command.add_number("--upload-limit RATE", node.upload_limit, {0, kRateMax},
                       "maximum upload rate in KiB/s; 0: no limit");
    command.add_number("--download-limit RATE", node.download_limit, {0, kRateMax},
                       "maximum download rate in KiB/s; 0: no limit");
    command.add_text("--api ADDRESS", node.api_address,
                     "local address of the HTTP API and the web page; 0.0.0.0 allows other "
                     "machines, which must use HTTPS");
    command.add_text("--tls-cert FILE", node.tls_cert,
                     "certificate chain of the API in PEM format, which is read again when it "
                     "changes (default: a self-signed certificate)");
    command.add_text("--tls-key FILE", node.tls_key, "private key of --tls-cert in PEM format");
    command.add_number("--api-port PORT", node.api_port, {0, kPortMax},
                       "port of the HTTP API and the web page (default: any free port)");
    command.add_list(
        "--api-name HOST", node.api_names,
        "host name with which browsers may use the API, in addition to localhost and IP "
        "addresses");
    command.add_list("--api-origin URL", node.api_origins,
                     "accept logins only for this address, such as that of a reverse proxy; can be "
                     "repeated (default: the addresses on which the API listens)");
    command.add_number(
        "--api-rate NUMBER", node.api_rate, {0, 1'000'000},
        "maximum number of API requests per second from one address or wallet; a submitted "
        "transaction counts as 4 requests; 0: no limit");
    command.add_choice("--read-model on|off", node.read_model, {{"on", true}, {"off", false}},
                       "keep read_model.db, which lists, search and histories need; turn it off "
                       "on a node that only mines or votes");
    command.add_number("--disk-reserve MIB", node.disk_reserve, {1, 1 << 30},
                       "with less free disk space, do not mine, vote or accept transactions");
    command.add_number(
        "--base-changes NUMBER", node.base_changes, {1, 1'000'000'000},
        "least number of changed records between two base files of the state; for tests");
    command.add_choice("--log-level LEVEL", node.level,
                       {{"error", node::Level::error},
                        {"warning", node::Level::warning},
                        {"info", node::Level::info},
                        {"debug", node::Level::debug},
                        {"trace", node::Level::trace}},
                       "lowest level of the messages to log: error, warning, info, debug or trace");
    add_common_options(command, options.common, {.passphrase = true});
}

void run_node(NodeOptions options, const wire::Magnet* link) {
    const auto& common = options.common;
    if (options.node.lsd && options.node.no_lsd)
        throw UsageError{"--lsd and --no-lsd contradict each other. Pass only one of them."};
    if (options.node.tls_cert.empty() != options.node.tls_key.empty())
        throw UsageError{"--tls-cert and --tls-key belong together. Pass both or neither."};
    if (auto& listen = options.node.listen; listen.starts_with('[') && listen.ends_with(']'))
        listen = listen.substr(1, listen.size() - 2);
    normalize_api_origins(options.node);
    options.node.home = common.home;
    options.node.log = common.json ? node::Logger::Style::json : node::Logger::Style::text;
    // The node in the background has no terminal to ask for the passphrase.
    const bool signs = options.node.mine || options.node.vote;
    NodeKeys keys;
    if (signs || options.node.member)
        keys = open_node_keys(common, options.previous_passphrase_file, signs);
    options.node.data_keys = std::move(keys.data_keys);
    if (keys.signer != nullptr && !options.node.vote_without_history)
        options.node.vote_without_history = is_unused_key(common.home, keys.signer->key().id());
    const auto run_here = [&] {
        node::Node node{std::move(options.node), std::move(keys.signer),
                        std::move(keys.previous_signer), wallet::random_bytes};
        run_until_signal(node, link);
    };
    if (!options.detach) return run_here();
    const auto log_file = common.home + "/node.log";
    options.node.log_file = log_file;
    run_in_background([&](std::function<void()> when_ready) {
        options.node.when_ready = std::move(when_ready);
        run_here();
    });
    if (!common.json)
        print("The node runs in the background and writes its log to " + log_file +
              ".\nStop it with: jotchain stop --home " + common.home);
}

}  // namespace programs
