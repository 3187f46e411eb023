// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

#include "text/input_limits.hpp"

namespace wallet {

inline constexpr std::size_t kPassphraseBytesMax = text::kPassphraseLimit.bytes;
inline constexpr std::size_t kPassphraseCharactersMin = 12;

/// Returns true if a new file may get this passphrase.
bool is_long_enough(std::string_view passphrase);

/// Returns 125 random bits as five groups of five letters and digits.
std::string generate_passphrase();

/// Returns the first line of a file that is not blank, decoded, and without the characters at its
/// ends that have no width.  Spaces remain.  Reads nothing after that line of UTF-8, so the file
/// can be a pipe such as /dev/stdin or /dev/fd/N.  Throws std::system_error, and Error if the line
/// is longer than `kPassphraseBytesMax`.
///
/// `first_line` receives the bytes before the first LF, which release 0.2.0 took as they were.
std::string passphrase_from_file(const std::filesystem::path& path,
                                 std::string* first_line = nullptr);

/// Joins two parts of a secret on the heap.  A short copy would be on the stack, where nothing
/// wipes it.
std::string copy_secret(std::string_view start, std::string_view end = {});

/// Returns the environment variable JOTCHAIN_PASSPHRASE, or nullopt if it is not set or empty.
std::optional<std::string> passphrase_from_environment();
/// Overwrites the value of this variable in the memory of the process.
void wipe_passphrase_variable();

/// Asks for a passphrase on the terminal, without echo.  Throws Error if there is no terminal, and
/// if the user presses Control-C or Control-D.
std::string passphrase_from_terminal(std::string_view prompt,
                                     const std::filesystem::path& terminal = "/dev/tty");

/// Asks for the passphrase of a new key file, whose path is part of the prompt.  Asks twice, and
/// repeats this until both answers are the same and long enough.  If the first answer is empty, it
/// shows a generated passphrase, which the user must repeat.  Throws Error like
/// `passphrase_from_terminal`.
std::string new_passphrase_from_terminal(std::string_view key_file,
                                         const std::filesystem::path& terminal = "/dev/tty");

}  // namespace wallet
