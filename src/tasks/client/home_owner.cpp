// SPDX-License-Identifier: Apache-2.0
#include "client/home_owner.hpp"

#include <fcntl.h>
#include <grp.h>
#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <optional>
#include <utility>

#include "base/assert.hpp"
#include "client/errors.hpp"
#include "os/file.hpp"

namespace client {

namespace {

/// Returns nullopt unless root runs the command and the directory belongs to another user.
std::optional<struct stat> find_other_owner(const std::string& home) {
    struct stat owner{};
    if (::geteuid() != 0 || ::stat(home.c_str(), &owner) != 0 || owner.st_uid == 0)
        return std::nullopt;
    return owner;
}

}  // namespace

std::string become_owner_of(const std::string& home) {
    const auto owner = find_other_owner(home);
    if (!owner) return home;
    // The user of the service may not enter /var/lib/private.
    if (::chdir(home.c_str()) != 0 || ::setgroups(0, nullptr) != 0 ||
        ::setgid(owner->st_gid) != 0 || ::setuid(owner->st_uid) != 0)
        os::throw_errno(home);
    return ".";
}

ActingAsOwner::ActingAsOwner(std::string home) : home_{std::move(home)} {
    const auto owner = find_other_owner(home_);
    if (!owner) return;
    earlier_group_ = ::getegid();
    earlier_groups_.resize(static_cast<std::size_t>(::getgroups(0, nullptr)));
    earlier_folder_ = os::File::try_open(".", O_PATH);
    if (!earlier_folder_.is_open() ||
        ::getgroups(static_cast<int>(earlier_groups_.size()), earlier_groups_.data()) < 0 ||
        ::chdir(home_.c_str()) != 0 || ::setgroups(0, nullptr) != 0 ||
        ::setegid(owner->st_gid) != 0 || ::seteuid(owner->st_uid) != 0)
        os::throw_errno(home_);
    home_ = ".";
}

ActingAsOwner::~ActingAsOwner() {
    if (!earlier_folder_.is_open()) return;
    const bool is_root = ::seteuid(0) == 0 && ::setegid(earlier_group_) == 0 &&
                         ::setgroups(earlier_groups_.size(), earlier_groups_.data()) == 0 &&
                         ::fchdir(earlier_folder_.descriptor()) == 0;
    JOT_ASSERT(is_root);
}

void refuse_foreign_file(const std::string& home, int descriptor, const std::string& path) {
    const auto owner = find_other_owner(home);
    if (!owner) return;
    struct stat file{};
    if (::fstat(descriptor, &file) != 0) os::throw_errno(path);
    if (file.st_uid == owner->st_uid) return;
    const auto opened =
        std::filesystem::read_symlink("/proc/self/fd/" + std::to_string(descriptor)).string();
    if (!opened.starts_with(std::filesystem::canonical(home).string() + '/'))
        throw RefusedError{path + " is a link to a file of another user. Find out who has made "
                                  "this link, and remove it."};
}

}  // namespace client
