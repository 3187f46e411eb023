// SPDX-License-Identifier: Apache-2.0
#include "api/tracker.hpp"

#include <gtest/gtest.h>

#include "base/bencode.hpp"

namespace api {

TEST(Tracker, lists_the_node_first_and_then_a_limited_number_of_peers) {
    Tracker tracker;
    const std::string hash(20, 'h');
    tracker.set_torrents({hash});
    const auto ask = [&](const std::string& query, const std::string& client = "10.0.0.1",
                         std::int64_t now = 0) {
        return base::parse_bencode(tracker.announce({query, client, "127.0.0.1", 6881, {now}}));
    };
    const std::string good = "info_hash=hhhhhhhhhhhhhhhhhhhh&peer_id=pppppppppppppppppppp&port=";
    EXPECT_EQ(*ask(good + "5000")->find("peers")->bytes(), std::string("\x7F\0\0\1\x1A\xE1", 6));
    EXPECT_EQ(ask(good + "5001&compact=0")->find("peers")->list()->size(), 2U);
    (void)ask(good + "5000&event=stopped");
    EXPECT_EQ(ask(good + "5001&compact=0")->find("peers")->list()->size(), 1U);
    for (int i = 0; i < static_cast<int>(kTrackerPeersMax) + 1; ++i)
        (void)ask(good + std::to_string(6'000 + i));
    EXPECT_EQ(*ask(good + "1")->find("incomplete")->integer(),
              static_cast<std::int64_t>(kTrackerPeersMax));
    EXPECT_EQ(*ask(good + "1", "10.0.0.2", 1'000)->find("incomplete")->integer(), 1);
    for (const char* bad : {"", "info_hash=short&peer_id=pppppppppppppppppppp&port=1",
                            "info_hash=hhhhhhhhhhhhhhhhhhhh&peer_id=pppppppppppppppppppp&port=0",
                            "info_hash=xxxxxxxxxxxxxxxxxxxx&peer_id=pppppppppppppppppppp&port=1"})
        EXPECT_NE(ask(bad)->find("failure reason"), nullptr) << bad;
}

}  // namespace api
