// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <csignal>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "client/node.hpp"
#include "client/wallets/wallet_location.hpp"
#include "launch/process.hpp"
#include "setup/network_template.hpp"

namespace devnet {

/// Blocks SIGINT, SIGTERM and SIGHUP in this process, so that it can stop in an orderly way.
class StopSignals {
  public:
    StopSignals();
    /// Returns true if such a signal has arrived, or arrives within this time.
    [[nodiscard]] bool wait(std::chrono::milliseconds timeout) const;

  private:
    sigset_t set_;
};

struct DevNetworkOptions {
    std::vector<std::string> wallets;  // NAME[=ROLE,…]; empty: alice and bob
    std::string template_name;
    std::string home;     // data directory; empty: a temporary one
    int api_port = 0;     // 0: any
    bool sample = false;  // add the wallets that the sample data of the template needs
    bool keep = false;    // do not delete the temporary data directory
};

/// A network for the author of a contract: one node in a child process, and several wallets with a
/// public passphrase.  The node listens only on loopback addresses.
class DevNetwork {
  public:
    struct Wallet {
        std::string name;
        std::vector<std::string> roles;  // sorted
        std::string id;                  // known after `start`
        std::string file;
        std::string own_organisation = {};  // the name of one that it manages; its id is `name`
    };
    static constexpr const char* kPassphrase = "only-for-development";
    /// All wallets without one of their own are its staff, if the template needs an organisation.
    static constexpr const char* kOrganisation = "dev";

    /// Creates the data directory.  Throws UsageError.
    explicit DevNetwork(const DevNetworkOptions& options);
    /// Stops the node, and deletes the data directory if it is temporary.
    ~DevNetwork();
    DevNetwork(const DevNetwork&) = delete;
    DevNetwork& operator=(const DevNetwork&) = delete;

    /// Creates the wallets and the network, and starts the node.  Returns false if a stop signal
    /// arrived meanwhile.
    bool start(const StopSignals& signals);
    /// Returns the warnings that the node has printed since the last call.  Waits until the node
    /// has printed nothing for `quiet_time`.  Throws std::runtime_error if the node has ended.
    std::vector<std::string> take_warnings(std::chrono::milliseconds quiet_time = {});

    /// The first one created the network.
    [[nodiscard]] const std::vector<Wallet>& wallets() const { return wallets_; }
    [[nodiscard]] const client::Node& node() const { return *node_; }
    [[nodiscard]] const std::string& home() const { return founder_.home; }
    /// Options for commands that sign with the first wallet.
    [[nodiscard]] const client::WalletLocation& founder_wallet() const { return founder_; }
    [[nodiscard]] const setup::NetworkTemplate& contracts() const { return contracts_; }
    [[nodiscard]] bool keeps_home() const { return keeps_home_; }

  private:
    void add_sample_wallets();
    void add_wallet(const std::string& option);
    void create_wallet(Wallet& wallet) const;
    void create_network() const;
    void start_node();
    void add_staff() const;

    client::WalletLocation founder_;
    std::string template_name_;
    setup::NetworkTemplate contracts_;
    int api_port_;
    bool keeps_home_;
    std::vector<Wallet> wallets_;
    std::optional<client::Node> node_;  // set once it runs
    std::unique_ptr<launch::Process> process_;
    std::string last_warning_;  // of the node
};

}  // namespace devnet
