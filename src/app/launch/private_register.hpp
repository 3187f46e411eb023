// SPDX-License-Identifier: Apache-2.0
// A private register is a closed network with one wallet, whose node runs only while a command
// needs it (docs/VERIFY.md).  A file in its data directory tells it from other networks.
#pragma once
#include <memory>
#include <optional>
#include <string>

#include "client/wallets/key_files.hpp"
#include "launch/process.hpp"
#include "os/file.hpp"

namespace launch {

/// Creates a private register in the data directory, or completes one whose creation was
/// interrupted.  Returns false if it was complete.  Throws UsageError if the directory contains
/// anything else.
bool create_private_register(const client::CommonOptions& common, const std::string& name);

/// The wallet and the node of a command.  If the data directory is a private register whose node
/// does not run, the node runs for the lifetime of this object, and other such commands wait.
class NodeSession {
  public:
    /// With `ignores_other_nodes`, $JOTCHAIN_NODE has no effect.
    explicit NodeSession(client::CommonOptions common, bool ignores_other_nodes = false);

    [[nodiscard]] const std::string& url() const { return url_; }
    [[nodiscard]] jose::Signer& signer() const { return *key_.signer; }

  private:
    void start_register(const client::CommonOptions& common);

    client::UnlockedKey key_;
    std::optional<os::File> lock_;
    std::unique_ptr<Process> node_;  // ends before the lock does
    std::string url_;
};

}  // namespace launch
