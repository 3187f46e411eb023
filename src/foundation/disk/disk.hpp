// SPDX-License-Identifier: Apache-2.0
#pragma once
// The file system as the store of the chain sees it.  A node uses store::SystemDisk, and the
// simulator uses MemoryDisk.
//
// A power failure can lose any subset of the changes that are not synced:
// - Bytes and the size of a file are safe after `File::sync`.  Before that, each sector of 512
//   bytes can have its old content, which is zeros behind the old end.
// - A new, renamed or removed name is safe after `Disk::sync_folder` of the folder that has it.
//
// All functions throw std::system_error, and NoSpace if the disk is full.  A sync that fails ends
// the process: the kernel may have dropped the data, and the next sync would report success.
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

namespace disk {

/// The disk is full, or a quota is used up.  The call has changed nothing.
class NoSpace : public std::system_error {
  public:
    explicit NoSpace(const std::string& path)
        : system_error{std::make_error_code(std::errc::no_space_on_device), path} {}
};

/// Points to the first byte of a mapped file, which is aligned to 16 bytes.  The address stays
/// valid while the file grows, and after it is closed, renamed or removed.  Only bytes below the
/// current size of the file may be read.  Releasing a large removed file takes long.
using Mapping = std::shared_ptr<const char>;

/// Tells the operating system whether to read ahead.
enum class Access : std::uint8_t { random, sequential };

/// An open file.  It stays usable after it is renamed or removed.  One thread at a time may change
/// it, while any thread reads.
class File {
  public:
    virtual ~File() = default;

    [[nodiscard]] virtual std::uint64_t size() const = 0;
    /// Returns fewer than `count` bytes only at the end of the file.
    [[nodiscard]] virtual std::string read_at(std::uint64_t offset, std::size_t count) const = 0;
    /// Maps the first `bytes_max` bytes, which may be far more than the file has now.
    [[nodiscard]] virtual Mapping map(std::uint64_t bytes_max,
                                      Access access = Access::random) const = 0;

    /// Appends all bytes or, if it throws, none.
    virtual void append(std::string_view bytes) = 0;
    /// Replaces bytes that the file has.  If it throws, some of them may be replaced.
    virtual void overwrite(std::uint64_t offset, std::string_view bytes) = 0;
    /// Requires: `size` is not more than the current size.
    virtual void truncate(std::uint64_t size) = 0;
    virtual void sync() = 0;
};

/// A tree of folders.  Paths are relative to its root, such as "state/current", and "" is the root.
/// Any thread may call a SystemDisk.  A disk must outlive its files, but not their mappings.
class Disk {
  public:
    virtual ~Disk() = default;

    /// Returns null if the file does not exist.
    [[nodiscard]] virtual std::unique_ptr<File> open(const std::string& path) = 0;
    /// Creates an empty file.  It first removes a file of that name, whose readers are unaffected.
    [[nodiscard]] virtual std::unique_ptr<File> create(const std::string& path) = 0;
    /// Renames a file, and replaces `to` atomically.  Between two folders, sync both afterwards.
    virtual void rename(const std::string& from, const std::string& to) = 0;
    /// Gives a file a second name.  Returns false if the file system cannot do that.
    [[nodiscard]] virtual bool link(const std::string& from, const std::string& to) = 0;
    /// Removes a file, or a folder with its content, if it exists.  The latter is not atomic.
    virtual void remove(const std::string& path) = 0;
    [[nodiscard]] virtual bool exists(const std::string& path) const = 0;

    /// Creates a folder and its parents unless they exist, and syncs their names.
    virtual void create_folder(const std::string& path) = 0;
    /// The sorted names of the files and folders in a folder.  Empty if it does not exist.
    [[nodiscard]] virtual std::vector<std::string> list(const std::string& folder) const = 0;
    virtual void sync_folder(const std::string& folder) = 0;
    [[nodiscard]] virtual std::uint64_t free_bytes() const = 0;
};

/// Returns "a/b" for "a/b/c", and "" for "c".
std::string folder_of(const std::string& path);
/// Returns "a/b" for "a" and "b", and "b" for "" and "b".
std::string join(const std::string& folder, std::string_view name);

/// Returns at most the first `bytes_max` bytes of a file, or nullopt if it does not exist.
std::optional<std::string> read_file(Disk& disk, const std::string& path, std::size_t bytes_max);
/// Writes PATH.new, syncs it, renames it and syncs the folder.  After a power failure, the file has
/// its old or its new content.
void replace_file(Disk& disk, const std::string& path, std::string_view bytes);

}  // namespace disk
