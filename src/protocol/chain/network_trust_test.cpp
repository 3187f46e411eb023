// SPDX-License-Identifier: Apache-2.0
#include "chain/network_trust.hpp"

#include <gtest/gtest.h>

namespace chain {

using base::Json;

namespace {

const NetworkTrust kPinned{{base::sha256("network")},
                           ledger::Checkpoint{{812}, {base::sha256("block")}}};

}  // namespace

TEST(NetworkTrust, can_be_written_and_read_again) {
    for (const auto& trust : {kPinned, NetworkTrust{kPinned.network, std::nullopt}}) {
        const auto read = parse_network_trust(base::write_json(to_json(trust)) + '\n');
        ASSERT_TRUE(read.has_value());
        EXPECT_EQ(read->network, trust.network);
        EXPECT_EQ(read->pin, trust.pin);
    }
}

TEST(NetworkTrust, refuses_a_file_with_a_missing_or_wrong_member) {
    const auto good = to_json(kPinned);
    const auto refused = [&](const char* member, const Json& value) {
        auto json = good;
        json.set(member, value);
        return !parse_network_trust(base::write_json(json));
    };
    EXPECT_TRUE(refused("network", "00"));
    EXPECT_TRUE(refused("network", 1));
    EXPECT_TRUE(refused("pin", 1));
    EXPECT_TRUE(refused("pin", Json::object({{"height", 0}, {"id", kPinned.pin->id.hex()}})));
    EXPECT_TRUE(refused("pin", Json::object({{"height", 812}, {"id", "00"}})));
    EXPECT_TRUE(refused("more", 1));
    for (const char* text : {"", "[]", "{}"})
        EXPECT_FALSE(parse_network_trust(text).has_value()) << text;
}

}  // namespace chain
