// SPDX-License-Identifier: Apache-2.0
// Internal to the module.
#pragma once
#include <cstdint>
#include <set>
#include <string>

#include <libtorrent/fwd.hpp>

#include "base/bucket.hpp"
#include "wire/peer_limits.hpp"

namespace swarm {

/// Keeps connections free inside libtorrent.
///
/// A connection that sends no BitTorrent handshake never reaches our plugins, so wire::Slots cannot
/// count it.  But libtorrent can stop accepting some addresses earlier than others.  It first stops
/// for addresses that connect too often, then for unknown ones, and last for those of members.
/// Only the poll thread may use this class.
class PeerClasses {
  public:
    explicit PeerClasses(lt::session& session);

    /// Counts an incoming TCP connection.  See wire::PeerUp::address_group.
    void count_connection(const std::string& address_group);
    /// Tells libtorrent the class of each address, if one has changed.
    void update(std::set<std::string> members);
    [[nodiscard]] bool has_busy_address() const { return !busy_.empty(); }

  private:
    void write_filter() const;

    lt::session& session_;
    // Sets of libtorrent's classes, as bits.
    std::uint32_t busy_class_;
    std::uint32_t stranger_class_;
    std::uint32_t member_class_;
    base::Buckets connections_{wire::kHandshakesPerAddress, wire::kSlotsPerAddress};
    std::set<std::string> busy_;
    std::set<std::string> members_;
    bool has_changed_ = false;
};

}  // namespace swarm
