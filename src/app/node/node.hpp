// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <functional>
#include <memory>
#include <string>

#include "jose/jws.hpp"
#include "node/options.hpp"
#include "wire/magnet.hpp"

namespace node {

/// A node: the engine, and everything that performs its effects, such as the swarm, the miner, the
/// HTTP API and the files.  Contains no consensus rules.
class Node {
  public:
    /// `key` signs link tokens, and blocks and votes if the options say so.  It
    /// may be null.  If the wallet has replaced its key, `previous_key` signs votes until the new
    /// key is in the list of witnesses.  `random_bytes` must be cryptographically secure.
    Node(Options options, std::unique_ptr<jose::Signer> key,
         std::unique_ptr<jose::Signer> previous_key,
         std::function<std::string(std::size_t)> random_bytes);
    ~Node();

    /// Runs the node until `stop` is called.  If the data directory has no genesis file, downloads
    /// it first, which needs `link`.  Otherwise `link` may be null.  Throws StartupError if the
    /// node cannot start, and std::system_error.
    void run(const wire::Magnet* link);
    /// Makes `run` return after the current event.  Other events in the queue are dropped.  Any
    /// thread may call this.
    void stop();
    /// How long it may then need to close its connections and files.  Any thread may call it.
    [[nodiscard]] std::chrono::seconds stop_time() const;
    [[nodiscard]] const std::string& home() const;

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace node
