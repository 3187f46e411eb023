// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

namespace wallet {

inline constexpr std::size_t kPassphraseBytesMax = 1024;

/// Returns the first line of a file, without its line end.  Reads nothing after that line, so the
/// file can be a pipe such as /dev/stdin or /dev/fd/N.  Throws std::system_error, and Error if the
/// line is longer than `kPassphraseBytesMax`.
std::string passphrase_from_file(const std::filesystem::path& path);

/// Returns the environment variable JOTCHAIN_PASSPHRASE, or nullopt if it is not set or empty.
std::optional<std::string> passphrase_from_environment();

/// Asks for a passphrase on the terminal, without echo.  Throws Error if there is no terminal, and
/// if the user presses Control-C or Control-D.
std::string passphrase_from_terminal(std::string_view prompt,
                                     const std::filesystem::path& terminal = "/dev/tty");

/// Asks for the passphrase of a new key file, whose path is part of the prompt.  Asks twice, and
/// repeats this until both answers are the same and not empty.  Throws Error like
/// `passphrase_from_terminal`.
std::string new_passphrase_from_terminal(std::string_view key_file,
                                         const std::filesystem::path& terminal = "/dev/tty");

}  // namespace wallet
