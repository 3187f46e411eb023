// SPDX-License-Identifier: Apache-2.0
// A private register is a closed network with one wallet, whose node runs only while a command
// needs it (docs/VERIFY.md).  A file in its data directory tells it from other networks.
#pragma once
#include <memory>
#include <optional>
#include <string>

#include "cli/common_options.hpp"
#include "client/node.hpp"
#include "client/wallets/key_files.hpp"
#include "client/wallets/wallet_location.hpp"
#include "launch/process.hpp"
#include "os/file.hpp"

namespace launch {

/// Creates a private register in the data directory, or completes one whose creation was
/// interrupted.  Returns false if it was complete.  Throws UsageError if the directory contains
/// anything else.
bool create_private_register(const client::WalletLocation& location, const std::string& name);

/// The wallet and the node of a command.  If the data directory is a private register whose node
/// does not run, the node runs for the lifetime of this object, and other such commands wait.
class NodeSession {
  public:
    /// With `ignores_other_nodes`, $JOTCHAIN_NODE has no effect.
    explicit NodeSession(const cli::CommonOptions& common, bool ignores_other_nodes = false);

    [[nodiscard]] const client::Node& node() const { return *node_; }
    [[nodiscard]] jose::Signer& signer() const { return *key_.signer; }

  private:
    void start_register(const client::WalletLocation& location);

    client::UnlockedKey key_;
    std::optional<os::File> lock_;
    std::unique_ptr<Process> process_;  // ends before the lock does
    std::optional<client::Node> node_;  // set by the constructor
};

}  // namespace launch
