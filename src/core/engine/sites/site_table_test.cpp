// SPDX-License-Identifier: Apache-2.0
#include "engine/sites/site_table.hpp"

#include <gtest/gtest.h>

#include <ranges>
#include <string>
#include <string_view>

namespace engine {

namespace {

/// Each site is a letter, mines and votes.  This node is `a`.
struct SiteTableTest : testing::Test {
    SiteReports reports{.own = id('a')};

    static base::WalletId id(char letter) { return {base::sha256(std::string(1, letter))}; }
    Site& site(char letter) {
        const Site usual{SiteFacts{"1.8.0", 4, true, SiteVoting::yes}, true, 1};
        return reports.sites.try_emplace(id(letter), usual).first->second;
    }
    SiteFacts& facts(char letter) { return site(letter).facts.value(); }
    /// With "ab ac", `a` has two connections.
    void connect(std::string_view pairs) {
        for (const auto pair : std::views::split(pairs, ' ')) {
            facts(pair[0]).connections[id(pair[1])] = 4;
            facts(pair[1]).connections[id(pair[0])] = 4;
        }
    }
    SiteTable make(const SiteTable& before = {}, std::int64_t seconds = 0) {
        reports.connections = facts('a').connections;
        reports.voters = reports.sites.size();
        return {reports, before, {seconds}};
    }
};

}  // namespace

TEST_F(SiteTableTest, a_site_is_present_while_both_ends_list_its_connection) {
    connect("ab bc cd");
    const auto first = make({}, 10);
    EXPECT_TRUE(first.find(id('d'))->is_present());
    facts('b').connections.erase(id('c'));  // the notes of `c` and `d` stay as they were
    const auto second = make(first, 20);
    EXPECT_EQ(second.find(id('d'))->presence, Presence::absent);
    EXPECT_EQ(second.find(id('d'))->since.seconds, 20);
    EXPECT_EQ(second.find(id('b'))->since.seconds, 10);
    facts('b').connections[id('d')] = 4;  // a lie
    EXPECT_EQ(make().find(id('d'))->presence, Presence::absent);
}

TEST_F(SiteTableTest, an_older_program_hides_what_is_behind_it) {
    connect("ab bc cd");
    facts('b').connections[id('c')] = 3;
    site('c').facts.reset();
    const auto table = make();
    EXPECT_TRUE(table.find(id('c'))->is_present());
    EXPECT_EQ(table.find(id('c'))->protocol_version, 3);
    EXPECT_EQ(table.find(id('d'))->presence, Presence::unknown);
    EXPECT_FALSE(table.is_complete());
    EXPECT_EQ(table.may_fail(), std::nullopt);
    EXPECT_TRUE(table.bottlenecks().empty());
}

TEST_F(SiteTableTest, failures_follow_the_connections_and_the_votes) {
    connect("ab ac ad");
    EXPECT_EQ(make().may_fail(), 0);
    EXPECT_EQ(make().bottlenecks(), std::set{id('a')});
    connect("bc bd");
    EXPECT_EQ(make().may_fail(), 1);
    EXPECT_TRUE(make().bottlenecks().empty());
    facts('d').voting = SiteVoting::waits;
    EXPECT_EQ(make().may_fail(), 0);
    EXPECT_FALSE(make().do_others_finalise());
    facts('c').voting = SiteVoting::no;
    EXPECT_EQ(make().may_fail(), std::nullopt);
}

TEST_F(SiteTableTest, two_of_six_may_fail_unless_they_are_the_only_miners) {
    connect("ab ac ad ae af bc bd be bf cd ce cf");
    EXPECT_EQ(make().may_fail(), 2);
    EXPECT_TRUE(make().do_others_finalise());
    for (const char letter : {'c', 'd', 'e', 'f'}) facts(letter).mines = false;
    EXPECT_EQ(make().may_fail(), 1);
}

}  // namespace engine
