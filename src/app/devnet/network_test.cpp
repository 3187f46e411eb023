// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "client/errors.hpp"
#include "devnet/network.hpp"

namespace devnet {
namespace {

using testing::ElementsAre;

DevNetworkOptions with_wallets(std::vector<std::string> wallets) {
    DevNetworkOptions options;
    options.wallets = std::move(wallets);
    options.template_name = "none";
    return options;
}

TEST(DevNetwork, it_has_the_admin_and_the_named_wallets_and_removes_its_directory) {
    std::string home;
    {
        const DevNetwork network{with_wallets({"lena=librarian,clerk"})};
        ASSERT_EQ(network.wallets().size(), 2U);
        EXPECT_EQ(network.wallets().front().name, "admin");
        EXPECT_THAT(network.wallets().back().roles, ElementsAre("clerk", "librarian"));
        home = network.home();
        EXPECT_TRUE(std::filesystem::exists(home));
    }
    EXPECT_FALSE(std::filesystem::exists(home));
}

TEST(DevNetwork, wrong_wallets_are_refused) {
    for (const char* wallet : {"admin", "wallet", "Lena", "lena=admin", "../lena"})
        EXPECT_THROW(DevNetwork{with_wallets({wallet})}, client::UsageError) << wallet;
}

}  // namespace
}  // namespace devnet
