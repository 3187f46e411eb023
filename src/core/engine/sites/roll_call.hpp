// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "engine/peers/connections.hpp"
#include "engine/sites/site_table.hpp"
#include "engine/transactions/private_values.hpp"

namespace engine {

/// The name of the service that carries SiteMessage and SendSiteMessage.
inline constexpr const char* kSitesService = "sites";
inline constexpr std::int64_t kNoteSeconds = 10;         // at least, between two notes of this node
inline constexpr std::int64_t kNoteRenewalSeconds = 60;  // at most
/// The connections in a note count for this long after its arrival.
inline constexpr std::int64_t kNoteLifeSeconds = 150;
inline constexpr std::int64_t kCountersSeconds = 30;  // between two lists of counters for a peer

/// With this, a node signs and forwards notes.
struct SiteIdentity {
    base::KeyId key;
    std::string release;
    // These two are as in SiteFacts.
    std::string address = {};
    std::string origin = {};
    std::map<base::WalletId, base::Time> absences = {};  // see SiteReports
};

/// Exchanges signed notes with the members, and keeps the SiteTable.
///
/// A node signs a note when its facts change, and renews it.  Otherwise one neighbour could keep a
/// node present that has stopped.  Peers tell each other which counters they have, and
/// send only higher ones, so a lost message is repeated.  The class sends notes once per second,
/// and takes one of each wallet in that time, so a member that signs without end costs others
/// little.
///
/// It counts ticks, because the clocks of nodes differ and can jump.
class RollCall : public Handler {
  public:
    /// Without an identity, the table has only the connections of this node.
    RollCall(const Context& context, const Connections& connections,
             const PrivateValues& private_values, std::optional<SiteIdentity> identity);

    void on(const SiteMessage& message);
    void on(const NoteSigned& event);
    /// The arguments say what this node does unless it has paused.
    void tick(bool mines, SiteVoting voting);

    [[nodiscard]] const SiteTable& table() const { return *table_; }
    void describe(View& view) const { view.sites = table_; }

  private:
    struct Member {
        std::int64_t counters_due = 0;  // the second in which it gets our counters again
        std::optional<std::map<base::WalletId, std::int64_t>> counters = {};  // not answered yet
        bool has_sent_bad_note = false;
    };

    /// Returns false if no honest node would have sent the token.
    bool receive_note(const std::string& token, wire::PeerId from);
    void add_note(const base::WalletId& wallet, SiteNote note, std::optional<wire::PeerId> from);
    void read_ledger();
    void update_table(const SiteFacts& facts);
    void request_note(SiteFacts facts);
    void send_to_members();
    void send_notes(wire::PeerId peer, const std::vector<base::WalletId>& wallets);
    [[nodiscard]] std::map<base::WalletId, std::int64_t> list_connections() const;

    const Connections& connections_;
    const PrivateValues& private_values_;
    std::optional<SiteIdentity> identity_;
    std::int64_t seconds_ = 0;
    std::map<wire::PeerId, Member> members_;

    std::optional<base::BlockId> read_at_;  // the tip from which `ledger_` is
    SiteReports ledger_;                    // without notes and connections
    std::map<base::WalletId, SiteNote> notes_;
    std::map<base::WalletId, std::int64_t> note_ends_;  // the second in which each expires
    /// The notes of this second, with the peer that has sent each.
    std::map<base::WalletId, std::optional<wire::PeerId>> fresh_;

    std::optional<SiteFacts> noted_;  // in the last note of this node
    std::int64_t counter_ = 0;        // the highest that this wallet is known to have used
    std::int64_t note_due_ = 0;       // the first second in which it may sign again

    SiteReports reports_;  // from which `table_` is
    std::shared_ptr<const SiteTable> table_ = SiteTable::make_empty();
};

}  // namespace engine
