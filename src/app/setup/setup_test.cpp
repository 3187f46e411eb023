// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <filesystem>

#include "chain/verify.hpp"
#include "client/clock.hpp"
#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "http/http_client.hpp"
#include "setup/new_network.hpp"
#include "setup/setup_server.hpp"
#include "store/file_names.hpp"
#include "tests/keys/test_keys.hpp"
#include "tests/support/temporary_folder.hpp"

namespace setup {

namespace {

NewNetwork small_network() {
    NewNetwork network;
    network.name = "Library";
    network.founder = "founder";
    network.difficulty = 256;
    network.is_closed = false;  // the genesis file then has all three blocks
    return network;
}

TEST(NewNetwork, has_three_valid_blocks_and_is_never_overwritten) {
    const TemporaryFolder home;
    const store::DataDir dir{home.path()};
    const auto ids =
        write_genesis_file(small_network(), *test_keys::signer("founder"), home.path(), dir);

    ledger::ValidationCache cache;
    const auto file = chain::verify_file(
        client::read_bytes(home / store::kGenesisFile, text::kBlocksLimit), client::now(), cache);
    ASSERT_TRUE(file);
    EXPECT_EQ(file->blocks, 3);
    EXPECT_EQ(file->tip->network, ids.network);
    EXPECT_THROW(
        write_genesis_file(small_network(), *test_keys::signer("founder"), home.path(), dir),
        client::UsageError);
}

TEST(NewNetwork, takes_parameters_from_its_version_and_from_changes) {
    auto network = small_network();
    EXPECT_EQ(params_of(network).checkpoint_interval, 1);
    network.protocol_version = 1;
    EXPECT_EQ(params_of(network).checkpoint_interval, 4);
    network.changes = {"checkpoint_interval=2", "difficulty_min=300"};
    EXPECT_EQ(params_of(network).checkpoint_interval, 2);
    EXPECT_EQ(params_of(network).difficulty_min, 300);
    for (const char* wrong : {"gap_max=1", "gap_max", "gap_max=x", "gap=3", "protocol_version=1"}) {
        network.changes = {wrong};
        EXPECT_THROW(params_of(network), client::UsageError) << wrong;
    }
}

TEST(NewNetwork, is_not_written_if_nobody_would_be_an_admin) {
    const TemporaryFolder home;
    auto network = small_network();
    network.founder_remains_admin = false;
    EXPECT_THROW(write_genesis_file(network, *test_keys::signer("founder"), home.path(),
                                    store::DataDir{home.path()}),
                 client::RefusedError);
    EXPECT_FALSE(std::filesystem::exists(home / store::kGenesisFile));
}

TEST(SetupServer, serves_the_setup_page_and_requires_the_secret_of_its_link) {
    const SetupServer server;
    const auto link = server.link();
    const auto origin = link.substr(0, link.find("/#"));
    const auto secret = link.substr(link.rfind('/') + 1);
    const auto page = http::http_request("GET", origin + '/').body;
    EXPECT_TRUE(page.contains("app/setup.js"));
    EXPECT_FALSE(page.contains("app/main.js"));
    EXPECT_EQ(http::http_request("GET", origin + "/setup", {{}, {}, "guess"}).status, 401);
    EXPECT_EQ(http::http_request("GET", origin + "/setup", {{}, {}, secret}).status, 200);
}

}  // namespace

}  // namespace setup
