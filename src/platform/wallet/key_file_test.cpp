// SPDX-License-Identifier: Apache-2.0
#include "wallet/key_file.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>
#include <vector>

#include "jose/jwe.hpp"
#include "os/random.hpp"
#include "tests/keys/test_keys.hpp"
#include "wallet/error.hpp"

namespace {

namespace fs = std::filesystem;
using base::Fault;

std::string text_of(const fs::path& path) {
    std::ifstream file{path};
    return {std::istreambuf_iterator<char>{file}, {}};
}

class KeyFile : public testing::Test {
  protected:
    void SetUp() override {
        std::string pattern = testing::TempDir() + "jot-wallet-XXXXXX";
        folder_ = mkdtemp(pattern.data());
        path_ = folder_ / "wallet.jwe";
    }
    void TearDown() override { fs::remove_all(folder_); }

    fs::path folder_;
    fs::path path_;
};

TEST_F(KeyFile, opens_with_the_passphrase_it_was_created_with) {
    const auto created = wallet::create_key_file(path_, "twelve chars");
    EXPECT_EQ(created->key().bits(), wallet::kBitsDefault);
    const auto opened = wallet::open_key_file(path_, "twelve chars");
    ASSERT_TRUE(opened);
    EXPECT_EQ((*opened)->key(), created->key());
    EXPECT_TRUE(jose::Verifier{}.verify("text", (*opened)->sign("text"), created->key()));
    EXPECT_EQ(wallet::open_key_file(path_, "Secret").fault(), Fault::wrong_passphrase);
}

// Threat: key-file
TEST_F(KeyFile, is_readable_only_by_its_owner) {
    (void)wallet::create_key_file(path_, "twelve chars");
    EXPECT_EQ(fs::status(path_).permissions(), fs::perms::owner_read | fs::perms::owner_write);
    EXPECT_EQ(std::distance(fs::directory_iterator{folder_}, {}), 1);
}

TEST_F(KeyFile, contains_a_jwk_with_exactly_the_private_members) {
    const auto signer =
        wallet::import_key_file(path_, "twelve chars", test_keys::private_der("alice"));
    ASSERT_TRUE(signer);
    const auto plaintext = jose::decrypt_with_passphrase(text_of(path_), "twelve chars");
    ASSERT_TRUE(plaintext);
    const auto jwk = base::parse_json(*plaintext);
    ASSERT_TRUE(jwk);
    EXPECT_EQ(base::write_json(*jwk), *plaintext);
    std::vector<std::string> names;
    for (const auto& member : *jwk->members()) names.push_back(member.name);
    EXPECT_EQ(names, (std::vector<std::string>{"d", "dp", "dq", "e", "kty", "n", "p", "q", "qi"}));
    EXPECT_EQ(*jwk->find("n"), *jose::to_jwk((*signer)->key()).find("n"));
}

TEST_F(KeyFile, imports_an_existing_key) {
    const auto imported =
        wallet::import_key_file(path_, "twelve chars", test_keys::private_der("bob"));
    ASSERT_TRUE(imported);
    EXPECT_EQ((*imported)->key(), test_keys::signer("bob")->key());
    const auto opened = wallet::open_key_file(path_, "twelve chars");
    ASSERT_TRUE(opened);
    EXPECT_EQ((*opened)->key(), test_keys::signer("bob")->key());
}

TEST_F(KeyFile, leaves_nothing_behind_when_an_import_is_refused) {
    EXPECT_EQ(wallet::import_key_file(path_, "twelve chars", "no key").fault(),
              Fault::payload_value);
    EXPECT_TRUE(fs::is_empty(folder_));
}

TEST_F(KeyFile, is_never_overwritten) {
    std::ofstream{path_} << "another file";
    EXPECT_THROW((void)wallet::create_key_file(path_, "twelve chars"), wallet::Error);
    EXPECT_THROW(
        (void)wallet::import_key_file(path_, "twelve chars", test_keys::private_der("bob")),
        wallet::Error);
    EXPECT_EQ(text_of(path_), "another file");
    const fs::path link = folder_ / "link";
    fs::create_symlink(folder_ / "nowhere", link);
    EXPECT_THROW((void)wallet::create_key_file(link, "twelve chars"), wallet::Error);
    EXPECT_TRUE(fs::is_symlink(link));
}

TEST_F(KeyFile, refuses_a_short_passphrase_and_other_key_sizes) {
    EXPECT_THROW((void)wallet::create_key_file(path_, "eleven chär"), wallet::Error);
    EXPECT_THROW((void)wallet::import_key_file(path_, "", test_keys::private_der("bob")),
                 wallet::Error);
    for (const int bits : {0, -1, 1024, 2047, 8192})
        EXPECT_THROW((void)wallet::create_key_file(path_, "twelve chars", bits), wallet::Error);
    EXPECT_TRUE(fs::is_empty(folder_));
    EXPECT_THROW((void)wallet::import_key_file(folder_ / "none" / "w", "twelve chars",
                                               test_keys::private_der("bob")),
                 std::system_error);
}

TEST_F(KeyFile, reports_why_a_file_cannot_be_opened) {
    EXPECT_THROW((void)wallet::open_key_file(path_, "twelve chars"), std::system_error);
    EXPECT_THROW((void)wallet::open_key_file(folder_, "twelve chars"), std::system_error);
    std::ofstream{path_} << "";
    EXPECT_EQ(wallet::open_key_file(path_, "twelve chars").fault(), Fault::bad_jwe);
    std::ofstream{path_} << std::string(100'000, 'A');
    EXPECT_THROW((void)wallet::open_key_file(path_, "twelve chars"), wallet::Error);
}

TEST_F(KeyFile, refuses_a_malformed_key_in_a_valid_jwe) {
    struct Case {
        std::string plaintext;
        Fault fault;
    };
    for (const auto& [plaintext, fault] :
         {Case{"no JSON", Fault::json_syntax}, Case{"{}", Fault::payload_members}}) {
        std::ofstream{path_} << jose::encrypt_with_passphrase(plaintext, "twelve chars",
                                                              jose::kPbes2IterationsMin, "jwk+json",
                                                              {.salt = os::random_bytes(16),
                                                               .content_key = os::random_bytes(32),
                                                               .iv = os::random_bytes(12)});
        EXPECT_EQ(wallet::open_key_file(path_, "twelve chars").fault(), fault) << plaintext;
    }
}

TEST_F(KeyFile, may_end_with_blank_lines_but_no_other_text) {
    (void)wallet::import_key_file(path_, "twelve chars", test_keys::private_der("carol"));
    std::ofstream{path_, std::ios::app} << "\r\n\n";
    EXPECT_TRUE(wallet::open_key_file(path_, "twelve chars"));
    std::ofstream{path_, std::ios::app} << "Regards\n";
    EXPECT_EQ(wallet::open_key_file(path_, "twelve chars").fault(), Fault::bad_jwe);
}

}  // namespace
