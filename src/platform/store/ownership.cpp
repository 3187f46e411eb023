// SPDX-License-Identifier: Apache-2.0
#include "store/ownership.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <system_error>
#include <tuple>

#include "os/file.hpp"
#include "store/file_names.hpp"

namespace store {

namespace {

constexpr int kOwnedDepthMax = 8;

/// The owner can replace any entry meanwhile, so each step goes through a descriptor.
void give_entries(const os::File& folder, const struct stat& owner, int depth) {
    std::error_code error;
    const auto path = "/proc/self/fd/" + std::to_string(folder.descriptor());
    for (std::filesystem::directory_iterator next{path, error}, end; !error && next != end;
         next.increment(error)) {
        const auto name = next->path().filename().string();
        const auto entry = os::File::adopt(
            ::openat(folder.descriptor(), name.c_str(), O_PATH | O_NOFOLLOW | O_CLOEXEC));
        struct stat status{};
        if (!entry.is_open() || ::fstat(entry.descriptor(), &status) != 0) continue;
        const bool is_folder = S_ISDIR(status.st_mode);
        // A second name could be that of any file of the machine.
        if (!is_folder && (S_ISLNK(status.st_mode) || status.st_nlink > 1)) continue;
        if (status.st_uid == 0)
            std::ignore =
                ::fchownat(entry.descriptor(), "", owner.st_uid, owner.st_gid, AT_EMPTY_PATH);
        if (is_folder && depth < kOwnedDepthMax) give_entries(entry, owner, depth + 1);
    }
}

bool has_node(const std::string& home) {
    std::error_code ignored;
    return std::ranges::any_of(std::array{kGenesisFile, "wallet.jwe"}, [&](const char* name) {
        return std::filesystem::exists(home + '/' + name, ignored);
    });
}

}  // namespace

void give_files_to_owner(const std::string& home) {
    if (::geteuid() != 0 || !has_node(home)) return;
    const auto folder = os::File::try_open(home, O_PATH | O_DIRECTORY);
    struct stat owner{};
    if (folder.is_open() && ::fstat(folder.descriptor(), &owner) == 0 && owner.st_uid != 0)
        give_entries(folder, owner, 0);
}

}  // namespace store
