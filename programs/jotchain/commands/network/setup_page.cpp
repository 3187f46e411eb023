// SPDX-License-Identifier: Apache-2.0
// The node needs a key to mine and vote, and the key of the person never leaves the browser.  So
// the network begins with two wallets.  That of the node signs blocks 0 to 2, and gives up the role
// admin in block 2.  If it kept the role, the person could approve no important change without it.
#include "programs/jotchain/commands/network/setup_page.hpp"

#include <cerrno>
#include <filesystem>
#include <fstream>
#include <memory>
#include <utility>

#include "api/json_response.hpp"
#include "client/errors.hpp"
#include "client/wallets/key_files.hpp"
#include "client/wallets/wallet_files.hpp"
#include "http/addresses.hpp"
#include "launch/redirect_file.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/network/run_node.hpp"
#include "programs/jotchain/commands/wallet/new_wallet.hpp"
#include "setup/setup_request.hpp"
#include "setup/setup_server.hpp"
#include "wallet/key_file.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

/// The wallet exists if the command was interrupted before, or if the operator has prepared it.
UnlockedKey open_or_create_node_wallet(const SetupOptions& options) {
    const auto& common = options.node.common;
    const auto path = wallet_path(common);
    if (std::filesystem::exists(path)) return unlock_key(common, path);
    if (!common.json)
        print("The node gets a wallet of its own, which it needs at each start. You make your "
              "personal wallet in the browser afterwards.");
    return create_file_wallet(common, options.sheet, "", wallet::kBitsDefault);
}

/// Returns the origin of the API for other machines, or an empty string if they cannot use it.
std::string find_public_origin(const node::Options& options) {
    if (!options.api_origins.empty()) return options.api_origins.front();
    if (http::is_loopback_host(options.api_address)) return {};
    const auto hosts =
        options.api_names.empty() ? http::addresses_of(options.api_address) : options.api_names;
    return "https://" + hosts.front() + ':' + std::to_string(options.api_port);
}

/// Starts the server on an address of its own, and shows its link.  Returns a server that keeps the
/// port of the node: if that is in use, the command must fail before it creates the network.
std::unique_ptr<http::HttpServer> serve_local_page(SetupOptions& options, Json choices,
                                                   std::optional<setup::SetupServer>& server,
                                                   std::optional<launch::RedirectFile>& redirect) {
    const auto& common = options.node.common;
    auto& settings = options.node.node;
    auto reservation = std::make_unique<http::HttpServer>(
        http::HttpOptions{.address = "127.0.0.1", .port = settings.api_port},
        [](const api::Request&, const http::Respond& respond) {
            respond(
                api::problem(404, "Not Found",
                             "This node has no network yet. Open the link of `jotchain setup`."));
        });
    settings.api_port = reservation->port();
    const auto link = server.emplace(std::move(choices)).link();
    redirect.emplace(common.home + "/setup.html", link);
    if (common.json)
        print_json(Json::object({{"event", "setup"}, {"link", link}}));
    else
        print("Open this link in a browser on this machine. Do not share it: the person who uses "
              "it becomes the admin.\n  " +
              link);
    if (!options.no_open) redirect->open();
    return reservation;
}

/// Returns when a page has created the network, with the function that answers this page.  Starts
/// `server`, and sets the port and the passphrase for the node.
http::Respond create_network_in_browser(SetupOptions& options,
                                        std::optional<setup::SetupServer>& server) {
    const auto& common = options.node.common;
    auto& settings = options.node.node;
    setup::refuse_existing_network(common.home);
    const store::DataDir dir{common.home};
    const auto key = open_or_create_node_wallet(options);
    options.node.passphrase = key.passphrase;
    options.network.founder = wallet_name(common);
    if (options.network.founder.empty()) options.network.founder = "Node 1";
    const auto offers = setup::list_template_offers(options.network, options.template_name);

    auto choices = setup::describe_setup_choices(options.network, offers);
    std::optional<launch::RedirectFile> redirect;
    std::unique_ptr<http::HttpServer> reservation;
    if (options.is_public())
        server.emplace(std::move(choices), *options.public_link, settings.api_port);
    else
        reservation = serve_local_page(options, std::move(choices), server, redirect);

    for (;;) {
        const auto [body, respond] = server->wait_for_request();
        try {
            setup::write_genesis_file(setup::read_setup_request(options.network, offers, body),
                                      *key.signer, common.home, dir);
            return respond;
        } catch (const UsageError& error) {
            respond(api::problem(400, "Bad Request", error.what()));
        } catch (const RefusedError& error) {
            respond(api::problem(400, "Bad Request", error.what()));
        }
    }
}

/// The command that starts the node again, with the options that decide who can reach it.
std::string describe_restart(const launch::NodeOptions& options) {
    const auto& settings = options.node;
    auto text = std::string{program_invocation_name} + " node --mine --home " +
                options.common.home + " --api-port " + std::to_string(settings.api_port);
    if (!http::is_loopback_host(settings.api_address)) text += " --api " + settings.api_address;
    if (!http::is_loopback_host(settings.listen)) text += " --listen " + settings.listen;
    return text;
}

}  // namespace

std::string find_sign_in_link(const launch::NodeOptions& options) {
    std::string local_url;
    std::ifstream{options.common.home + "/api.url"} >> local_url;
    const auto& origins = options.node.api_origins;  // with these, loopback accepts no login
    return (origins.empty() ? local_url : origins.front()) + "/#sign-in";
}

// The page gets the link to the node only when the node listens.  Until then, another user of the
// machine could take its port.
void create_and_run(SetupOptions options, const std::function<void()>& when_ready) {
    std::optional<setup::SetupServer> server;
    auto respond = create_network_in_browser(options, server);
    if (!options.node.common.json && !options.is_public())
        print("Created the network. To start the node again later, run this command with your "
              "other options:\n  " +
              describe_restart(options.node));
    auto running = options.node;
    options.node.passphrase.reset();
    running.node.mine = true;
    running.node.before_listening = [&] {
        if (server) server->stop_listening();
    };
    running.node.when_ready = [&] {
        std::exchange(respond, nullptr)(
            api::json_response(Json::object({{"link", find_sign_in_link(options.node)},
                                             {"origin", find_public_origin(options.node.node)}})));
        server.reset();
        when_ready();
    };
    run_node(std::move(running), nullptr);
}

}  // namespace programs
