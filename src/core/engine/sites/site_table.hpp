// SPDX-License-Identifier: Apache-2.0
// Which nodes of members run, as far as this node can tell.  A member can lie in its note, so this
// table never replaces a condition of safety.
#pragma once
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>

#include "base/id.hpp"
#include "engine/sites/site_note.hpp"

namespace engine {

inline constexpr std::size_t kSitesMax = 256;
inline constexpr std::int64_t kFailuresCountedMax = 2;

enum class Presence : std::uint8_t {
    present,  // listed connections lead to it from this node
    absent,
    unknown,  // the table is not complete
};

/// The node of one wallet.
struct Site {
    // What the notes and the ledger say.
    std::optional<SiteFacts> facts = {};  // from its last note, which may be old
    bool is_miner = false;                // its wallet has the role
    std::size_t voters = 0;               // keys of its wallet whose votes count

    // What `SiteTable` concludes.
    Presence presence = Presence::absent;
    base::Time since = {};  // when `is_at_work` has changed, or when this node started
    std::set<base::WalletId> neighbours = {};  // the present sites to which it is connected
    /// The highest that its program implements, as it or a neighbour says.
    std::optional<std::int64_t> protocol_version = {};

    [[nodiscard]] bool is_present() const { return presence == Presence::present; }
    // A site without a note is taken to do what its roles say.
    [[nodiscard]] bool would_mine() const { return !facts || facts->mines; }
    [[nodiscard]] bool would_vote() const { return !facts || facts->voting == SiteVoting::yes; }
    /// A witness that cannot vote, as with a full disk, helps no more than an absent one.
    [[nodiscard]] bool is_at_work() const { return is_present() && (voters == 0 || would_vote()); }
    bool operator==(const Site&) const = default;
};

/// What a table follows from.
struct SiteReports {
    std::optional<base::WalletId> own = {};                   // of this node; its site has facts
    std::map<base::WalletId, std::int64_t> connections = {};  // of this node, as in SiteFacts
    std::map<base::WalletId, Site> sites = {};                // those that are known to have a node
    std::size_t voters = 0;                                   // of the network
    /// `Site::since` of the sites that were not at work when this node stopped.
    std::map<base::WalletId, base::Time> absences = {};
    bool operator==(const SiteReports&) const = default;
};

class SiteTable {
  public:
    SiteTable() = default;
    SiteTable(const SiteReports& reports, const SiteTable& before, base::Time now);
    /// Each step of the engine makes a view, so all of them share this table.
    static std::shared_ptr<const SiteTable> make_empty();

    [[nodiscard]] const std::map<base::WalletId, Site>& sites() const { return sites_; }
    /// Returns null for a wallet that is not known to have a node.
    [[nodiscard]] const Site* find(const base::WalletId& wallet) const;
    [[nodiscard]] const std::optional<base::WalletId>& own() const { return own_; }
    /// Notes arrive up to some seconds after the change that they report.
    [[nodiscard]] base::Time changed() const { return changed_; }

    /// Returns false if a present node sends no notes, or if this one has no wallet and gets none.
    [[nodiscard]] bool is_complete() const { return is_complete_; }
    /// How many of the present nodes may fail while changes still become final, whichever they are.
    /// It is at most kFailuresCountedMax.  Nullopt if they do not suffice now, or if the table is
    /// not complete.
    [[nodiscard]] std::optional<std::int64_t> may_fail() const { return may_fail_; }
    /// The sites whose loss stops the network only because the others cannot reach each other.
    [[nodiscard]] const std::set<base::WalletId>& bottlenecks() const { return bottlenecks_; }
    /// Returns true if two thirds of the voters are other sites that are present and vote.
    [[nodiscard]] bool do_others_finalise() const;

  private:
    void follow_connections(const SiteReports& reports);
    void count_failures();

    std::optional<base::WalletId> own_;
    std::map<base::WalletId, Site> sites_;
    std::size_t voters_ = 0;
    base::Time changed_;
    bool is_complete_ = false;
    std::optional<std::int64_t> may_fail_;
    std::set<base::WalletId> bottlenecks_;
};

}  // namespace engine
