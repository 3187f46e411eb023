// SPDX-License-Identifier: Apache-2.0
#include "backup/local_place.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <tuple>

#include "backup/disks.hpp"
#include "backup/output_folder.hpp"
#include "backup/place.hpp"
#include "client/errors.hpp"
#include "os/file.hpp"
#include "store/config_location.hpp"
#include "store/data_dir.hpp"

namespace backup {

namespace fs = std::filesystem;

namespace {

struct stat examine_nearest(fs::path path) {
    struct stat status{};
    for (; ::stat(path.c_str(), &status) != 0; path = path.parent_path())
        if (path == path.parent_path()) os::throw_errno(path);
    return status;
}

}  // namespace

void require_other_disk(const std::string& home, const std::string& folder) {
    const auto own = find_disks(home);
    if (std::ranges::any_of(find_disks(folder), [&](const auto& one) { return own.contains(one); }))
        throw client::RefusedError{folder + " is on the disk of the data directory, so it would be "
                                            "lost with it. Mount another disk there, or choose "
                                            "another machine."};
}

void check_local_place(const std::string& home, const std::string& folder) {
    // packaging/jotchain-backup.service has the same list.
    if (store::is_service_home(home) && !folder.starts_with("/mnt/") &&
        !folder.starts_with("/media/") && !folder.starts_with("/srv/"))
        throw client::UsageError{"The service can write backups only below /mnt, /media and /srv."};
    require_other_disk(home, folder);
    if (!names_repository(folder))
        require_empty_folder(folder, {}, "Choose a new directory for the backups.");
}

void prepare_local_place(const std::string& home, const std::string& folder) {
    check_local_place(home, folder);
    store::create_data_dir(folder);
    const auto owner = examine_nearest(home);
    if (::geteuid() != 0 || examine_nearest(folder).st_uid == owner.st_uid) return;
    // The top comes last, so that the owner cannot put links in the way.  Some shares have no
    // owners, and restic reports it if it cannot write.
    for (const auto& entry : fs::recursive_directory_iterator{folder})
        std::ignore = ::lchown(entry.path().c_str(), owner.st_uid, owner.st_gid);
    std::ignore = ::chown(folder.c_str(), owner.st_uid, owner.st_gid);
}

}  // namespace backup
