// SPDX-License-Identifier: Apache-2.0
#include "engine/pauses.hpp"

#include <gtest/gtest.h>

namespace engine {

TEST(Pauses, last_until_every_reason_has_ended) {
    Pauses pauses;
    pauses.set(Pause::low_disk, true);
    pauses.set(Pause::low_disk, true);
    pauses.set(Pause::second_copy, true);
    pauses.set(Pause::low_disk, false);
    EXPECT_FALSE(pauses.has(Pause::low_disk));
    EXPECT_TRUE(pauses.any());
    pauses.set(Pause::second_copy, false);
    EXPECT_FALSE(pauses.any());
}

TEST(Pauses, stop_downloads_only_if_the_node_cannot_store_blocks) {
    const auto stops_downloads = [](Pause reason) {
        Pauses pauses;
        pauses.set(reason, true);
        return pauses.stops_downloads();
    };
    EXPECT_TRUE(stops_downloads(Pause::low_disk));
    EXPECT_TRUE(stops_downloads(Pause::saving_behind));
    EXPECT_FALSE(stops_downloads(Pause::vote_recovery));
    EXPECT_FALSE(stops_downloads(Pause::unvalidated_history));
    EXPECT_FALSE(stops_downloads(Pause::second_copy));
}

}  // namespace engine
