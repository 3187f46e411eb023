// SPDX-License-Identifier: Apache-2.0
#include "launch/node_options.hpp"

#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <limits>

#include "api/access/credentials.hpp"
#include "backup/encryption/folder_key.hpp"
#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "cli/settings.hpp"
#include "client/errors.hpp"
#include "client/organisations/staff.hpp"
#include "client/user_files.hpp"
#include "client/wallets/key_files.hpp"
#include "client/wallets/wallet_files.hpp"
#include "launch/outsider_settings.hpp"
#include "log/notes.hpp"
#include "node/files/genesis_file.hpp"
#include "store/file_names.hpp"
#include "wire/tunnels.hpp"

namespace launch {

using namespace client;

namespace {

/// Writes the values of --api-origin as browsers do, and allows their hosts as --api-name does.
void normalize_api_origins(node::Options& options, const cli::Configuration& configuration) {
    for (auto& text : options.api_origins) {
        const auto origin = api::parse_origin(text);
        if (!origin || !origin->is_secure())
            throw UsageError{
                "--api-origin: " + text +
                " is not https://HOST, https://HOST:PORT or http://127.0.0.1:PORT. Leave "
                "out the path under which a proxy serves the node." +
                configuration.describe_origins({"--api-origin"})};
        text = origin->text;
        options.api_names.push_back(origin->host);
    }
}

/// A wrong value does not prevent the start, because the node may have other peers.
void normalize_peer_origins(std::vector<std::string>& peers) {
    for (auto& text : peers) {
        if (!text.contains("://")) continue;
        const auto origin = api::parse_origin(text);
        if (origin && wire::is_https_origin(origin->text))
            text = origin->text;
        else
            logging::write_note("warning: --peer: " + text +
                                " is neither HOST:PORT nor an address such as https://HOST.");
    }
}

/// Writes the origins of other sites as browsers do.
void normalize_sites(std::vector<std::string>& sites, const char* flag,
                     const cli::Configuration& configuration) {
    for (auto& text : sites) {
        const auto origin = api::parse_origin(text);
        if (!origin)
            throw UsageError{flag + (": " + text) +
                             " is not https://HOST[:PORT] or http://HOST[:PORT]. Name each site, "
                             "without a path or a wildcard." +
                             configuration.describe_origins({flag})};
        text = origin->text;
    }
}

void normalize_frame_origins(std::vector<std::string>& sites,
                             const cli::Configuration& configuration) {
    // Each response names all of them, and nginx takes 4 KiB of headers.
    constexpr std::size_t kSitesMax = 8;
    normalize_sites(sites, "--frame-origin", configuration);
    const auto refuse = [&](const std::string& why) {
        throw UsageError{"--frame-origin: " + why +
                         configuration.describe_origins({"--frame-origin"})};
    };
    if (sites.size() > kSitesMax) refuse("At most 8 sites can frame the pages. Name fewer.");
    for (const auto& site : sites)
        if (site.find_first_of("[_") != std::string::npos)
            refuse(site + " has an IPv6 address or an underscore, which browsers ignore here. Use "
                          "another name of the site.");
}

/// OpenSSL would search a file of any size.  The node reports a file that cannot be read.
void check_tls_size(const std::string& path) {
    if (::access(path.c_str(), R_OK) != 0) return;
    if (std::filesystem::is_regular_file(path))
        (void)InputFile{path}.check_size(text::kTlsFileLimit);
    if (std::filesystem::is_character_file(path)) (void)read_bytes(path, text::kTlsFileLimit);
}

}  // namespace

bool has_closed_network(const std::string& home) {
    std::string first_line;
    std::getline(std::ifstream{home + '/' + store::kGenesisFile}, first_line);
    return node::begins_closed_network(first_line);
}

// This function is the table of settings.  The configuration file, the environment variables, the
// example file, the man page and the completions follow from it.  After a change, run
// scripts/reference_pages.py.
void add_node_options(cli::Command& command, NodeOptions& options) {
    auto& node = options.node;
    constexpr std::int64_t kPortMax = 65'535;
    constexpr std::int64_t kRateMax = 1 << 20;
    constexpr const char* kLowPort =
        "Ports from 1 to 1023 need privileges, which the service does not have.";
    constexpr const char* kHighPort =
        "Linux uses the ports from 32768 on for outgoing connections, so the port may be in use "
        "when the node starts.";

    // Options for a single start.  They are not settings.
    add_common_options(command, options.common, {.passphrase = true});
    add_source_options(command, options.sources);
    command.add_flag(
        "--vote-without-history", node.vote_without_history,
        "vote immediately even though votes.json is lost. A witness whose new vote contradicts "
        "an old one can lose its role.");
    command.add_flag("--only-member", node.only_member,
                     "after a restore or without votes.json, do not wait for the nodes of members "
                     "that are not connected. If one "
                     "of them has later blocks or votes, the witness can lose its role, or the "
                     "network gets two final chains.");
    command.add_text("--previous-passphrase-file FILE", options.previous_passphrase_file,
                     "passphrase of the wallet before `wallet set-key`, if previous.jwe or "
                     "private.jwe still has it");
    command.add_text("--mirror DIR", node.mirror,
                     "in a closed network, take encrypted files from this directory instead of "
                     "downloading them. A member's node must supply their keys.");
    command.add_flag("--detach", options.detach,
                     "return when the node is ready; it continues in the background");

    command.begin_settings("Wallet, mining and voting");
    command.add_to_settings("--passphrase-file")
        .if_empty("Without a terminal or the variable, a node that needs its wallet cannot start.");
    command.add_flag("--mine", node.mine, "mine, and vote if the wallet is a witness")
        .if_off("Transactions remain pending unless another node mines.")
        .if_on("The node needs its wallet, and mines only if the wallet may do so.");
    command
        .add_flag("--alone", node.alone,
                  "mine and show private values even if no peer is connected")
        .if_off("A miner without peers waits, unless no other wallet has the role miner.")
        .if_on("A node that is cut off mines blocks that the network may replace later.");
    command
        .add_number("--threads NUMBER", node.mining_threads, {1, 1024},
                    "number of threads that mine")
        .too_low("Other miners find a larger share of the blocks.")
        .too_high("The difficulty rises, so the network uses more power without being faster. "
                  "Threads beyond the number of cores gain nothing.");
    command.add_flag("--vote", node.vote, "vote as a witness without mining")
        .if_off("Without --mine, a witness does not vote. Blocks become final only while two "
                "thirds of the witnesses vote.");
    command
        .add_flag("--member", node.member,
                  "prove the wallet to peers, which then serve this node before strangers; "
                  "--mine, --vote and a closed network include this")
        .if_off("Without --mine and --vote, the node gets no private values, and can fall behind "
                "in a busy network.");

    command.begin_settings("Peers");
    command
        .add_text("--listen ADDRESS", node.listen,
                  "local address for connections of peers; 0.0.0.0 allows other machines, and "
                  ":: allows them with IPv6 too")
        .if_wrong("With a loopback address, no other machine can connect directly, and the "
                  "traffic of --tracker, --dht, --lsd and --upnp stays on this machine. With a "
                  "public address, anyone who has the magnet link can read an open network.");
    command
        .add_number("--port PORT", node.swarm_port, {-1, kPortMax},
                    "port for peers; -1: any free port (default: the first free port from 6881 "
                    "to 6891)")
        .too_low(kLowPort)
        .too_high(kHighPort);
    command
        .add_list("--announce HOST:PORT", node.announce,
                  "address of this node in the magnet link, if it differs from --listen and "
                  "--port; the other members save the first one")
        .if_wrong("Nodes that join with the link cannot reach this node directly.");
    command
        .add_list("--peer HOST:PORT", node.peers,
                  "also connect to this peer, or through its HTTPS address https://HOST")
        .if_empty("The node uses the peers that it has saved or found in the magnet link.");
    command
        .add_flag("--private-peers", node.private_peers,
                  "also connect to members whose announced name leads to a private address, as "
                  "in an intranet")
        .if_off("In an intranet, the node can lose a partner whose address has changed.")
        .if_on("A member can make the node open connections to any address of your intranet.");
    command
        .add_list("--tracker URL", node.trackers,
                  "also find peers with this BitTorrent tracker; can be repeated, and the node "
                  "announces itself to all")
        .if_wrong("The tracker learns the network's info-hash, with which its operator can "
                  "download an open network. The log reports a tracker that fails.");
    command
        .add_flag("--lsd", options.lsd,
                  "always or never search for peers in the local network (BEP 14), which "
                  "reveals the network's info-hash there (default: auto, which searches only "
                  "while no saved peer answers, and never with a loopback address for --listen)")
        .if_off("Nodes do not find each other again if all their addresses have changed.")
        .if_on("Others in the local network can find the node and read an open network.");
    command
        .add_flag("--dht", node.dht,
                  "find peers with the public DHT (BEP 5), which reveals the network's info-hash "
                  "to everyone")
        .if_on("Anyone on the internet can find the node and read an open network.");
    command.add_flag("--upnp", node.upnp, "ask the router to forward the port for peers")
        .if_off(
            "Peers cannot connect directly to a node behind a router, unless you forward the port.")
        .if_on("The port for peers may become reachable from the internet.");
    command
        .add_number("--connections-per-address NUMBER", node.connections_per_address, {1, 400},
                    "maximum number of peers with the same IP address that have not proved a "
                    "wallet. Increase it for test networks on one machine.")
        .too_low("Nodes without a wallet behind one router replace each other.")
        .too_high("One address can take more of the memory and of the slots for strangers.");
    command
        .add_number("--upload-limit RATE", node.upload_limit, {0, kRateMax},
                    "maximum upload rate in KiB/s; 0: no limit")
        .too_low("Peers get the blocks and votes of this node late, and new nodes join slowly.")
        .too_high(
            "A node that joins can use all the upload bandwidth while it downloads the ledger.");
    command
        .add_number("--download-limit RATE", node.download_limit, {0, kRateMax},
                    "maximum download rate in KiB/s; 0: no limit")
        .too_low("The node falls behind when the network is busy.")
        .too_high("The node can use all the download bandwidth while it catches up.");

    command.begin_settings("HTTP API");
    command
        .add_text("--api ADDRESS", node.api_address,
                  "local address of the HTTP API and the web page; 0.0.0.0 allows other "
                  "machines, which must use HTTPS")
        .if_wrong("With a loopback address, only this machine can use the API. With a public "
                  "address, anyone can read the public records of an open network.");
    command
        .add_text("--tls-cert FILE", node.tls_cert,
                  "certificate chain of the API in PEM format, which is read again when it "
                  "changes (default: a self-signed certificate)")
        .if_empty("Browsers on other machines warn of the certificate, and commands pin it.");
    command.add_text("--tls-key FILE", node.tls_key, "private key of --tls-cert in PEM format")
        .if_wrong("The node does not start.");
    command
        .add_number("--api-port PORT", node.api_port, {0, kPortMax},
                    "port of the HTTP API and the web page (default: any free port)")
        .too_low(kLowPort)
        .too_high(kHighPort);
    command
        .add_list("--api-name HOST", node.api_names,
                  "host name with which browsers may use the API, in addition to localhost and IP "
                  "addresses")
        .if_wrong("The node refuses requests for a host name that it does not know.");
    command
        .add_list("--api-origin URL", node.api_origins,
                  "accept logins only for this address, such as that of a reverse proxy; can be "
                  "repeated; with https://, the node also accepts tunnels there (default: the "
                  "addresses on which the API listens)")
        .if_wrong("The node refuses logins.");
    command
        .add_list("--cors-origin URL", node.cors_origins,
                  "let web pages of this origin use the plain API and read published views (CORS); "
                  "can be repeated")
        .if_wrong("Browsers block the requests of those pages.");
    command
        .add_list("--frame-origin URL", node.frame_origins,
                  "let web pages of this origin show published views and forms in a frame; can be "
                  "given 8 times")
        .if_wrong("Browsers leave the frame empty.");
    command
        .add_flag("--api-proxy", node.is_behind_proxy,
                  "a reverse proxy on this machine names the address of each client in the header "
                  "X-Forwarded-For")
        .if_off("All clients of a proxy share the limits of one address, and the log names the "
                "proxy.")
        .if_on("If the proxy passes on the header of a client unchanged, clients choose their "
               "address and evade the limits.");
    command
        .add_number(
            "--api-rate NUMBER", node.api_rate, {0, 1'000'000},
            "maximum number of API requests per second from one address or wallet; a submitted "
            "transaction counts as 4 requests; 0: no limit")
        .too_low("Clients get the status 429 and must wait, so pages and imports are slow.")
        .too_high("One client can slow down the API for all others.");

    command.begin_settings("Storage");
    command
        .add_choice("--read-model on|off", node.read_model, {{"on", true}, {"off", false}},
                    "keep read_model.db, which lists, search and histories need; turn it off "
                    "on a node that only mines or votes")
        .if_off("The API answers requests for lists with the status 501.")
        .if_on("The node needs more disk space and processor time.");
    command
        .add_number("--disk-reserve MIB", node.disk_reserve, {1, 1 << 30},
                    "with fewer free MiB on the disk, do not mine, vote or accept transactions")
        .too_low("The warning comes late, and other programs on the machine run into a full disk.")
        .too_high("The node stops working although the disk has space.");
    command
        .add_number("--unfinal-limit MIB", node.unfinal_limit, {1, 1 << 30},
                    "while finality stands still, accept no transactions when the blocks that are "
                    "not final need this much memory")
        .too_low("Clients get errors soon after a witness has failed.")
        .too_high("A long failure of the witnesses can use up the memory of the machine.");
    command
        .add_number("--deposit-limit MIB", node.deposit_limit, {1, 1 << 20},
                    "keep this much of encrypted private values for each other member")
        .too_low("An organisation with one node has no second copy of its new values.")
        .too_high("The deposits can use up the memory of the machine.");
    command
        .add_number(
            "--base-changes NUMBER", node.base_changes, {1, 1'000'000'000},
            "minimum number of changed records between two base files of the state; for tests")
        .too_low("The node writes its whole state more often, and seeds different snapshots from "
                 "its peers.")
        .too_high("A start takes longer, and the node offers older snapshots to new nodes.");

    command.begin_settings("Attached files");
    command
        .add_choice("--keep-files all|organisation", node.keeps_all_files,
                    {{"all", true}, {"organisation", false}},
                    "keep all files that records name, or only those that the node's organisation "
                    "has submitted; the node fetches others when a client asks for them")
        .if_wrong("A file is saved only if two nodes keep it.");
    command
        .add_number("--file-quota MIB", node.file_quota, {0, 1 << 30},
                    "maximum size of all attached files on this node")
        .too_low("The node refuses uploads, and keeps no copies for other members.")
        .too_high("Files can fill the disk up to twice --disk-reserve.");
    command
        .add_number("--file-expiry SECONDS", node.file_expiry, {1, 365 * 24 * 60 * 60},
                    "time after which an upload that no block names is deleted")
        .too_low("A record that is submitted late lacks its file.")
        .too_high("Unused uploads take up the quota for longer.");
    command
        .add_number("--read-log-days DAYS", node.read_log_days, {1, 36'500},
                    "time for which the node remembers who was given private values")
        .too_low("Nobody can tell a person who has read their record some time ago.")
        .too_high("The log takes more space, and shows the work of the staff for longer.");

    add_outsider_settings(command, options.outsiders);
    add_mail_settings(command, options.mail);
    add_sign_on_settings(command, options.sign_on);

    command.begin_settings("Log");
    command
        .add_choice("--log-level LEVEL", node.level,
                    {{"error", logging::Level::error},
                     {"warning", logging::Level::warning},
                     {"info", logging::Level::info},
                     {"debug", logging::Level::debug},
                     {"trace", logging::Level::trace}},
                    "lowest level of the messages to log: error, warning, info, debug or trace")
        .too_low("With debug or trace, the log grows with each transaction and can fill the disk.")
        .too_high("With error, the log lacks the warnings that come before a failure.");
    command
        .add_choice(
            "--log-format text|json", node.log,
            {{"text", logging::Logger::Style::text}, {"json", logging::Logger::Style::json}},
            "format of the log; --json also selects json")
        .if_wrong("A log collector that expects a JSON object in each line cannot read text.");
    command.end_settings();

    command.set_preparation([&command, &options] {
        options.configuration = apply_settings(command, options.sources, options.common.home);
    });
}

void check_node_options(NodeOptions& options) {
    for (const auto& file : {options.node.tls_cert, options.node.tls_key}) check_tls_size(file);
    if (options.node.tls_cert.empty() != options.node.tls_key.empty())
        throw UsageError{"--tls-cert and --tls-key belong together. Pass both or neither." +
                         options.configuration.describe_origins({"--tls-cert", "--tls-key"})};
    if (auto& listen = options.node.listen; listen.starts_with('[') && listen.ends_with(']'))
        listen = listen.substr(1, listen.size() - 2);
    if (const auto& mirror = options.node.mirror;
        !mirror.empty() && !std::filesystem::is_directory(mirror))
        throw UsageError{"--mirror: " + mirror +
                         " is not a directory. Pass the one into which the BitTorrent client has "
                         "downloaded the files."};
    normalize_api_origins(options.node, options.configuration);
    normalize_peer_origins(options.node.peers);
    normalize_sites(options.node.cors_origins, "--cors-origin", options.configuration);
    normalize_frame_origins(options.node.frame_origins, options.configuration);
    options.node.vouchers = check_outsider_settings(options.outsiders, options.configuration);
    options.node.mail =
        check_mail_settings(options.mail, options.node.read_model, options.configuration);
    options.node.sign_on =
        check_sign_on_settings(options.sign_on, options.common.home, options.configuration);
    if (options.lsd) (*options.lsd ? options.node.lsd : options.node.no_lsd) = true;
}

NodeKeys open_keys(NodeOptions& options) {
    const auto& common = options.common;
    auto& settings = options.node;
    if (!settings.only_join && has_closed_network(common.home)) {
        if (!std::filesystem::exists(common.home + "/wallet.jwe"))
            throw UsageError{"The network is closed, so its nodes need a wallet. Create one with "
                             "`jotchain wallet new --name NAME --home " +
                             common.home + "`, and run this command again."};
        settings.member = true;
    }
    const bool signs = settings.mine || settings.vote;
    if (!signs && !settings.member) return {};
    auto keys = open_node_keys(common, options.previous_passphrase_file, signs, options.passphrase);
    backup::update_folder_key(common.home, std::exchange(keys.passphrase, nullptr));
    settings.data_keys = std::move(keys.data_keys);
    if (!settings.vote_without_history)
        settings.vote_without_history = is_unused_key(common.home, keys.signer->key().id());
    const auto name = options.join_name.empty() ? wallet_name(common) : options.join_name;
    if (!name.empty())
        settings.sign_join_request = [name, organisation = options.organisation,
                                      post = options.post](jose::Signer& key,
                                                           const base::NetworkId& network) {
            return organisation.empty() ? sign_wallet_token(key, name, &network)
                                        : sign_staff_token(key, name, network, organisation, post);
        };
    return keys;
}

}  // namespace launch
