// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>
#include <tuple>

#include "client/errors.hpp"
#include "launch/node_options.hpp"
#include "launch/private_register.hpp"
#include "tests/support/temporary_folder.hpp"

namespace launch {
namespace {

using client::UsageError;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::ThrowsMessage;

NodeOptions read_node_options(std::vector<const char*> words) {
    cli::CommandLine line{"jotchain", "A ledger.", "1.2.3"};
    auto& command = line.add({.name = "node", .summary = "Run.", .example = "jotchain node"});
    NodeOptions options;
    add_node_options(command, options);
    command.set_action([&options] { check_node_options(options); });
    words.insert(words.begin(), {"jotchain", "node", "--no-config"});
    std::ostringstream help;
    line.parse(static_cast<int>(words.size()), words.data(), help)->run();
    options.configuration = {};  // it points into `line`
    return options;
}

TEST(NodeOptions, addresses_get_their_normal_form) {
    const auto node =
        read_node_options({"--listen", "[::]", "--api-origin", "https://Example.org", "--no-lsd"})
            .node;
    EXPECT_EQ(node.listen, "::");
    EXPECT_THAT(node.api_origins, ElementsAre("https://example.org"));
    EXPECT_THAT(node.api_names, ElementsAre("example.org"));
    EXPECT_TRUE(node.no_lsd);
}

TEST(NodeOptions, an_origin_for_cors_is_no_address_of_the_node) {
    const auto node = read_node_options({"--cors-origin", "https://Shop.example:443/"}).node;
    EXPECT_THAT(node.cors_origins, ElementsAre("https://shop.example"));
    EXPECT_TRUE(node.api_origins.empty());
    EXPECT_TRUE(node.api_names.empty());
    EXPECT_THAT([] { read_node_options({"--cors-origin", "*"}); },
                ThrowsMessage<UsageError>(HasSubstr("without a path or a wildcard")));
}

TEST(NodeOptions, an_origin_for_frames_is_one_that_browsers_accept) {
    const auto node = read_node_options({"--frame-origin", "https://Town.example:443/"}).node;
    EXPECT_THAT(node.frame_origins, ElementsAre("https://town.example"));
    EXPECT_TRUE(node.cors_origins.empty());
    for (const char* wrong : {"*", "https://*.example", "https://a; sandbox", "https://[::1]"})
        EXPECT_THROW(read_node_options({"--frame-origin", wrong}), UsageError) << wrong;
    const char* one = "--frame-origin=https://town.example";
    EXPECT_THAT([&] { read_node_options({one, one, one, one, one, one, one, one, one}); },
                ThrowsMessage<UsageError>(HasSubstr("At most 8")));
}

TEST(NodeOptions, settings_that_cannot_work_are_refused) {
    EXPECT_THAT([] { read_node_options({"--tls-key", "absent.pem"}); },
                ThrowsMessage<UsageError>(HasSubstr("belong together")));
    EXPECT_THAT([] { read_node_options({"--api-origin", "http://example.org"}); },
                ThrowsMessage<UsageError>(HasSubstr("is not https://HOST")));
    EXPECT_THAT([] { read_node_options({"--stamp-authority", "example.org"}); },
                ThrowsMessage<UsageError>(HasSubstr("must have the form")));
}

oidc::Settings read_sign_on(const char* issuer, std::vector<const char*> words = {}) {
    words.insert(words.begin(), {"--sign-on-issuer", issuer, "--sign-on-client-id", "node"});
    return *read_node_options(words).node.sign_on;
}

constexpr const char* kEntra =
    "https://login.microsoftonline.com/0a1b2c3d-0000-4000-8000-0123456789ab/v2.0";

TEST(SignOnSettings, any_text_is_a_group_and_vendors_have_defaults) {
    EXPECT_EQ(read_node_options({}).node.sign_on, nullptr);
    const auto settings =
        read_sign_on("https://login.example.org", {"--sign-on-role", "cn=A B,ou=x=clerk,reader",
                                                   "--sign-on-role", "cn=A B,ou=x=buyer"});
    EXPECT_THAT(settings.roles_by_group.at("cn=A B,ou=x"), ElementsAre("buyer", "clerk", "reader"));
    EXPECT_EQ(settings.label, "login.example.org");
    EXPECT_EQ(settings.id_claim, "sub");
    EXPECT_EQ(read_sign_on(kEntra).id_claim, "oid");
    EXPECT_EQ(read_sign_on("https://accounts.google.com", {"--sign-on-require", "hd=a.org"}).label,
              "Google");
}

TEST(SignOnSettings, an_issuer_that_lets_strangers_in_is_refused) {
    for (const auto& [issuer, words] :
         {std::pair{"http://login.example.org", "Only a loopback address"},
          {"https://user:password@login.example.org", "must be the provider's issuer"},
          {"https://a.org/.well-known/openid-configuration", "without /.well-known/"},
          {"https://accounts.google.com", "hd=YOUR.DOMAIN"},
          {"https://login.microsoftonline.com", "your own tenant"},
          {"https://login.microsoftonline.com/common/v2.0", "your own tenant"},
          {"https://login.microsoftonline.com/9188040d-6c67-4c5b-b112-36a304b66dad/v2.0", "own"},
          {"https://sts.windows.net/0a1b2c3d-0000-4000-8000-0123456789ab/", "version 2"}})
        EXPECT_THAT([url = issuer] { read_sign_on(url); },
                    ThrowsMessage<UsageError>(HasSubstr(words)));
}

TEST(SignOnSettings, no_group_gives_power_over_the_network_and_no_address_is_an_id) {
    for (const auto& [option, value, words] :
         {std::tuple{"--sign-on-role", "it=clerk,admin", "cannot give admin"},
          {"--sign-on-role", "it=witness", "cannot give witness"},
          {"--sign-on-role", "it=manager", "cannot give manager"},
          {"--sign-on-default-role", "miner", "cannot give miner"},
          {"--sign-on-role", "it=Clerk", "only a to z"},
          {"--sign-on-role", "clerk", "GROUP=ROLE"},
          {"--sign-on-require", "hd=", "CLAIM=VALUE"},
          {"--sign-on-scope", "profile", "must have openid"},
          {"--sign-on-id-claim", "email", "never changes"},
          {"--sign-on-id-claim", "sub", "must be oid"}}) {
        const auto read = [given = std::vector{option, value}] { read_sign_on(kEntra, given); };
        EXPECT_THAT(read, ThrowsMessage<UsageError>(HasSubstr(words)));
    }
}

TEST(PrivateRegister, it_is_created_once_and_only_in_a_new_directory) {
    const TemporaryFolder folder;
    client::WalletLocation location;
    location.home = folder / "register";
    EXPECT_TRUE(create_private_register(location, "Ada"));
    EXPECT_FALSE(create_private_register(location, "Ada"));
    EXPECT_THAT([&] { create_private_register(location, "Bob"); },
                ThrowsMessage<UsageError>(HasSubstr("is the register of Ada")));
    location.home = folder.path();
    EXPECT_THAT([&] { create_private_register(location, "Ada"); },
                ThrowsMessage<UsageError>(HasSubstr("is not empty")));
}

}  // namespace
}  // namespace launch
