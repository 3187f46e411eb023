// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <sstream>

#include "cli/setting_problems.hpp"
#include "cli/setting_texts.hpp"
#include "cli/settings.hpp"
#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "tests/support/temporary_folder.hpp"

namespace cli {
namespace {

using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;

struct Settings : testing::Test {
    Settings() {
        add_source_options(command, sources);
        command.begin_settings("Test");
        command.add_number("--api-port PORT", port, {0, 9000}, "port");
        command.add_flag("--mine", mines, "mine");
        command.add_list("--peer HOST:PORT", peers, "peers");
        command.add_text("--tls-key FILE", key, "key");
        command.end_settings();
    }
    void TearDown() override {
        for (const char* name : {"JOTCHAIN_API_PORT", "JOTCHAIN_API_PROT", "JOTCHAIN_PEER"})
            ::unsetenv(name);
    }
    Configuration apply(const std::string& file, std::vector<const char*> words = {}) {
        client::write_text(home / "jotchain.toml", file);
        words.insert(words.begin(), {"jotchain", "node"});
        line.parse(static_cast<int>(words.size()), words.data(), out);
        return apply_settings(command, sources, home.path());
    }
    std::string mistake(const std::string& file, std::vector<const char*> words = {}) try {
        apply(file, std::move(words));
        return {};
    } catch (const client::UsageError& error) {
        return error.what();
    }

    TemporaryFolder home;
    CommandLine line{"jotchain", "A ledger.", "1.2.3"};
    Command& command = line.add({.name = "node", .summary = "Run.", .example = "jotchain node"});
    std::ostringstream out;
    SettingSources sources;
    int port = 1;
    bool mines = false;
    std::vector<std::string> peers;
    std::string key;
};

TEST_F(Settings, a_flag_wins_over_a_variable_which_wins_over_the_file) {
    EXPECT_EQ(apply("").settings.front().source, "default");
    EXPECT_EQ(apply("\napi_port = 2").settings.front().origin, home / "jotchain.toml:2");
    EXPECT_EQ(port, 2);
    ::setenv("JOTCHAIN_API_PORT", "3", 1);
    EXPECT_EQ(apply("api_port = 2").describe_origins({"--api-port"}),
              " JOTCHAIN_API_PORT sets api_port.");
    EXPECT_EQ(port, 3);
    apply("api_port = 2\nmine = true", {"--api-port", "4", "--no-mine"});
    EXPECT_EQ(port, 4);
    EXPECT_FALSE(mines);
}

TEST_F(Settings, lists_are_replaced_and_paths_begin_at_the_file) {
    ::setenv("JOTCHAIN_PEER", "b:1, c:1", 1);
    apply("peer = ['a:1']\ntls_key = 'key.pem'");
    EXPECT_THAT(peers, ElementsAre("b:1", "c:1"));
    EXPECT_EQ(key, home / "key.pem");
}

TEST_F(Settings, no_config_ignores_the_file_and_the_environment) {
    ::setenv("JOTCHAIN_API_PORT", "3", 1);
    EXPECT_EQ(apply("not TOML", {"--no-config"}).file, "");
    EXPECT_EQ(port, 1);
}

TEST_F(Settings, the_address_of_a_kubernetes_service_is_no_port) {
    ::setenv("JOTCHAIN_API_PORT", "tcp://service:80", 1);
    apply("api_port = 2");
    EXPECT_EQ(port, 2);
}

TEST_F(Settings, all_mistakes_of_the_file_are_reported_even_if_a_flag_replaces_them) {
    EXPECT_THAT(mistake("api_port = 9001\nminee = true\npeer = 'a:1'\nconfig = 'x'\n[api]",
                        {"--api-port", "4"}),
                AllOf(HasSubstr(":1: api_port: 9001 is not a whole number from 0 to 9000."),
                      HasSubstr(":2: Unknown setting: minee. Did you mean mine?"),
                      HasSubstr(":3: peer must be a list of strings"),
                      HasSubstr(":4: config is not a setting."),
                      HasSubstr(":5: api is a section")));
    EXPECT_THAT(mistake("mine ="), HasSubstr("This is not valid TOML."));
}

TEST_F(Settings, mistakes_of_the_command_line_say_how_to_correct_them) {
    EXPECT_EQ(mistake("", {"--minee"}), "Unknown option: --minee. Did you mean --mine?");
    EXPECT_THAT(mistake("", {"--config", "a", "--no-config"}), HasSubstr("not both"));
}

TEST_F(Settings, the_help_goes_to_the_stream_of_the_caller) {
    apply("", {"--help"});
    EXPECT_THAT(out.str(), AllOf(HasSubstr("--[no-]mine"), HasSubstr("port (default: 1)")));
}

TEST_F(Settings, the_example_file_is_valid) {
    apply(write_example_config(command, {{"--api-port", {"8"}}}));
    EXPECT_EQ(port, 8);
}

TEST_F(Settings, a_check_finds_wrong_addresses_and_mistyped_variables) {
    ::setenv("JOTCHAIN_API_PROT", "3", 1);
    const auto configuration = apply("peer = ['a']");
    EXPECT_THAT(find_setting_problems(configuration), ElementsAre(HasSubstr("is not HOST:PORT")));
    EXPECT_THAT(find_mistyped_variables(configuration),
                Contains(HasSubstr("Did you mean JOTCHAIN_API_PORT?")));
}

}  // namespace
}  // namespace cli
