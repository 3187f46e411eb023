// SPDX-License-Identifier: Apache-2.0
#include "wallet/passphrase.hpp"

#include <fcntl.h>
#include <termios.h>
#include <unistd.h>

#include <cstdlib>
#include <cstring>
#include <system_error>
#include <utility>

#include "base/json.hpp"
#include "jose/secret.hpp"
#include "os/file.hpp"
#include "os/random.hpp"
#include "text/saved_text.hpp"
#include "wallet/core_dumps.hpp"
#include "wallet/error.hpp"

namespace wallet {

namespace {

namespace fs = std::filesystem;

/// Switches off the echo of a terminal and reads each key at once.  Control-C arrives as a
/// character and not as a signal, so the destructor always runs and restores the echo.
class NoEcho {
  public:
    explicit NoEcho(const os::File& terminal) : terminal_{terminal} {
        if (tcgetattr(terminal.descriptor(), &before_) != 0)
            throw Error{"Cannot ask for the passphrase, because this is not a terminal."};
        termios no_echo_mode = before_;
        no_echo_mode.c_lflag &= ~static_cast<tcflag_t>(ECHO | ECHONL | ICANON | ISIG);
        no_echo_mode.c_cc[VMIN] = 1;
        no_echo_mode.c_cc[VTIME] = 0;
        if (tcsetattr(terminal.descriptor(), TCSAFLUSH, &no_echo_mode) != 0)
            throw Error{"Cannot ask for the passphrase, because the terminal would show it."};
    }
    ~NoEcho() {
        tcsetattr(terminal_.descriptor(), TCSAFLUSH, &before_);
        // The terminal did not show the Enter key either.  It does not matter if this write fails.
        [[maybe_unused]] const auto done = write(terminal_.descriptor(), "\n", 1);
    }
    NoEcho(const NoEcho&) = delete;
    NoEcho& operator=(const NoEcho&) = delete;

  private:
    const os::File& terminal_;
    termios before_{};
};

void erase_character(std::string& utf8) {
    while (!utf8.empty() && (static_cast<unsigned char>(utf8.back()) & 0xC0U) == 0x80U)
        utf8.pop_back();
    if (!utf8.empty()) utf8.pop_back();
}

std::string read_typed_line(const os::File& terminal) {
    constexpr char kControlC = 0x03;
    constexpr char kControlD = 0x04;
    constexpr char kControlU = 0x15;
    constexpr char kDelete = 0x7F;
    jose::Secret typed{{}};
    typed.bytes.reserve(kPassphraseBytesMax + 1);  // a reallocation would leave a copy
    while (os::read_some(terminal, 1, typed.bytes)) {
        const char key = typed.bytes.back();
        const bool is_control = static_cast<unsigned char>(key) < ' ' || key == kDelete;
        if (is_control) typed.bytes.pop_back();
        if (key == '\n' || key == '\r') return std::move(typed.bytes);
        if (key == kControlC || key == kControlD) break;
        if (key == kControlU) jose::wipe(typed.bytes);
        if (key == '\b' || key == kDelete) erase_character(typed.bytes);
        if (typed.bytes.size() > kPassphraseBytesMax)
            throw Error{"The passphrase is too long. The limit is 1024 bytes."};
    }
    throw Error{"No passphrase was entered."};
}

/// In UTF-16, the byte of a line end can be a part of another character.
bool ends_with_filled_line(std::string_view bytes) {
    return bytes.ends_with('\n') && !text::is_wide_text(bytes) && !text::trim_blanks(bytes).empty();
}

/// Returns the first line that is not blank, and whether it has a line end.
std::pair<std::string_view, bool> find_filled_line(std::string_view utf8) {
    for (;;) {
        const auto end = utf8.find('\n');
        const auto line = text::trim_zero_width(utf8.substr(0, end));
        if (end == std::string_view::npos || !text::trim_blanks(line).empty())
            return {line, end != std::string_view::npos};
        utf8.remove_prefix(end + 1);
    }
}

}  // namespace

bool is_long_enough(std::string_view passphrase) {
    return base::code_points(passphrase) >= kPassphraseCharactersMin;
}

std::string generate_passphrase() {
    constexpr std::string_view kSymbols =
        "0123456789abcdefghjkmnpqrstvwxyz";  // without i, l, o and u
    static_assert(256 % kSymbols.size() == 0);
    disable_core_dumps();
    std::string text = os::random_bytes(29);
    for (std::size_t i = 0; i < text.size(); ++i)
        text[i] =
            i % 6 == 5 ? '-' : kSymbols[static_cast<unsigned char>(text[i]) % kSymbols.size()];
    return text;
}

std::string copy_secret(std::string_view start, std::string_view end) {
    std::string copy;
    copy.reserve(start.size() + end.size() + sizeof(std::string));
    copy.append(start).append(end);
    return copy;
}

std::string passphrase_from_file(const fs::path& path, std::string* first_line) {
    constexpr std::size_t kReadBytesMax = 4 * (kPassphraseBytesMax + 4);  // even in UTF-32
    disable_core_dumps();
    const os::File file{path, O_RDONLY | O_NOCTTY};
    jose::Secret saved{{}};
    saved.bytes.reserve(kReadBytesMax);
    while (saved.bytes.size() < kReadBytesMax && !ends_with_filled_line(saved.bytes) &&
           os::read_some(file, 1, saved.bytes)) {
    }
    const jose::Secret decoded{text::decode_saved_text(saved.bytes)};
    const auto [line, has_end] = find_filled_line(decoded.bytes);
    if (line.size() > kPassphraseBytesMax || (!has_end && saved.bytes.size() == kReadBytesMax))
        throw Error{
            text::describe_excess("The first line of " + path.string(), text::kPassphraseLimit)};
    if (first_line != nullptr) {
        auto bytes = std::string_view{saved.bytes}.substr(0, saved.bytes.find('\n'));
        if (bytes.ends_with('\r')) bytes.remove_suffix(1);
        *first_line = copy_secret(bytes);
    }
    return copy_secret(line);
}

std::optional<std::string> passphrase_from_environment() {
    const char* const value = std::getenv("JOTCHAIN_PASSPHRASE");
    if (value == nullptr || *value == '\0') return std::nullopt;
    return value;
}

void wipe_passphrase_variable() {
    if (char* const value = std::getenv("JOTCHAIN_PASSPHRASE"))
        explicit_bzero(value, std::strlen(value));
}

std::string passphrase_from_terminal(std::string_view prompt, const fs::path& path) {
    std::optional<os::File> terminal;
    try {
        terminal.emplace(path, O_RDWR | O_NOCTTY);
    } catch (const std::system_error&) {
        throw Error{"There is no terminal to ask for the passphrase. Use --passphrase-file, or set "
                    "JOTCHAIN_PASSPHRASE. If the command needs a second passphrase, its --help "
                    "names the option."};
    }
    disable_core_dumps();
    const NoEcho no_echo{*terminal};
    os::write_all(*terminal, prompt);
    return read_typed_line(*terminal);
}

std::string new_passphrase_from_terminal(std::string_view key_file, const fs::path& terminal) {
    const std::string prompt = "New passphrase for " + std::string{key_file} + ": ";
    for (;;) {
        jose::Secret first{passphrase_from_terminal(prompt, terminal)};
        const os::File screen{terminal, O_WRONLY | O_NOCTTY};
        if (first.bytes.empty()) {
            first.bytes = generate_passphrase();
            os::write_all(screen, "This is a random passphrase. Keep it in a safe place.\n");
            os::write_all(screen, first.bytes);
            os::write_all(screen, "\n");
        }
        if (!is_long_enough(first.bytes)) {
            os::write_all(screen,
                          "A passphrase needs at least 12 characters. Leave it empty to get a "
                          "random one. Try again.\n");
            continue;
        }
        const jose::Secret second{passphrase_from_terminal("Repeat the passphrase: ", terminal)};
        if (first.bytes == second.bytes) return std::move(first.bytes);
        os::write_all(screen, "The two passphrases differ. Try again.\n");
    }
}

}  // namespace wallet
