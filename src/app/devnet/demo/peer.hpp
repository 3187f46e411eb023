// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "client/node.hpp"
#include "client/private_values.hpp"
#include "devnet/demo/demo.hpp"
#include "jose/jws.hpp"
#include "launch/process.hpp"

namespace devnet {

/// A peer of the demo: its data directory, its wallet, and its node in a child process.
class DemoPeer {
  public:
    DemoPeer(int number, const std::string& folder);

    void create_wallet();
    /// Starts the node, and returns when it is ready.  With a magnet link, the node joins the
    /// network.  Calls `on_line` for each line of its output.
    void start(const std::string& link, const DemoOptions& options,
               const std::function<void(const base::Json&)>& on_line);

    /// Returns the node as its operator reaches it.
    [[nodiscard]] client::Node node() const;
    [[nodiscard]] base::Json get(const std::string& path) const;
    [[nodiscard]] std::string sign_transaction(std::vector<base::Json> actions) const;
    struct Answer {
        int status = 0;
        base::Json document;
    };
    /// Submits a token to the peer's node.
    [[nodiscard]] Answer post(const std::string& token) const;
    [[nodiscard]] std::int64_t next_seq() const;
    [[nodiscard]] std::string wallet_id() const;
    /// The number of votes for proposal P001.
    [[nodiscard]] std::int64_t votes() const;
    /// Returns the private values that the node shows to its operator: those of one student after a
    /// block.  There are none if the node refuses.
    [[nodiscard]] client::PrivateValues read_student(const std::string& key,
                                                     std::int64_t height) const;
    /// The records of the four collections that the demo uses, as the operator sees them.
    [[nodiscard]] std::string records() const;
    /// The same with one line for each record, and without the wallets that have changed it.
    [[nodiscard]] std::vector<std::string> record_lines() const;
    /// Returns the info-hash of the file of blocks with this name, or an empty string if the node
    /// does not share such a file.
    [[nodiscard]] std::string info_hash_of(const std::string& file) const;
    /// The head and the state of the node, for `demo --json`.
    [[nodiscard]] base::Json document() const;
    /// The beginning and the end of the public key.
    [[nodiscard]] std::string short_key() const;

    int number;
    std::string name;  // "peer 1"
    std::string home;
    std::string token_file;
    std::string api;  // http://127.0.0.1:PORT
    std::string magnet;
    std::int64_t swarm_port = 0;
    std::unique_ptr<jose::Signer> signer;
    std::unique_ptr<launch::Process> process;

  private:
    /// The records of all contracts, by collection and key.
    [[nodiscard]] base::Json read_state(bool with_private_values) const;
};

}  // namespace devnet
