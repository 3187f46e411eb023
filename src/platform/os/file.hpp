// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <filesystem>
#include <string>
#include <string_view>

namespace os {

/// Throws std::system_error with the current `errno`.
[[noreturn]] void throw_errno(const std::string& what);

/// An open file, which is closed by the destructor.
class File {
  public:
    /// Throws std::system_error.
    File(const std::filesystem::path& path, int flags, unsigned mode = 0);
    /// Takes the result of a call such as `socket`.  Throws std::system_error if it is negative.
    explicit File(int descriptor);
    ~File();
    File(const File&) = delete;
    File& operator=(const File&) = delete;
    [[nodiscard]] int descriptor() const { return descriptor_; }

  private:
    int descriptor_;
};

/// Reads at most `count` bytes and appends them to `text`.  Returns false at the end of the file.
bool read_some(const File& file, std::size_t count, std::string& text);
void write_all(const File& file, std::string_view text);

}  // namespace os
