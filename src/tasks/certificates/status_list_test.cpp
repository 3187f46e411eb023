// SPDX-License-Identifier: Apache-2.0
#include "certificates/status_list.hpp"

#include <gtest/gtest.h>

#include "chain/test_network.hpp"

namespace certificates {

TEST(StatusListRenewal, a_list_expires_after_30_days_and_is_renewed_after_one) {
    constexpr std::int64_t kNow = 1'800'000'000;
    constexpr std::int64_t kDay = 86'400;
    chain::TestNetwork net;
    auto& signer = net.signer("bob");
    const auto sign = [&](const std::string& previous, std::int64_t time) {
        return sign_status_list(signer, "https://a.example", "https://a.example/s.jwt",
                                describe_statuses({}), previous, {time});
    };
    const auto read = [](const std::string& token, const char* name) {
        return *read_jwt_part(token, 1).find(name)->integer();
    };
    const auto first = sign("", kNow);
    EXPECT_EQ(read(first, "exp") - read(first, "iat"), 30 * kDay);
    EXPECT_EQ(sign(first, kNow + (kDay / 2)), first);
    EXPECT_EQ(read(sign(first, kNow + kDay), "exp"), read(first, "exp") + kDay);
}

}  // namespace certificates
