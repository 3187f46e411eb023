// SPDX-License-Identifier: Apache-2.0
// Two nodes that seed the same file do not need a connection, so libtorrent closes it.  If it does
// so before it knows that the peer is a seed, it dials the peer again and again: 100 times in
// 20 seconds for 50 files.  So this plugin keeps a connection until the peer has said which pieces
// it has.
#include <libtorrent/error_code.hpp>
#include <libtorrent/peer_connection.hpp>
#include <libtorrent/socket.hpp>

#include <algorithm>

#include "swarm/guarded_peer_lt.hpp"

namespace swarm {

namespace {

class SegmentPeer final : public GuardedPeer {
  public:
    using GuardedPeer::GuardedPeer;
    void on_connected() override { set_no_delay(connection_); }
    bool on_handshake(lt::span<char const> reserved) override {
        GuardedPeer::on_handshake(reserved);
        if (!connection_.is_outgoing())
            state_->connections.add(id_, connection_, wire::Slots::Kind::file);
        return true;
    }
    bool on_have_all() override {
        knows_pieces_ = true;
        return false;
    }
    bool on_bitfield(const lt::bitfield&) override {
        knows_pieces_ = true;
        return false;
    }
    bool can_disconnect(const lt::error_code& why) override {
        return knows_pieces_ || !(why == lt::errors::upload_upload_connection ||
                                  why == lt::errors::uninteresting_upload_peer);
    }

  private:
    bool knows_pieces_ = false;
};

class SegmentPlugin final : public lt::torrent_plugin {
  public:
    explicit SegmentPlugin(std::shared_ptr<SharedState> state) : state_{std::move(state)} {}
    std::shared_ptr<lt::peer_plugin> new_connection(
        const lt::peer_connection_handle& connection) override {
        if (connection.type() != lt::connection_type::bittorrent) return {};
        return std::make_shared<SegmentPeer>(state_, connection);
    }

  private:
    std::shared_ptr<SharedState> state_;
};

}  // namespace

std::shared_ptr<lt::torrent_plugin> make_segment_plugin(std::shared_ptr<SharedState> state) {
    return std::make_shared<SegmentPlugin>(std::move(state));
}

void set_no_delay(lt::peer_connection_handle& connection) {
    const auto native = connection.native_handle();
    if (!native) return;
    lt::error_code ignored;
    native->get_socket().set_option(lt::tcp::no_delay(true), ignored);
}

std::string address_group_of(const lt::address& address) {
    if (address.is_v4()) return address.to_string();
    auto bytes = address.to_v6().to_bytes();
    if (address.to_v6().is_v4_mapped())
        return lt::address_v4{{bytes[12], bytes[13], bytes[14], bytes[15]}}.to_string();
    std::fill(bytes.begin() + 8, bytes.end(), std::uint8_t{0});
    return lt::address_v6{bytes}.to_string() + "/64";
}

}  // namespace swarm
