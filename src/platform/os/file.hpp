// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <string>
#include <string_view>
#include <utility>

namespace os {

/// Throws std::system_error with the current `errno`.
[[noreturn]] void throw_errno(const std::string& what);

enum class LockMode : std::uint8_t { shared, exclusive };

/// Owns a descriptor, and closes it.  Child processes inherit no file that it opens.
class File {
  public:
    File() = default;
    /// Throws std::system_error.
    File(const std::filesystem::path& path, int flags, unsigned mode = 0);
    /// Takes the result of a call such as `socket`.  Throws std::system_error if it is negative.
    explicit File(int descriptor);
    // These two do not throw.  After a failure, the result is not open, and `errno` has the reason.
    static File try_open(const std::string& path, int flags, unsigned mode = 0);
    static File adopt(int descriptor);

    File(File&& other) noexcept : descriptor_{std::exchange(other.descriptor_, -1)} {}
    File& operator=(File&& other) noexcept;
    ~File() { close(); }

    [[nodiscard]] bool is_open() const { return descriptor_ >= 0; }
    /// Returns -1 if the file is not open.
    [[nodiscard]] int descriptor() const { return descriptor_; }
    /// Does not change `errno`.
    void close();

    // These functions wait for the disk.  After a failure, they return false and set `errno`.
    [[nodiscard]] bool sync() const;
    /// Leaves out the metadata that a reader does not need, such as the time of the last change.
    [[nodiscard]] bool sync_data() const;
    [[nodiscard]] bool sync_file_system() const;

    /// Waits for the lock, which ends when the file is closed.  Throws std::system_error.
    void lock(LockMode mode) const;
    /// Returns false if another process has a lock that conflicts.
    [[nodiscard]] bool try_lock(LockMode mode) const;

    /// Allocates the space for this size, and leaves the size as it is.  Returns false if the disk
    /// is full.  It does nothing on a file system that cannot allocate in advance.
    bool reserve(std::uint64_t bytes) const;

  private:
    int descriptor_ = -1;
};

/// Waits for a lock on a directory, which ends with the result.  Throws std::system_error.
[[nodiscard]] File lock_directory(const std::filesystem::path& folder, LockMode mode);

/// Flushes a stream, and then syncs it as `File::sync` does.
[[nodiscard]] bool sync_stream(std::FILE* stream);

/// Reads at most `count` bytes and appends them to `text`.  Returns false at the end of the file.
bool read_some(const File& file, std::size_t count, std::string& text);
/// Throws std::system_error with the text `what`.
void write_all(const File& file, std::string_view text,
               const std::string& what = "Cannot write a file");

}  // namespace os
