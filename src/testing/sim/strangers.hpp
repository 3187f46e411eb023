// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/forger.hpp"
#include "sim/network.hpp"

namespace sim {

/// What a stranger does on its connection.
enum class Behaviour {
    offers,            // offers files that nobody has
    slow_file,         // sends a file slowly, and is the first to deliver each new block
    false_entries,     // floods with invented ids and replayed, forged or invalid transactions
    votes,             // floods with votes for unknown blocks
    questions,         // floods with requests for headers, blocks and entries
    handshakes,        // connects again and again, also with the link token of a member
    idle,              // takes a slot, and sends at most `hello`
    withheld_data,     // announces chains and blocks, but does not send them
    false_blocks,      // sends valid headers with other entries
    oversized_blocks,  // sends blocks that exceed `block_bytes_max`
    low_work,          // claims a long chain, and sends an old branch or a header without work
};

struct Attack {
    std::string name;
    std::vector<Behaviour> behaviours;  // they are divided evenly among the strangers
    std::int64_t strangers = 0;         // at each attacked node
    std::int64_t addresses = 0;
    std::int64_t attempts_per_second = 10;  // to connect, of all strangers together
    bool shares_address = false;            // one of the addresses is also that of a member
};

/// The strangers that attack one node.  They have unlimited bandwidth, but keep to the window of
/// flow control.  They know each block as soon as any node has it.
class Strangers {
  public:
    /// Begins the attack.  Requires: the target runs until the end of the simulation.
    Strangers(SimNetwork& network, Node& target, const Attack& attack, Forger& forger,
              std::string member_address);
    Strangers(const Strangers&) = delete;
    Strangers& operator=(const Strangers&) = delete;

    /// Call this when the target has handled a message of this stranger, which may then send more.
    void release(const std::string& name, std::int64_t bytes);

  private:
    struct Stranger {
        Behaviour behaviour = Behaviour::idle;
        std::unique_ptr<wire::MemorySwarm> swarm;
        std::optional<wire::PeerId> peer;  // the target, while the connection is open
        std::int64_t window = 0;           // bytes that the stranger may still send
        std::string header;                // of its oversized block
    };

    void poll();
    /// Sends the offered file just fast enough that the target does not cancel the download.
    void send_file_part();
    void connect(Stranger& stranger);
    void on_event(Stranger& stranger, const wire::SwarmEvent& event);
    /// Sends what a stranger sends unasked: after the handshake, and after each new block.
    void announce(Stranger& stranger, bool is_new);
    void flood(Stranger& stranger);
    void answer(Stranger& stranger, const wire::GetHeaders& question);
    void answer(Stranger& stranger, const wire::GetBlocks& question);
    /// Returns false, and drops the message, if the window is full.
    static bool send_bytes(Stranger& stranger, const std::string& bytes);
    static void send(Stranger& stranger, const wire::Message& message);

    SimNetwork& network_;
    Node& target_;
    const Attack& attack_;
    Forger& forger_;
    Random& random_;
    std::string member_address_;
    std::map<std::string, Stranger> strangers_;  // by name
    std::int64_t attempts_ = 0;
    std::int64_t file_bytes_ = 0;
    base::BlockId announced_;
};

}  // namespace sim
