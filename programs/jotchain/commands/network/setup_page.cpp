// SPDX-License-Identifier: Apache-2.0
// The node needs a key to mine and vote, and the key of the person never leaves the browser.  So
// the network begins with two wallets.  That of the node signs blocks 0 to 2, and gives up the role
// admin in block 2.  If it kept the role, the person could approve no important change without it.
#include "programs/jotchain/commands/network/setup_page.hpp"

#include <cerrno>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <memory>
#include <utility>

#include "api/json_response.hpp"
#include "client/errors.hpp"
#include "client/wallets/key_files.hpp"
#include "client/wallets/wallet_files.hpp"
#include "http/addresses.hpp"
#include "http/http_client.hpp"
#include "launch/redirect_file.hpp"
#include "node/snapshot/admission.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/network/run_node.hpp"
#include "programs/jotchain/commands/wallet/new_wallet.hpp"
#include "setup/applying_node.hpp"
#include "setup/invitation.hpp"
#include "setup/setup_request.hpp"
#include "setup/setup_server.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

/// The wallet exists if the command was interrupted before, or if the operator has prepared it.
UnlockedKey open_or_create_node_wallet(const SetupOptions& options, const store::DataDir& dir) {
    const auto& common = options.node.common;
    const auto path = wallet_path(common);
    if (std::filesystem::exists(path)) return unlock_key(common, path);
    if (!common.json)
        print("The node gets a wallet of its own, which it needs at each start. You make your "
              "personal wallet in the browser afterwards.");
    auto key = create_file_wallet(common, options.sheet, "", choose_node_key_bits(options));
    if (common.wallet.empty()) save_unused_key(dir, key.signer->key().id());
    return key;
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
        print("Open this link in a browser on this machine. " +
              setup::warn_of_setup_link(options.invitation) + "\n  " + link);
    if (!options.no_open) redirect->open();
    return reservation;
}

/// Keeps the data directory locked, and the page's link reserved, until the page has done its work.
/// The server outlives it.
class SetupSession {
  public:
    /// What the node needs to start.
    struct Outcome {
        http::Respond respond;  // to the page; null if none is open
        std::optional<wire::Magnet> link;
        std::unique_ptr<http::HttpServer> reservation;  // of the node's port, if that is local
        bool is_own_computer = false;
    };

    /// Sets the passphrase for the node, and later its port.
    SetupSession(SetupOptions& options, std::optional<setup::SetupServer>& server)
        : options_{options},
          home_{options.node.common.home},
          dir_{home_},
          key_{open_or_create_node_wallet(options, dir_)},
          server_{server} {
        options.node.passphrase = key_.passphrase;
    }

    Outcome create_network() {
        const auto offers = setup::list_template_offers(options_.network, options_.template_name);
        serve(setup::describe_setup_choices(options_.network, offers));
        for (;;) {
            const auto request = server_->wait_for_request();
            if (request && try_request(*request, [&] { write_network(offers, request->body); }))
                return {request->respond, std::nullopt, std::move(reservation_),
                        request->is_own_computer};
        }
    }

    Outcome join_network(const setup::Invitation& invitation) {
        setup::ApplyingNode applicant{invitation, *key_.signer, wallet_name(options_.node.common),
                                      dir_};
        auto link = applicant.check();
        serve(Json::object({{"join", applicant.describe()}}));
        auto asked = Clock::now();
        for (auto checked = asked; !link; report(applicant)) {
            if (const auto request = server_->wait_for_request()) {
                if (!try_request(*request, [&] { applicant.send(request->body); })) continue;
                report(applicant);
                request->respond(api::json_response(applicant.describe()));
                asked = checked = Clock::now();
            } else if (Clock::now() - checked >= choose_pause(applicant, asked)) {
                link = applicant.check();
                checked = Clock::now();
            }
        }
        // An open page sees the admission within a second, and then asks for the node's address.
        for (int second = 0; second < 3; ++second)
            if (const auto request = server_->wait_for_request())
                return {request->respond, link, std::move(reservation_), request->is_own_computer};
        return {nullptr, link, std::move(reservation_)};
    }

  private:
    using Clock = std::chrono::steady_clock;

    /// The wait can take days.  After a refusal, each check is a failed login in the inviter's log.
    static Clock::duration choose_pause(const setup::ApplyingNode& applicant,
                                        Clock::time_point asked) {
        using namespace std::chrono_literals;
        if (applicant.is_declined()) return 60s;
        return Clock::now() - asked < 10min ? 1s : 10s;
    }

    /// Returns false if the page has got the reason why it has failed.
    static bool try_request(const setup::SetupServer::SetupRequest& request,
                            const std::function<void()>& work) {
        try {
            work();
            return true;
        } catch (const UsageError& error) {
            request.respond(api::problem(400, "Bad Request", error.what()));
        } catch (const RefusedError& error) {
            request.respond(api::problem(400, "Bad Request", error.what()));
        } catch (const http::ConnectionError& error) {
            request.respond(api::problem(400, "Bad Request", error.what()));
        }
        return false;
    }

    [[nodiscard]] Json add_mode(Json choices) const {
        choices.set("public", options_.is_public());
        return choices;
    }

    void serve(Json choices) {
        choices = add_mode(std::move(choices));
        if (options_.is_public())
            server_.emplace(std::move(choices), *options_.public_link, options_.node.node.api_port);
        else
            reservation_ = serve_local_page(options_, std::move(choices), server_, redirect_);
    }

    void write_network(const setup::TemplateOffers& offers, const std::string& body) {
        auto network = setup::read_setup_request(options_.network, offers, body);
        network.founder = wallet_name(options_.node.common);
        if (network.founder.empty())
            network.founder = options_.is_public() && !network.organisation.id.empty()
                                  ? setup::name_node_of(network.organisation.name)
                                  : "Node 1";
        setup::write_genesis_file(std::move(network), *key_.signer, home_, dir_);
    }

    /// Tells the page, the terminal and `jotchain status` what the node waits for.
    void report(const setup::ApplyingNode& applicant) {
        const auto state = applicant.describe();
        server_->set_choices(add_mode(Json::object({{"join", state}})));
        const auto text = applicant.describe_wait();
        if (std::exchange(reported_, text) == text) return;
        dir_.write_file(node::kAdmissionFile, text, 0644);
        if (options_.node.common.json)
            print_json(Json::object({{"event", "joining"}, {"join", state}}));
        else
            print(text);
    }

    SetupOptions& options_;
    const std::string home_;
    const store::DataDir dir_;
    const UnlockedKey key_;
    std::optional<setup::SetupServer>& server_;
    std::optional<launch::RedirectFile> redirect_;
    std::unique_ptr<http::HttpServer> reservation_;
    std::string reported_;
};

SetupSession::Outcome run_session(SetupOptions& options,
                                  std::optional<setup::SetupServer>& server) {
    const auto& home = options.node.common.home;
    setup::refuse_existing_network(home);
    if (options.invitation.empty()) return SetupSession{options, server}.create_network();
    const auto invitation = setup::parse_invitation(options.invitation);
    // A wrong link ends the command before it makes a wallet.  A service waits for the inviter.
    if (!options.is_public() && !std::filesystem::exists(home + '/' + setup::kJoiningFile))
        setup::try_invitation(invitation);
    return SetupSession{options, server}.join_network(invitation);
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

int choose_node_key_bits(const SetupOptions& options) {
    if (options.invitation.empty()) return setup::choose_key_bits(options.network);
    return setup::request_welcome(setup::parse_invitation(options.invitation)).key_bits;
}

std::string find_sign_in_link(const launch::NodeOptions& options) {
    std::string local_url;
    std::ifstream{options.common.home + "/api.url"} >> local_url;
    const auto& origins = options.node.api_origins;  // with these, loopback accepts no login
    return (origins.empty() ? local_url : origins.front()) + "/#sign-in";
}

// The page gets the link to the node only when the node listens.  Until then, another user of the
// machine could take its port.
void create_and_run(SetupOptions options,
                    const std::function<void(const std::string&)>& when_ready) {
    std::optional<setup::SetupServer> server;
    auto outcome = run_session(options, server);
    if (!options.node.common.json && !options.is_public())
        print(std::string{outcome.link ? "Joined" : "Created"} +
              " the network. To start the node again later, run this command with your other "
              "options:\n  " +
              describe_restart(options.node));
    auto running = options.node;
    options.node.passphrase.reset();
    running.node.mine = true;
    running.node.before_listening = [&] {
        if (server) server->stop_listening();
        outcome.reservation.reset();
    };
    running.node.when_ready = [&] {
        std::filesystem::remove(options.node.common.home + '/' + setup::kJoiningFile);
        const auto link = find_sign_in_link(options.node) + (outcome.is_own_computer ? "/own" : "");
        if (outcome.respond)
            std::exchange(outcome.respond, nullptr)(api::json_response(
                Json::object({{"link", link}, {"origin", find_public_origin(options.node.node)}})));
        server.reset();
        when_ready(link);
    };
    if (outcome.link)
        for (const auto& tracker : outcome.link->trackers) running.node.trackers.push_back(tracker);
    try {
        run_node(std::move(running), outcome.link ? &*outcome.link : nullptr);
    } catch (...) {
        if (outcome.respond)
            outcome.respond(
                api::problem(500, "Internal Server Error",
                             "The node has not started. The output of `jotchain setup` says why."));
        throw;
    }
}

}  // namespace programs
