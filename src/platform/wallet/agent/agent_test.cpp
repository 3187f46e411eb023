// SPDX-License-Identifier: Apache-2.0
#include "wallet/agent/agent.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <filesystem>
#include <fstream>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "tests/keys/test_keys.hpp"
#include "tests/support/temporary_folder.hpp"
#include "wallet/agent/agent_client.hpp"
#include "wallet/agent/agent_socket.hpp"
#include "wallet/error.hpp"

namespace {

/// The agents get their keys directly, so the wallet file has only the name of the key.
class AgentTest : public testing::Test {
  protected:
    void TearDown() override { wallet::lock_wallet(file); }

    void write_wallet(const std::string& key) {
        std::ofstream{file} << key;
        key_in_file = key;
    }

    void unlock(const std::string& key, std::chrono::seconds time = std::chrono::hours{1}) {
        if (key != key_in_file) write_wallet(key);
        auto agent = std::make_unique<wallet::Agent>(file, key, test_keys::signer(key), time);
        agents.emplace_back([own = std::move(agent)]() mutable {
            own->run();
            own.reset();
        });
    }

    std::unique_ptr<jose::Signer> make_signer() {
        return wallet::make_agent_signer(wallet::find_unlocked_wallet(file).value(),
                                         [this](const std::string& reason) {
                                             prompts.push_back(reason);
                                             return test_keys::signer(key_in_file);
                                         });
    }

    static void expect_valid_token(jose::Signer& signer, jose::Typ typ = jose::Typ::login) {
        const auto token = jose::parse_jws(jose::sign_token(signer, typ, "{}")).value();
        EXPECT_TRUE(jose::Verifier{}.verify(token, signer.key()));
    }

    TemporaryFolder folder;
    std::filesystem::path file = folder / "wallet.jwe";
    std::string key_in_file;
    std::vector<std::string> prompts;
    std::vector<std::jthread> agents;
};

TEST_F(AgentTest, SignsWithoutAskingUntilTheWalletIsLocked) {
    unlock("heidi");
    const auto signer = make_signer();
    EXPECT_EQ(signer->key(), test_keys::signer("heidi")->key());
    expect_valid_token(*signer);
    EXPECT_TRUE(prompts.empty());

    EXPECT_TRUE(wallet::lock_wallet(file));
    agents.front().join();
    EXPECT_FALSE(wallet::find_unlocked_wallet(file));
    EXPECT_FALSE(wallet::lock_wallet(file));
    expect_valid_token(*signer);
    expect_valid_token(*signer);
    EXPECT_THAT(prompts, testing::ElementsAre(testing::HasSubstr("no longer signs")));
}

TEST_F(AgentTest, LeavesARefusedTokenToThePassphrase) {
    unlock("alice");
    expect_valid_token(*make_signer(), jose::Typ::vote);
    EXPECT_THAT(prompts, testing::ElementsAre(testing::HasSubstr("a token of this type")));
    EXPECT_TRUE(wallet::find_unlocked_wallet(file));
}

TEST_F(AgentTest, EndsByItselfAndRemovesItsSocket) {
    unlock("alice", std::chrono::seconds{0});
    EXPECT_FALSE(wallet::find_unlocked_wallet(file));
    agents.front().join();
    EXPECT_TRUE(wallet::list_wallets_with_socket(folder.path()).empty());
}

TEST_F(AgentTest, NeverSignsForAWalletFileThatWasReplaced) {
    unlock("alice");
    const auto signer = make_signer();
    write_wallet("bob");
    EXPECT_THROW(expect_valid_token(*signer), wallet::Error);
    agents.front().join();

    unlock("bob");
    EXPECT_THROW(expect_valid_token(*signer), wallet::Error) << "it was made for the old key";
    expect_valid_token(*make_signer());
}

TEST_F(AgentTest, DoesNotServeAnotherWalletThatHasALinkToItsSocket) {
    unlock("alice");
    const std::filesystem::path other = folder / "other.jwe";
    std::ofstream{other} << "bob";
    std::filesystem::create_hard_link(wallet::agent_socket_path(file),
                                      wallet::agent_socket_path(other));
    EXPECT_FALSE(wallet::find_unlocked_wallet(other));

    std::filesystem::remove(wallet::agent_socket_path(other));
    std::filesystem::create_symlink(wallet::agent_socket_path(file),
                                    wallet::agent_socket_path(other));
    EXPECT_EQ(wallet::connect_to_agent(wallet::agent_socket_path(other)), nullptr);
}

TEST_F(AgentTest, ASecondAgentTakesOverFromTheFirst) {
    unlock("alice");
    const auto signer = make_signer();
    unlock("alice", std::chrono::hours{5});
    agents.front().join();
    EXPECT_GT(wallet::find_unlocked_wallet(file).value().time_left, std::chrono::hours{4});
    expect_valid_token(*signer);
    EXPECT_TRUE(prompts.empty());
}

TEST_F(AgentTest, WorksInAFolderWhosePathIsTooLongForAnAddress) {
    file = folder / std::string(200, 'd') + '/' + std::string(200, 'w') + ".v2.jwe";
    std::filesystem::create_directory(file.parent_path());
    unlock("alice");
    expect_valid_token(*make_signer());
    EXPECT_TRUE(prompts.empty());
    EXPECT_THAT(wallet::list_wallets_with_socket(file.parent_path()), testing::ElementsAre(file));
}

TEST_F(AgentTest, ServesManyCommandsWhileOneIsSilent) {
    unlock("alice");
    const auto silent = wallet::connect_to_agent(wallet::agent_socket_path(file));
    ASSERT_NE(silent, nullptr);
    {
        std::vector<std::jthread> commands;
        commands.reserve(50);
        for (int i = 0; i < 50; ++i)
            commands.emplace_back([signer = make_signer()] { expect_valid_token(*signer); });
    }
    EXPECT_TRUE(prompts.empty());
}

TEST_F(AgentTest, SignsTheLargestTokenButNoLargerText) {
    unlock("alice");
    auto text = jose::signing_input(jose::Typ::proof, {}, "{}");
    text.resize(jose::kProofBytesMax, 'A');
    const auto signer = make_signer();
    EXPECT_TRUE(jose::Verifier{}.verify(text, signer->sign(text), signer->key()));
    EXPECT_TRUE(prompts.empty());
    signer->sign(text + 'A');
    EXPECT_EQ(prompts.size(), 1U);
    EXPECT_TRUE(wallet::find_unlocked_wallet(file));
}

}  // namespace
