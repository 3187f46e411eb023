// SPDX-License-Identifier: Apache-2.0
#include "node/peers/known_peers.hpp"
#include "base/hash.hpp"

#include <gtest/gtest.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

namespace node {

namespace {

struct KnownPeersTest : testing::Test {
    ~KnownPeersTest() override { std::filesystem::remove_all(folder); }
    /// Returns the addresses to which a node connects after a restart.
    [[nodiscard]] std::vector<std::string> saved() const { return KnownPeers{dir}.load(); }

    const std::string folder = testing::TempDir() + "jot_known_peers_" + std::to_string(::getpid());
    const store::DataDir dir{folder};
    KnownPeers peers{dir};
};

struct KnownSitesTest : KnownPeersTest {
    using Addresses = std::set<std::string>;

    KnownSitesTest() {
        reports.own = own;
        announce(own, "own.example:1");
        announce(alpha, "alpha.example:1");
        announce(beta, "beta.example:1");
    }
    void announce(const base::WalletId& wallet, const std::string& address) {
        reports.sites[wallet].facts = engine::SiteFacts{.address = address};
    }
    Addresses update_and_restart() {
        const engine::SiteTable table{reports, {}, {}};
        peers.update_sites(table, [&](const auto& wallet) { return wallet == revoked; });
        EXPECT_TRUE(peers.load().empty()) << "a site is not among the addresses without a check";
        return peers.list_sites_except(connected);
    }

    const base::WalletId own{base::sha256("own")};
    const base::WalletId alpha{base::sha256("alpha")};
    const base::WalletId beta{base::sha256("beta")};
    engine::SiteReports reports;
    std::set<base::WalletId> connected;
    base::WalletId revoked;
};

std::string address(int port) { return "10.0.0.1:" + std::to_string(port); }

}  // namespace

TEST_F(KnownPeersTest, replaces_members_only_by_other_members) {
    for (int port = 1; port <= 30; ++port) peers.add_member(address(port));
    for (int port = 1'001; port <= 1'060; ++port) peers.add(address(port));
    auto list = saved();
    ASSERT_EQ(list.size(), 32U);
    for (int port = 1; port <= 30; ++port)
        EXPECT_EQ(std::ranges::count(list, address(port)), 1) << port;
    for (int port = 31; port <= 33; ++port) peers.add_member(address(port));
    list = saved();
    ASSERT_EQ(list.size(), 32U);
    EXPECT_EQ(list.front(), address(2)) << "only the oldest member is missing";
    EXPECT_EQ(list.back(), address(33));
}

TEST_F(KnownPeersTest, remembers_a_member_that_was_known_before) {
    peers.add(address(1));
    peers.add(address(2));
    peers.add_member(address(1));
    EXPECT_EQ(saved(), (std::vector{address(2), address(1)}));
}

TEST_F(KnownPeersTest, replaces_host_names_only_by_other_host_names) {
    for (int port = 1; port <= 9; ++port)
        peers.add_names({"node.example:" + std::to_string(port), "[2001:db8::1]:1", "no address"});
    peers.load();
    for (int port = 1; port <= 40; ++port) peers.add_member(address(port));
    const auto list = saved();
    ASSERT_EQ(list.size(), 8U + 32U);
    EXPECT_EQ(list[0], "node.example:2");
    EXPECT_EQ(list[7], "node.example:9");
}

TEST_F(KnownSitesTest, keeps_an_address_until_a_note_replaces_it) {
    EXPECT_EQ(update_and_restart(), (Addresses{"alpha.example:1", "beta.example:1"}));
    reports.sites.erase(alpha);
    announce(beta, "moved.example:2");
    EXPECT_EQ(update_and_restart(), (Addresses{"alpha.example:1", "moved.example:2"}));
    announce(beta, "");
    EXPECT_EQ(update_and_restart(), Addresses{"alpha.example:1"});
}

TEST_F(KnownSitesTest, leaves_out_connected_and_revoked_members) {
    update_and_restart();
    connected = {alpha};
    EXPECT_EQ(update_and_restart(), Addresses{"beta.example:1"});
    reports.sites.erase(revoked = beta);
    EXPECT_EQ(update_and_restart(), Addresses{});
}

TEST_F(KnownSitesTest, keeps_the_beginning_of_an_absence_across_a_restart) {
    reports.sites[alpha].voters = reports.sites[beta].voters = 1;
    const auto is_revoked = [](const auto&) { return false; };
    peers.update_sites({reports, {}, {1'000}}, is_revoked);
    peers.load();
    reports.absences = peers.list_absences();
    const engine::SiteTable restarted{reports, {}, {5'000}};
    EXPECT_EQ(restarted.find(alpha)->since, base::Time{1'000});

    reports.connections[alpha] = 4;
    reports.sites[own].facts.value().connections[alpha] = 4;
    reports.sites[alpha].facts.value().connections[own] = 4;
    reports.sites[alpha].facts.value().voting = engine::SiteVoting::yes;
    peers.update_sites({reports, restarted, {5'010}}, is_revoked);
    peers.load();
    EXPECT_EQ(peers.list_absences(), (std::map<base::WalletId, base::Time>{{beta, {1'000}}}));
}

TEST_F(KnownSitesTest, tells_the_origins_of_the_operator_from_those_of_members) {
    peers.add_names({"https://link.example", "https://UPPER.example", "http://plain.example"});
    reports.sites[alpha].facts.value().origin = "https://alpha.example";
    update_and_restart();
    EXPECT_EQ(peers.list_origins().given, Addresses{"https://link.example"});
    EXPECT_EQ(peers.list_origins().announced,
              (std::map<base::WalletId, std::string>{{alpha, "https://alpha.example"}}));
}

}  // namespace node
