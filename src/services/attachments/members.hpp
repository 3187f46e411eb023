// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "attachments/file_index.hpp"
#include "attachments/file_messages.hpp"
#include "ledger/state.hpp"
#include "swarm/service_channel.hpp"
#include "wire/swarm.hpp"

namespace attachments {

/// Exchanges statements with the other members, and decides whether their earlier ones still count.
/// A member is *present* from its first message on.  Not thread-safe.
class Members {
  public:
    struct Heard {
        wire::PeerId peer;
        std::string wallet;
        Statement statement;
    };

    Members(swarm::ServiceChannel& channel, FileIndex& index) : channel_{channel}, index_{index} {}

    /// Call this when the index was opened.
    void load();
    /// Tells all members that the earlier statements of this node no longer hold.
    void replace_store();
    void forget_revoked(const ledger::State& state);

    /// Also greets new members.
    std::vector<Heard> receive(std::int64_t now);
    void say(wire::PeerId peer, Verb verb, const base::TorrentId& file);
    void say_to_all(Verb verb, const base::TorrentId& file);
    /// Sends what was said.
    void flush();

    [[nodiscard]] bool is_anyone_present() const { return !present_.empty(); }
    [[nodiscard]] bool is_present(wire::PeerId peer) const { return present_.contains(peer); }
    [[nodiscard]] std::optional<wire::PeerId> find_present(const std::string& wallet) const;
    /// Returns false in a network of one node.
    [[nodiscard]] bool has_met_anyone() const { return !stores_.empty(); }

  private:
    void note_store(const std::string& wallet, const std::string& store);

    swarm::ServiceChannel& channel_;
    FileIndex& index_;
    std::string store_;
    std::map<std::string, std::string> stores_;    // by wallet
    std::map<wire::PeerId, std::string> present_;  // their wallets
    std::map<wire::PeerId, std::vector<Statement>> outbox_;
    std::int64_t last_greeting_ = 0;
    bool has_newcomer_ = false;
    std::int64_t next_review_ = 0;
};

}  // namespace attachments
