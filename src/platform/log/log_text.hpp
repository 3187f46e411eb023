// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>

namespace logging {

/// Replaces all bytes that are not ASCII by `?` if the text is not valid UTF-8.
std::string repair_utf8(std::string_view text);

/// Returns valid UTF-8 of about 2,000 bytes at most.  The journal of systemd and container runtimes
/// split longer lines, and the author of the text could choose how the second part begins.
std::string shorten_for_log(std::string_view text);

/// Replaces line breaks, control characters and invisible characters by JSON escapes, so that the
/// text can neither begin a line nor control a terminal.  JSON keeps its value.
std::string escape_for_log(std::string_view text);

}  // namespace logging
