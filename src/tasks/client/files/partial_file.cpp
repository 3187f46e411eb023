// SPDX-License-Identifier: Apache-2.0
#include "client/files/partial_file.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <system_error>

#include "base/hash.hpp"
#include "client/errors.hpp"
#include "os/random.hpp"

namespace client {

namespace {

/// Opens a file next to `path` of which even a killed process leaves nothing.  Returns -1 if the
/// system cannot do that.
int open_unnamed(const std::string& path, mode_t mode) {
    if (::access("/proc/self/fd", X_OK) != 0) return -1;
    return ::open(std::filesystem::absolute(path).parent_path().c_str(),
                  O_RDWR | O_TMPFILE | O_CLOEXEC, mode);
}

}  // namespace

void refuse_existing_file(const std::string& path) {
    throw UsageError{path + " exists. Choose another name with --out, or pass --force."};
}

PartialFile::PartialFile(const std::string& path, mode_t mode)
    : path_{path},
      draft_{std::filesystem::path{path}.replace_filename(".download." +
                                                          base::hex(os::random_bytes(8)))} {
    const auto existing = std::filesystem::symlink_status(path);
    if (std::filesystem::exists(existing) && !std::filesystem::is_regular_file(existing))
        throw UsageError{path + " exists and is not a regular file. Choose another name."};
    descriptor_ = open_unnamed(draft_, mode);
    is_unnamed_ = descriptor_ >= 0;
    if (!is_unnamed_)
        descriptor_ = ::open(draft_.c_str(), O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, mode);
    check(descriptor_ >= 0);
}

PartialFile::~PartialFile() {
    ::close(descriptor_);
    ::unlink(draft_.c_str());
}

void PartialFile::write_at(std::uint64_t offset, std::string_view bytes) const {
    while (!bytes.empty()) {
        const auto count =
            ::pwrite(descriptor_, bytes.data(), bytes.size(), static_cast<off_t>(offset));
        check(count > 0 || errno == EINTR);
        const auto written = static_cast<std::size_t>(std::max<ssize_t>(count, 0));
        bytes.remove_prefix(written);
        offset += written;
    }
}

void PartialFile::complete(bool may_replace) const {
    check(::fsync(descriptor_) == 0);
    const auto own = "/proc/self/fd/" + std::to_string(descriptor_);
    check(!is_unnamed_ ||
          ::linkat(AT_FDCWD, own.c_str(), AT_FDCWD, draft_.c_str(), AT_SYMLINK_FOLLOW) == 0);
    // NFS lacks RENAME_NOREPLACE, and FAT lacks links.
    const bool is_named = ::renameat2(AT_FDCWD, draft_.c_str(), AT_FDCWD, path_.c_str(),
                                      may_replace ? 0 : RENAME_NOREPLACE) == 0 ||
                          (errno == EINVAL && ::link(draft_.c_str(), path_.c_str()) == 0);
    if (!is_named && errno == EEXIST) refuse_existing_file(path_);
    check(is_named);
}

void PartialFile::check(bool has_succeeded) const {
    if (!has_succeeded)
        throw std::system_error{errno, std::generic_category(), path_ + " cannot be written"};
}

}  // namespace client
