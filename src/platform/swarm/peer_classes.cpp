// SPDX-License-Identifier: Apache-2.0
#include "swarm/peer_classes_lt.hpp"

#include <libtorrent/ip_filter.hpp>
#include <libtorrent/session.hpp>

#include <algorithm>
#include <utility>

#include "swarm/gossip_lt.hpp"
#include "wire/tunnels.hpp"

namespace swarm {

namespace {

/// Creates a class whose addresses are accepted up to this number of all connections.  The result
/// includes the global class, because the rate limits would not apply without it.
std::uint32_t make_class(lt::session& session, const char* name, std::int64_t connections) {
    const auto id = session.create_peer_class(name);
    auto settings = session.get_peer_class(id);
    settings.connection_limit_factor = static_cast<int>(100 * wire::kConnectionsMax / connections);
    session.set_peer_class(id, settings);
    const auto bit = [](lt::peer_class_t of) { return 1U << static_cast<std::uint32_t>(of); };
    return bit(id) | bit(lt::session::global_peer_class_id);
}

void add_group(lt::ip_filter& filter, const std::string& group, std::uint32_t classes) {
    const auto first = lt::make_address(group.substr(0, group.find('/')));
    if (first.is_v4()) return filter.add_rule(first, first, classes);
    auto last = first.to_v6().to_bytes();
    std::fill(last.begin() + 8, last.end(), std::uint8_t{255});
    filter.add_rule(first, lt::address_v6{last}, classes);
}

}  // namespace

PeerClasses::PeerClasses(lt::session& session)
    : session_{session},
      busy_class_{make_class(session, "busy", wire::kConnectionsForBusy)},
      stranger_class_{make_class(session, "strangers", wire::kConnectionsForStrangers)},
      member_class_{make_class(session, "members", wire::kConnectionsMax)} {
    write_filter();
}

void PeerClasses::count_connection(const std::string& address_group) {
    auto& allowed = connections_.of(address_group, now_ms());
    if (allowed.take(1, now_ms()) || busy_.size() >= base::Buckets::kNamesMax / 4) return;
    allowed.overdraw(1, now_ms());
    if (busy_.insert(address_group).second) has_changed_ = true;
}

void PeerClasses::update(std::set<std::string> members) {
    const auto calmed = std::erase_if(busy_, [this, now = now_ms()](const std::string& group) {
        return connections_.of(group, now).full(now);
    });
    if (!std::exchange(has_changed_, false) && calmed == 0 && members == members_) return;
    members_ = std::move(members);
    write_filter();
}

void PeerClasses::write_filter() const {
    lt::ip_filter filter;
    filter.add_rule(lt::make_address("0.0.0.0"), lt::make_address("255.255.255.255"),
                    stranger_class_);
    filter.add_rule(lt::make_address("::"),
                    lt::make_address("ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff"), stranger_class_);
    filter.add_rule(lt::make_address(wire::make_caller_alias(0, true)),
                    lt::make_address(wire::make_caller_alias(UINT16_MAX, true)), member_class_);
    for (const auto& group : members_) add_group(filter, group, member_class_);
    // A stranger can have the same address as a member.
    for (const auto& group : busy_) add_group(filter, group, busy_class_);
    session_.set_peer_class_filter(filter);
}

}  // namespace swarm
