// SPDX-License-Identifier: Apache-2.0
#include "tunnel/tunnel.hpp"

#include <gtest/gtest.h>
#include <sys/socket.h>

#include "http/detached_connection.hpp"
#include "http/http_tls.hpp"

namespace tunnel {

namespace {

struct TunnelTest : testing::Test {
    /// Returns one end of a new connection, and puts the other into `far`.
    static int connect(os::File& far) {
        std::array<int, 2> ends{};
        EXPECT_EQ(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, ends.data()), 0);
        far = os::File{ends[1]};
        return ends[0];
    }

    /// Sends the bytes again and again until the tunnel takes no more.  Returns how many it took.
    std::size_t fill(const os::File& sender, std::string_view bytes) {
        std::size_t total = 0;
        for (int refusals = 0; refusals < 10 && total < 100'000'000;) {
            const auto rest = bytes.substr(total % bytes.size());
            const auto sent = ::send(sender.descriptor(), rest.data(), rest.size(), 0);
            refusals = sent < 0 ? refusals + 1 : 0;
            if (sent > 0) total += static_cast<std::size_t>(sent);
            EXPECT_TRUE(tunnel.copy(start));
        }
        return total;
    }

    os::File swarm;
    os::File caller;
    Tunnel tunnel{os::File{connect(swarm)},
                  std::make_unique<http::DetachedConnection>(connect(caller), nullptr),
                  Side::server};
    const Clock::time_point start = Clock::now();
};

}  // namespace

TEST_F(TunnelTest, stays_open_while_nothing_waits) {
    EXPECT_TRUE(tunnel.copy(start + 10 * kStalledMax));
    swarm = {};
    EXPECT_FALSE(tunnel.copy(start + 10 * kStalledMax));
}

TEST_F(TunnelTest, keeps_little_for_a_caller_that_stops_reading_and_then_ends) {
    EXPECT_LT(fill(swarm, std::string(10'000, 'x')), 2'000'000U);
    EXPECT_TRUE(tunnel.copy(start + kStalledMax / 2));
    EXPECT_FALSE(tunnel.copy(start + kStalledMax));
}

TEST_F(TunnelTest, stops_reading_a_caller_that_is_faster_than_libtorrent) {
    Frames frames{Side::client};
    frames.send(std::string(10'000, 'x'));
    EXPECT_LT(fill(caller, frames.take_output()), 2'000'000U);
    EXPECT_FALSE(tunnel.copy(start + kStalledMax));
}

TEST_F(TunnelTest, ends_in_a_flood_of_empty_frames) {
    Frames frames{Side::client};
    const auto send_empty = [&](std::int64_t count, Clock::time_point now) {
        for (; count > 0; --count) frames.send("");
        os::write_all(caller, frames.take_output());
        return tunnel.copy(now);
    };
    EXPECT_TRUE(send_empty(kEmptyFramesBurst, start));
    EXPECT_TRUE(send_empty(kEmptyFramesPerSecond, start + std::chrono::seconds{1}));
    EXPECT_FALSE(send_empty(1, start + std::chrono::seconds{1}));
}

}  // namespace tunnel
