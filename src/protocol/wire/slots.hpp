// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "base/bucket.hpp"
#include "wire/peer_limits.hpp"
#include "wire/swarm.hpp"

namespace wire {

/// Decides which connections a node keeps.
///
/// Every connection begins as that of a stranger, and strangers have a limited number of slots.  A
/// member must get in although all of them are taken.  So a new connection is not refused: it
/// replaces the oldest one of the address that has the most.  It leaves the slots of strangers when
/// it has proved a wallet, and nothing replaces it from then on.  A limit on handshakes keeps
/// strangers from replacing it before that.
///
/// Pure: the caller passes the time, in milliseconds of any clock.
class Slots {
  public:
    /// Each kind has its own slots.  Outgoing connections need a limit too, because peers tell each
    /// other addresses, and a malicious one could name thousands of its own ports.
    enum class Kind { incoming, outgoing, file };

    explicit Slots(std::int64_t per_address = kSlotsPerAddress);

    /// Returns the connection that the caller must close, if any.  This can be the new one.
    /// Requires: later connections have higher ids.
    [[nodiscard]] std::optional<PeerId> add(PeerId peer, const std::string& address, Kind kind,
                                            std::int64_t now_ms);
    void remove(PeerId peer) { connections_.erase(peer); }
    /// Says which wallet the peer has proved.  Returns false if the caller must close the
    /// connection: it is no longer that of a member, and no slot for strangers is free.
    [[nodiscard]] bool set_wallet(PeerId peer, std::optional<base::WalletId> wallet);
    /// Delays further connections from an address that has sent bytes for which no budget has paid:
    /// useless packets, or messages that still waited when the connection was closed.  Otherwise
    /// each new connection could send a whole window for free.
    void charge_waste(const std::string& address, std::int64_t bytes, std::int64_t now_ms);

    [[nodiscard]] bool is_member(PeerId peer) const;
    /// Includes the last address of members that are not connected, so that they get in after a
    /// restart.
    [[nodiscard]] std::set<std::string> member_addresses() const;

  private:
    struct Connection {
        std::string address;
        Kind kind = Kind::incoming;
        std::optional<base::WalletId> wallet;  // if it has one of the slots of this wallet
    };
    /// Returns the connection that must give way to this one, or nullopt if a slot is free.
    [[nodiscard]] std::optional<PeerId> find_surplus(const Connection& next) const;
    bool may_connect(const Connection& next, bool replaces, std::int64_t now_ms);

    std::int64_t per_address_;
    std::map<PeerId, Connection> connections_;
    std::map<base::WalletId, std::string> last_addresses_;
    base::Buckets handshakes_;  // by address
    base::Bucket all_handshakes_{kHandshakes, 2 * kHandshakes, 0};
};

}  // namespace wire
