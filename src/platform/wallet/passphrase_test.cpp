// SPDX-License-Identifier: Apache-2.0
#include "wallet/passphrase.hpp"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <stdlib.h>
#include <termios.h>
#include <unistd.h>

#include <fstream>
#include <future>
#include <memory>
#include <string>
#include <system_error>

#include "os/file.hpp"
#include "wallet/error.hpp"

namespace {

namespace fs = std::filesystem;

/// A pseudo-terminal.  The test types on its keyboard and reads its screen.
class Terminal {
  public:
    Terminal() : keyboard_{"/dev/ptmx", O_RDWR | O_NOCTTY} {
        grantpt(keyboard_.descriptor());
        unlockpt(keyboard_.descriptor());
        path_ = ptsname(keyboard_.descriptor());
        held_open_ = std::make_unique<os::File>(path_, O_RDWR | O_NOCTTY);
    }
    [[nodiscard]] const fs::path& path() const { return path_; }
    void type(std::string_view keys) const { os::write_all(keyboard_, keys); }
    /// Returns what the terminal shows, up to and including `end`.
    [[nodiscard]] std::string shown_until(std::string_view end) const {
        std::string shown;
        while (!shown.ends_with(end) && os::read_some(keyboard_, 1, shown)) {
        }
        return shown;
    }
    [[nodiscard]] bool echoes() const {
        termios now{};
        tcgetattr(held_open_->descriptor(), &now);
        return (now.c_lflag & static_cast<tcflag_t>(ECHO)) != 0;
    }

  private:
    os::File keyboard_;
    fs::path path_;
    std::unique_ptr<os::File> held_open_;
};

std::string answer(const Terminal& terminal, std::string_view keys) {
    auto prompt = std::async(std::launch::async, [&] {
        return wallet::passphrase_from_terminal("Passphrase: ", terminal.path());
    });
    EXPECT_EQ(terminal.shown_until(": "), "Passphrase: ");
    EXPECT_FALSE(terminal.echoes());
    terminal.type(keys);
    EXPECT_EQ(terminal.shown_until("\n"), "\r\n") << "the typed keys must not be shown";
    EXPECT_TRUE((prompt.wait(), terminal.echoes()));
    return prompt.get();
}

std::string first_line_of(std::string_view text) {
    const fs::path path = testing::TempDir() + "jot-passphrase-" + std::to_string(getpid());
    std::ofstream{path} << text;
    try {
        std::string line = wallet::passphrase_from_file(path);
        fs::remove(path);
        return line;
    } catch (...) {
        fs::remove(path);
        throw;
    }
}

TEST(Passphrase, is_the_first_line_of_a_file) {
    EXPECT_EQ(first_line_of("secret\n"), "secret");
    EXPECT_EQ(first_line_of("secret"), "secret");
    EXPECT_EQ(first_line_of("secret\r\n"), "secret");
    EXPECT_EQ(first_line_of("two words \nsecond line\n"), "two words ");
    EXPECT_EQ(first_line_of(""), "");
    EXPECT_EQ(first_line_of("\n \r\nsecret"), "secret");
    EXPECT_EQ(first_line_of("\ufeffsecret\u200b\rsecond line\r"), "secret");
    EXPECT_EQ(first_line_of(std::string{"\xff\xfe\x0a\x4e\xeb\0\r\0\n\0x\0", 12}), "上ë");
    const std::string longest(wallet::kPassphraseBytesMax, 'x');
    EXPECT_EQ(first_line_of(longest + "\r\n"), longest);
    EXPECT_EQ(first_line_of(longest), longest);
    EXPECT_THROW(first_line_of(longest + 'x'), wallet::Error);
    EXPECT_THROW(first_line_of(longest + longest), wallet::Error);
    EXPECT_THROW(wallet::passphrase_from_file("/no/such/file"), std::system_error);
    EXPECT_THROW(wallet::passphrase_from_file("/"), std::system_error);
}

TEST(Passphrase, reads_only_the_first_line_of_a_pipe) {
    int ends[2];
    ASSERT_EQ(pipe(ends), 0);
    ASSERT_EQ(write(ends[1], "secret\nrest", 11), 11);
    EXPECT_EQ(wallet::passphrase_from_file("/dev/fd/" + std::to_string(ends[0])), "secret");
    std::string rest(10, '\0');
    EXPECT_EQ(read(ends[0], rest.data(), rest.size()), 4);
    close(ends[0]);
    close(ends[1]);
}

TEST(Passphrase, comes_from_the_environment) {
    unsetenv("JOTCHAIN_PASSPHRASE");
    EXPECT_EQ(wallet::passphrase_from_environment(), std::nullopt);
    setenv("JOTCHAIN_PASSPHRASE", "", 1);
    EXPECT_EQ(wallet::passphrase_from_environment(), std::nullopt);
    setenv("JOTCHAIN_PASSPHRASE", " se cret", 1);
    EXPECT_EQ(wallet::passphrase_from_environment(), " se cret");
    unsetenv("JOTCHAIN_PASSPHRASE");
}

// Threat: passphrase
TEST(Passphrase, is_typed_without_echo) {
    const Terminal terminal;
    ASSERT_TRUE(terminal.echoes());
    EXPECT_EQ(answer(terminal, "secret\n"), "secret");
}

TEST(Passphrase, can_be_corrected_while_typing) {
    const Terminal terminal;
    EXPECT_EQ(answer(terminal, "secrex\x7Ft\r"), "secret");
    EXPECT_EQ(answer(terminal, "st\xC3\xA4\b\xC3\xA4h\n"), "st\xC3\xA4h");
    EXPECT_EQ(answer(terminal, "\x7F\x7Fnonsense\x15secret\n"), "secret");
    EXPECT_EQ(answer(terminal, "\n"), "");
}

TEST(Passphrase, prompt_can_be_cancelled_and_then_restores_the_echo) {
    const Terminal terminal;
    for (const std::string_view keys : {"sec\x03", "sec\x04"})
        EXPECT_THROW(answer(terminal, keys), wallet::Error);
    EXPECT_THROW(answer(terminal, std::string(wallet::kPassphraseBytesMax + 1, 'x')),
                 wallet::Error);
}

TEST(Passphrase, prompt_fails_without_a_terminal) {
    EXPECT_THROW(wallet::passphrase_from_terminal("? ", "/no/such/terminal"), wallet::Error);
    EXPECT_THROW(wallet::passphrase_from_terminal("? ", "/dev/null"), wallet::Error);
}

TEST(Passphrase, is_asked_for_again_until_both_answers_are_the_same) {
    const Terminal terminal;
    auto prompt = std::async(std::launch::async, [&] {
        return wallet::new_passphrase_from_terminal("alice/wallet.jwe", terminal.path());
    });
    const auto type = [&](std::string_view expected, std::string_view keys) {
        EXPECT_TRUE(terminal.shown_until(": ").ends_with(expected)) << expected;
        terminal.type(keys);
    };
    const std::string_view first = "New passphrase for alice/wallet.jwe: ";
    type(first, "twelve chars\n");
    type("Repeat the passphrase: ", "sekret\n");
    EXPECT_TRUE(terminal.shown_until("again.").contains("The two passphrases differ."));
    type(first, "eleven char\n");
    EXPECT_TRUE(terminal.shown_until("again.").contains("at least 12 characters"));
    type(first, "twelve chars\n");
    type("Repeat the passphrase: ", "twelve chars\n");
    EXPECT_EQ(prompt.get(), "twelve chars");
}

}  // namespace
