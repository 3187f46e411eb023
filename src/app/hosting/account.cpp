// SPDX-License-Identifier: Apache-2.0
#include "hosting/account.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <optional>
#include <sstream>
#include <stdexcept>
#include <string>

#include "backup/local_place.hpp"
#include "backup/place.hpp"
#include "client/errors.hpp"
#include "hosting/service_files.hpp"
#include "hosting/systemd.hpp"
#include "launch/process.hpp"
#include "log/notes.hpp"
#include "os/file.hpp"
#include "store/config_location.hpp"
#include "store/data_dir.hpp"

namespace hosting {

namespace fs = std::filesystem;

namespace {

constexpr const char* kUserName = "jotchain";
/// With this variable, libnss-systemd does not report the users that systemd has made up.
constexpr const char* kOnlyStaticUsers = "SYSTEMD_NSS_DYNAMIC_BYPASS=1";
constexpr uid_t kDynamicUserMin = 61'184;
constexpr uid_t kDynamicUserMax = 65'519;

struct Owner {
    uid_t user = 0;
    gid_t group = 0;
    bool operator==(const Owner&) const = default;
};

/// Asks a program of the system, because the archive's C library may not load its modules.
std::optional<Owner> find_static_user() try {
    const auto lines = launch::run({kOnlyStaticUsers, "getent", "passwd", kUserName}, "env");
    std::istringstream fields{lines.at(0)};  // NAME:PASSWORD:USER:GROUP:…
    std::string skipped;
    std::getline(std::getline(fields, skipped, ':'), skipped, ':');
    Owner found;
    (fields >> found.user).ignore() >> found.group;
    return fields ? std::optional{found} : std::nullopt;
} catch (const std::runtime_error&) {
    return std::nullopt;
}

std::optional<Owner> find_home_owner() {
    struct stat home{};
    if (::stat(store::kServiceHome, &home) != 0) return std::nullopt;
    return Owner{home.st_uid, home.st_gid};
}

/// Keeps the number of a dynamic user.  Its files may be on a share on which root cannot change
/// their owner, or on a disk that is not mounted now.
Owner create_static_user(uid_t earlier) {
    const bool was_dynamic = earlier >= kDynamicUserMin && earlier <= kDynamicUserMax;
    const auto line = std::string{"u "} + kUserName + ' ' +
                      (was_dynamic ? std::to_string(earlier) : "-") + " \"jotchain node\"";
    launch::run({kOnlyStaticUsers, "systemd-sysusers", "--inline", line}, "env");
    const auto created = find_static_user();
    if (!created)
        throw std::runtime_error{"systemd-sysusers has not created the user jotchain. Create it "
                                 "with `useradd --system --user-group jotchain`."};
    return *created;
}

/// chown follows no link in the folder, and changes the folder itself last.  An empty `from` means
/// any owner.
void hand_over(const fs::path& folder, const std::string& from, const Owner& to) {
    launch::run({"--recursive", "--no-dereference", "--from=" + from,
                 std::to_string(to.user) + ':' + std::to_string(to.group), folder},
                "chown");
    launch::run({"--file-system", folder}, "sync");
}

/// The node can name any directory as its place, so it gets only files that were its own.
void hand_over_backups(const Owner& from, const Owner& to) try {
    const auto place = backup::read_place(store::kServiceHome);
    if (!place || place->kind() != backup::Place::Kind::local) return;
    backup::check_local_place(store::kServiceHome, place->location);
    hand_over(fs::canonical(place->location), std::to_string(from.user), to);
} catch (const std::runtime_error& error) {
    logging::write_note("warning: The backups keep their earlier owner. If they fail, run "
                        "`jotchain backups set PLACE`. " +
                        std::string{error.what()});
}

}  // namespace

bool has_account() {
    const auto user = find_static_user();
    return user && user == find_home_owner();
}

void prepare_account() {
    if (has_account()) return;
    if (store::find_lock_owner(store::kServiceHome))
        throw client::RefusedError{"The node cannot get its user while it runs. Run `systemctl "
                                   "restart jotchain`."};
    // systemd keeps a dynamic user as long as one of its units runs.
    if (read_unit_state(kBackupUnit).is_active) systemctl({"stop", kBackupUnit});
    // If only the link is missing, a new directory would hide the data.
    if (!fs::exists(fs::symlink_status(store::kServiceHome)) &&
        fs::exists("/var/lib/private/jotchain"))
        fs::create_directory_symlink("private/jotchain", store::kServiceHome);
    store::create_data_dir(store::kServiceHome);
    const auto earlier = find_home_owner();
    if (!earlier) os::throw_errno(store::kServiceHome);
    const auto user = create_static_user(earlier->user);
    if (user == *earlier) return;
    hand_over_backups(*earlier, user);
    // This comes last, because the owner of the data directory says that all is done.
    hand_over(fs::canonical(store::kServiceHome), "", user);
}

}  // namespace hosting
