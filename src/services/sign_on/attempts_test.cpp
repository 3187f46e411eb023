// SPDX-License-Identifier: Apache-2.0
#include "sign_on/attempts.hpp"

#include <gtest/gtest.h>

namespace sign_on {

TEST(Attempts, a_state_works_once_in_its_browser_and_for_half_an_hour) {
    Attempts attempts;
    const Attempts::Browser browser{"secret", "https://a.example"};
    const auto login = attempts.begin(browser, false, {1'000});
    EXPECT_FALSE(attempts.take({"other", browser.origin}, login.state, {1'000}));
    EXPECT_FALSE(attempts.take({browser.secret, "https://b.example"}, login.state, {1'000}));
    EXPECT_FALSE(Attempts{}.take(browser, login.state, {1'000}));
    EXPECT_FALSE(attempts.take(browser, login.state, {2'801}));
    EXPECT_FALSE(attempts.take(browser, "9" + login.state, {1'000}));
    EXPECT_FALSE(attempts.take(browser, "", {1'000}));
    const auto taken = attempts.take(browser, login.state, {2'800}).value();
    EXPECT_EQ(taken.nonce + taken.verifier, login.nonce + login.verifier);
    EXPECT_FALSE(taken.fresh_since);
    EXPECT_FALSE(attempts.take(browser, login.state, {2'800}));
    attempts.give_back(login.state);
    EXPECT_TRUE(attempts.take(browser, login.state, {2'800}));
    EXPECT_EQ(attempts.begin(browser, true, {1'000}).fresh_since, 1'000);
}

TEST(Attempts, a_confirmation_counts_in_its_session_for_five_minutes) {
    const Attempts attempts;
    const auto confirmation = attempts.confirm("a", {1'000});
    EXPECT_TRUE(attempts.is_confirmed("a", confirmation, {1'300}));
    EXPECT_FALSE(attempts.is_confirmed("a", confirmation, {1'301}));
    EXPECT_FALSE(attempts.is_confirmed("a", "9" + confirmation, {1'301}));
    EXPECT_FALSE(attempts.is_confirmed("b", confirmation, {1'000}));
    EXPECT_FALSE(attempts.is_confirmed("a", "", {0}));
}

}  // namespace sign_on
