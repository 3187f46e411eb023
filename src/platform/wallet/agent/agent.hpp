// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <filesystem>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/hash.hpp"
#include "base/json.hpp"
#include "jose/jws.hpp"
#include "os/file.hpp"
#include "wallet/agent/agent_socket.hpp"

namespace wallet {

/// Keeps the key of one wallet for a while, and signs for the commands of this user, like
/// ssh-agent.  No request returns the key or extends the time.
///
/// The agent ends when its time is over, when the wallet file changes, and when its socket is
/// removed or replaced.  It checks this before each answer, and every second.  So locking a wallet
/// needs no request, and no agent outlives its data directory.
class Agent {
  public:
    /// `wallet_text` is the content of the file from which `signer` came.  The time includes that
    /// in which the machine is suspended.  Commands can connect when the constructor has returned.
    /// Throws std::system_error.
    Agent(const std::filesystem::path& wallet_file, std::string_view wallet_text,
          std::unique_ptr<jose::Signer> signer, std::chrono::seconds lifetime);

    /// Answers requests until the agent ends, or `stop` becomes readable.  Throws
    /// std::system_error.
    void run(int stop = -1);

  private:
    struct Connection {
        std::unique_ptr<os::File> socket;  // null when it is closed
        std::chrono::nanoseconds deadline;
        std::string request;
    };

    [[nodiscard]] bool is_unlocked() const;
    void receive(Connection& connection);
    base::Json answer(std::string_view text);

    std::filesystem::path wallet_file_;
    base::Hash wallet_hash_;
    std::chrono::nanoseconds deadline_;  // since the boot
    AgentListener listener_;
    std::vector<Connection> connections_;
    // It is destroyed first, so the key is gone when `lock_wallet` sees its connection close.
    std::unique_ptr<jose::Signer> signer_;
};

}  // namespace wallet
