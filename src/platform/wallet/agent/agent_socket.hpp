// SPDX-License-Identifier: Apache-2.0
// The socket through which commands reach the agent of a wallet.
//
// It is `NAME.UID.agent` beside `NAME.jwe`, so a command finds it without a variable, also under
// cron.  The folder may belong to another user, as when root works in that of the service.  So
// nothing here follows a link, and both ends ask the kernel which user is at the other one.
//
// Each connection carries one request and its answer, and each of them ends with the stream.  A
// request is the SHA-256 hash of the wallet file, and then the text to sign.  The answer is a JSON
// object with `signature`, `refusal` or `error`.  Without a text, it has `jwk`, `pid` and
// `seconds`.  An agent that does not have the key of this file closes the connection.
#pragma once
#include <sys/types.h>

#include <cstddef>
#include <filesystem>
#include <memory>
#include <string_view>
#include <vector>

#include "base/hash.hpp"
#include "jose/jws.hpp"
#include "os/file.hpp"

namespace wallet {

/// A proof is the largest token.
inline constexpr std::size_t kAgentRequestBytesMax = sizeof(base::Hash) + jose::kProofBytesMax;

/// Returns the path of this user's socket for the wallet file.
std::filesystem::path agent_socket_path(const std::filesystem::path& wallet_file);
/// Returns the wallet files of the folder for which this user has a socket, in sorted order.  Their
/// agents may have ended.
std::vector<std::filesystem::path> list_wallets_with_socket(const std::filesystem::path& folder);

/// The agent's end.  The destructor removes the socket, unless another agent has replaced it.
class AgentListener {
  public:
    /// Replaces the socket of an earlier agent in one step.  Throws std::system_error.
    explicit AgentListener(std::filesystem::path path);
    ~AgentListener();
    AgentListener(const AgentListener&) = delete;
    AgentListener& operator=(const AgentListener&) = delete;

    [[nodiscard]] int descriptor() const { return socket_.descriptor(); }
    /// Returns false if the socket was removed or replaced.
    [[nodiscard]] bool is_in_place() const;
    /// Returns a connection that does not block, or null if none waits or it is another user's.
    [[nodiscard]] std::unique_ptr<os::File> accept() const;

  private:
    std::filesystem::path path_;
    os::File socket_;
    dev_t device_ = 0;
    ino_t inode_ = 0;
};

/// Returns null unless a process of this user listens there.  Each call on the connection fails
/// after 30 seconds.  Throws std::system_error.
std::unique_ptr<os::File> connect_to_agent(const std::filesystem::path& path);

/// Sends the message and the end of the stream.  Returns false if that fails.
bool send_message(const os::File& connection, std::string_view message);

}  // namespace wallet
