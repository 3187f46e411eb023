// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>

namespace http {

/// Shares the connections of a server among its clients, so that strangers cannot crowd out those
/// who have signed in.  Any thread may use this class.
///
/// A new connection has no credential yet, so slots that are merely kept free would go to strangers
/// too.  Instead, a new connection replaces another one if all slots are taken, and these are
/// *reserved* against that:
///
/// - Those whose last request had a valid credential, while they have at most half of the slots.
/// - The other connections of *known* addresses, while they have at most a quarter.  An address is
///   known if such a request came from it, or if it is the proxy.
///
/// Among the rest, the address or IPv6 /64 with the most connections loses the one that it has used
/// least recently.  Addresses with few connections count as equal.  Otherwise a browser that opens
/// six for its first sign-in would lose them to strangers who have one each.
class ConnectionSlots {
  public:
    using Id = std::uint64_t;
    using Time = std::chrono::steady_clock::time_point;

    static constexpr std::size_t kKnownAddressesMax = 1'024;

    ConnectionSlots(std::size_t slots_max, std::size_t per_address_max, std::size_t few)
        : slots_max_{slots_max}, per_address_max_{per_address_max}, few_{few} {}

    /// Returns nothing if the connection is refused.  A proxy has no limit of its own.  `close` is
    /// called if the connection loses its slot, and must not use this object.
    std::optional<Id> add(const std::string& address, bool is_proxy, std::function<void()> close);
    void remove(Id id);

    /// Lets a connection of the proxy count for an address.  Returns false if that has too many.
    bool assign(Id id, const std::string& address);
    /// Counts the connections of the proxy that have had no client since `earliest` or later.  The
    /// proxy is about to use or to close them.
    [[nodiscard]] std::size_t count_unassigned(Time earliest);
    /// A busy connection keeps its slot, because closing it would not end the work for its request.
    void set_busy(Id id, bool is_busy);
    /// An idle connection waits for the first byte of its next request.
    void set_idle(Id id, bool is_idle);
    /// Says whether the last request of a connection had a valid credential.
    void set_signed_in(Id id, bool is_signed_in);

  private:
    struct Slot {
        std::string address;
        std::string group;
        std::function<void()> close;
        std::uint64_t last_use = 0;
        std::string proxy = {};  // its address, if the connection is one of the proxy
        Time assigned = std::chrono::steady_clock::now();
        bool is_busy = false;
        bool is_idle = false;
        bool is_signed_in = false;
    };

    [[nodiscard]] std::size_t count_slots(const std::string& address) const;
    void remember(const std::string& group);
    bool make_room(const std::string& group);
    bool make_room_within(const std::string& address);
    void close_slot(Id id);

    std::size_t slots_max_;
    std::size_t per_address_max_;
    std::size_t few_;
    std::mutex mutex_;
    std::map<Id, Slot> slots_;
    std::map<std::string, std::uint64_t> known_;  // the last use of each group
    std::uint64_t uses_ = 0;
};

}  // namespace http
