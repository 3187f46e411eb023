// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>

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

TEST(NodeOptions, settings_that_cannot_work_are_refused) {
    EXPECT_THAT([] { read_node_options({"--tls-key", "absent.pem"}); },
                ThrowsMessage<UsageError>(HasSubstr("belong together")));
    EXPECT_THAT([] { read_node_options({"--api-origin", "http://example.org"}); },
                ThrowsMessage<UsageError>(HasSubstr("is not https://HOST")));
    EXPECT_THAT([] { read_node_options({"--stamp-authority", "example.org"}); },
                ThrowsMessage<UsageError>(HasSubstr("must have the form")));
}

TEST(PrivateRegister, it_is_created_once_and_only_in_a_new_directory) {
    const TemporaryFolder folder;
    client::CommonOptions common;
    common.home = folder / "register";
    EXPECT_TRUE(create_private_register(common, "Ada"));
    EXPECT_FALSE(create_private_register(common, "Ada"));
    EXPECT_THAT([&] { create_private_register(common, "Bob"); },
                ThrowsMessage<UsageError>(HasSubstr("is the register of Ada")));
    common.home = folder.path();
    EXPECT_THAT([&] { create_private_register(common, "Ada"); },
                ThrowsMessage<UsageError>(HasSubstr("is not empty")));
}

}  // namespace
}  // namespace launch
