// SPDX-License-Identifier: Apache-2.0
#include "sign_on/sessions.hpp"

#include <gtest/gtest.h>

#include "tests/support/temporary_folder.hpp"

namespace sign_on {

namespace {

Session make_session(int number) {
    return {base::sha256(std::to_string(number)), {}, {}, "refresh", {number}, {100}};
}

}  // namespace

TEST(Sessions, outlast_a_restart_with_the_same_key_and_stay_removed) {
    const TemporaryFolder folder;
    const jose::Secret key{std::string(32, 'a')};
    Sessions sessions{folder.path(), key};
    for (int number = 0; number < 9; ++number) ASSERT_TRUE(sessions.add(make_session(number), {0}));
    sessions.remove_if([](const Session& session) { return session.confirmed.seconds == 1; });
    sessions.update(make_session(1));

    const Sessions again{folder.path(), key};
    EXPECT_EQ(again.count({99}), 7);
    EXPECT_EQ(again.count({100}), 0);
    EXPECT_FALSE(again.find_by_secret("0") || again.find_by_secret("1"));
    EXPECT_EQ(again.find_by_secret("2")->refresh_token, "refresh");
    EXPECT_EQ((Sessions{folder.path(), jose::Secret{std::string(32, 'b')}}.count({0})), 0);
    EXPECT_TRUE(std::filesystem::is_empty(folder.path()));
}

TEST(Sessions, end_after_seven_days_despite_renewals_and_restarts) {
    const TemporaryFolder folder;
    const jose::Secret key{std::string(32, 'a')};
    auto session = make_session(0);
    session.began = {50};
    session.extend({100});
    EXPECT_EQ(session.ends.seconds, 100 + (12 * 3'600));
    Sessions{folder.path(), key}.add(session, {100});
    session = Sessions{folder.path(), key}.list({100}).at(0);
    session.extend({Session::kAgeSecondsMax});
    EXPECT_EQ(session.ends.seconds, 50 + (7 * 86'400));
}

}  // namespace sign_on
