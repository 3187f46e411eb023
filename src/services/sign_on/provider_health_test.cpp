// SPDX-License-Identifier: Apache-2.0
#include "sign_on/provider_health.hpp"

#include <gtest/gtest.h>

namespace sign_on {

TEST(ProviderHealth, one_failure_is_no_outage_and_an_outage_ends_without_a_sign_in) {
    const oidc::Failure failure{oidc::Failure::Kind::unavailable, "503"};
    ProviderHealth health;
    for (int number = 0; number < 3; ++number) {
        EXPECT_EQ(health.find_problem({0}), "");
        health.note_failure(failure, {0});
    }
    health.note_check("");
    EXPECT_EQ(health.find_problem({299}), "503");
    EXPECT_EQ(health.find_problem({300}), "");
    health.note_check("down");
    EXPECT_EQ(health.find_problem({300}), "down");
    health.note_check("");
    EXPECT_EQ(health.find_problem({1}), "");
}

TEST(ProviderHealth, only_a_new_secret_or_a_success_ends_the_refusal_of_a_secret) {
    for (const auto end : {&ProviderHealth::note_new_secret, &ProviderHealth::note_success}) {
        ProviderHealth health;
        health.note_failure({oidc::Failure::Kind::misconfigured, "expired"}, {0});
        health.note_check("down");
        health.note_check("");
        EXPECT_EQ(health.find_problem({1'000'000}), "expired");
        (health.*end)();
        EXPECT_EQ(health.find_problem({0}), "");
    }
}

}  // namespace sign_on
