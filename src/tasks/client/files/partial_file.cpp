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
#include "os/whole_file.hpp"
#include "store/data_format.hpp"
#include "store/node_files.hpp"

namespace client {

namespace {

/// Opens a file next to `path` of which even a killed process leaves nothing.  It is not open if
/// the system cannot do that.
os::File open_unnamed(const std::string& path, mode_t mode) {
    if (::access("/proc/self/fd", X_OK) != 0) return {};
    return os::File::try_open(std::filesystem::absolute(path).parent_path(), O_RDWR | O_TMPFILE,
                              mode);
}

/// A data directory without a network has only its wallet.
void refuse_node_file(const std::string& path) {
    namespace fs = std::filesystem;
    const auto target = fs::weakly_canonical(fs::absolute(path));
    for (auto home = target.parent_path(); home != home.root_path(); home = home.parent_path())
        if (store::find_node_file(target.lexically_relative(home).native()) != nullptr &&
            (fs::exists(home / store::kDataFormatFile) || fs::exists(home / "wallet.jwe")))
            throw UsageError{path + " is a file of the data directory " + home.native() +
                             ". Write to another folder."};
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
    refuse_node_file(path);
    file_ = open_unnamed(draft_, mode);
    is_unnamed_ = file_.is_open();
    if (!is_unnamed_) file_ = os::File::try_open(draft_, O_RDWR | O_CREAT | O_EXCL, mode);
    check(file_.is_open());
}

PartialFile::~PartialFile() {
    file_.close();
    ::unlink(draft_.c_str());
}

void PartialFile::write_at(std::uint64_t offset, std::string_view bytes) const {
    while (!bytes.empty()) {
        const auto count =
            ::pwrite(file_.descriptor(), bytes.data(), bytes.size(), static_cast<off_t>(offset));
        check(count > 0 || errno == EINTR);
        const auto written = static_cast<std::size_t>(std::max<ssize_t>(count, 0));
        bytes.remove_prefix(written);
        offset += written;
    }
}

void PartialFile::complete(bool may_replace) const {
    check(file_.sync());
    const auto own = "/proc/self/fd/" + std::to_string(file_.descriptor());
    check(!is_unnamed_ ||
          ::linkat(AT_FDCWD, own.c_str(), AT_FDCWD, draft_.c_str(), AT_SYMLINK_FOLLOW) == 0);
    const bool is_named = may_replace ? ::rename(draft_.c_str(), path_.c_str()) == 0
                                      : os::rename_without_replacing(draft_, path_);
    if (!is_named && errno == EEXIST) refuse_existing_file(path_);
    check(is_named);
}

void PartialFile::check(bool has_succeeded) const {
    if (!has_succeeded)
        throw std::system_error{errno, std::generic_category(), path_ + " cannot be written"};
}

}  // namespace client
