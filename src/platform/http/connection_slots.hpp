// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>

namespace http {

/// Shares the connections of a server among the addresses of its clients.  If all slots are taken,
/// a new connection gets one from the address, or IPv6 /64, that has the most.  Any thread may use
/// this class.
class ConnectionSlots {
  public:
    using Id = std::uint64_t;

    ConnectionSlots(std::size_t slots_max, std::size_t per_address_max)
        : slots_max_{slots_max}, per_address_max_{per_address_max} {}

    /// Returns nothing if the connection is refused.  A proxy has no limit of its own.  `close` is
    /// called if the connection loses its slot, and must not use this object.
    std::optional<Id> add(const std::string& address, bool is_proxy, std::function<void()> close);
    void remove(Id id);

    /// Lets a connection of the proxy count for an address.  Returns false if that has too many.
    bool assign(Id id, const std::string& address);
    /// A busy connection keeps its slot, because closing it would not end the work for its request.
    void set_busy(Id id, bool is_busy);

  private:
    struct Slot {
        std::string address;
        std::string group;
        std::function<void()> close;
        std::uint64_t last_use = 0;
        bool is_busy = false;
    };

    [[nodiscard]] std::size_t count_slots(const std::string& address) const;
    bool make_room(const std::string& group);

    std::size_t slots_max_;
    std::size_t per_address_max_;
    std::mutex mutex_;
    std::map<Id, Slot> slots_;
    std::uint64_t uses_ = 0;
};

}  // namespace http
