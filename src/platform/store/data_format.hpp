// SPDX-License-Identifier: Apache-2.0
// A program must not change files that a newer version has written.  It would take them for
// damaged, and repair or delete them.  So the data directory states its format, and everything that
// writes to it checks this first.
#pragma once
#include <cstdint>
#include <exception>
#include <string>
#include <utility>

namespace store {

/// The format of the data directory.  docs/DEVELOPING.md says when to raise it.
inline constexpr std::int64_t kDataFormat = 2;
inline constexpr const char* kDataFormatFile = "format_version";

/// This program must not use the data directory.  The message says why and what to do.  It is no
/// std::runtime_error, so that code that handles failures of files does not catch it.
class UnknownFormat : public std::exception {
  public:
    explicit UnknownFormat(std::string message) : message_{std::move(message)} {}
    [[nodiscard]] const char* what() const noexcept override { return message_.c_str(); }

  private:
    std::string message_;
};

/// Reads a file that contains one number.  Returns 1 if there is no such file.  Throws
/// UnknownFormat if it contains something else.
std::int64_t read_version_file(const std::string& path);
/// Throws UnknownFormat if `found`, the version of the file at `path`, is above `supported`.
void refuse_newer_version(const std::string& path, std::int64_t found, std::int64_t supported);

/// Throws UnknownFormat if the data directory has a newer format.  Writes nothing.
void check_data_format(const std::string& folder);
/// Writes kDataFormat to the data directory, unless it is there.  Throws std::system_error.
void write_data_format(const std::string& folder);

}  // namespace store
