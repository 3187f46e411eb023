// SPDX-License-Identifier: Apache-2.0
#include "backup/scheduled.hpp"

#include <fcntl.h>
#include <sys/file.h>

#include <algorithm>
#include <filesystem>
#include <functional>
#include <system_error>
#include <utility>

#include "backup/backup_key.hpp"
#include "backup/local_place.hpp"
#include "backup/records.hpp"
#include "backup/stream.hpp"
#include "client/clock.hpp"
#include "client/errors.hpp"
#include "client/home_owner.hpp"
#include "os/file.hpp"
#include "store/data_format.hpp"
#include "store/file_names.hpp"

namespace backup {

using api::BackupProblem;
using client::RefusedError;
using client::UsageError;

namespace {

Place require_place(const std::string& home) {
    auto place = read_place(home);
    if (!place || place->location.empty())
        throw UsageError{
            "This node has no place for its backups. Run `jotchain backups set PLACE`."};
    return std::move(*place);
}

BackupKey require_key(const std::string& home) {
    wallet::finish_replacement(home);
    auto key = read_backup_key(home);
    if (!key) throw RefusedError{api::describe_backup_problem(BackupProblem::no_key)};
    return std::move(*key);
}

BackupResult store_snapshot(const std::string& home, const Repository& repository,
                            const Snapshot& snapshot, const Contents& contents) {
    const auto restic = repository.begin_backup(snapshot);
    StreamOutput output{std::bind_front(&ChildProcess::write, restic.get())};
    auto result = write_backup(home, output, contents);
    restic->finish();
    if (!result.damaged_files.empty()) repository.mark_as_damaged(snapshot);
    return result;
}

/// An earlier sheet opens the repository as long as that has a backup whose passphrase it yields.
void retire_sheets(const std::string& home, const Repository& repository, const BackupKey& key,
                   const Snapshots& kept) {
    for (const auto& password : key.earlier) {
        if (std::ranges::count(kept, name_sheet(password), &Snapshot::sheet) > 0) continue;
        repository.remove_password(password);
        forget_password(home, password);
    }
}

RunResult take_to_place(const std::string& home, const Contents& contents,
                        std::chrono::seconds patience) {
    store::check_data_format(home);
    const auto place = require_place(home);
    const auto key = require_key(home);
    if (place.kind() == Place::Kind::local) require_other_disk(home, place.location);
    const Repository repository{home, place, key.password, patience};
    repository.open(key.earlier);
    auto snapshots = repository.list();
    const bool is_shared = has_other_writer(snapshots, place.writer);
    const Snapshot added{.number = snapshots.empty() ? 1 : snapshots.back().number + 1,
                         .time = client::now(),
                         .sheet = name_sheet(key.password),
                         .writer = place.writer,
                         .days = *place.days};
    RunResult result{store_snapshot(home, repository, added, contents), place.location};
    repository.check(added.number);
    note_backup_elsewhere(home, result.backup.manifest);
    if (is_shared) result.problem = BackupProblem::shared;
    if (!result.backup.damaged_files.empty()) result.problem = BackupProblem::damaged;
    if (result.problem != BackupProblem::none || !result.backup.manifest.has_all_blocks)
        return result;

    snapshots.push_back(added);
    const auto expired = find_expired(snapshots, added.time, added.days);
    repository.remove(expired);
    result.expired = std::erase_if(snapshots, [&expired](const Snapshot& one) {
        return std::ranges::count(expired, one.id, &Snapshot::id) > 0;
    });
    retire_sheets(home, repository, key, snapshots);
    return result;
}

}  // namespace

void set_place(const std::string& home, Place place, std::string_view code) {
    if (!code.empty()) adopt_sheet(home, code);
    if (place.kind() == Place::Kind::local) prepare_local_place(home, place.location);
    const client::ActingAsOwner owner{home};
    const auto before = read_place(owner.home()).value_or(Place{});
    if (!place.location.empty()) {
        const auto key = require_key(owner.home());
        Repository{owner.home(), place, key.password}.open_or_create(key.earlier);
    } else {
        place.location = before.location;
        place.login = before.login;
    }
    if (!place.days) place.days = before.days;
    if (place.domain.empty()) place.domain = before.domain;
    place.writer = before.writer.empty() ? make_writer_name() : before.writer;
    place.since =
        before.writer.empty() || before.location != place.location ? client::now() : before.since;
    write_own_json(owner.home(), kPlaceFile, write_place(place));
    if (before.location != place.location || before.login != place.login)
        std::filesystem::remove(owner.home() + '/' + kRunFile);
}

void set_days(const std::string& home, std::int64_t days) {
    const client::ActingAsOwner owner{home};
    auto place = require_place(owner.home());
    place.days = days;
    write_own_json(owner.home(), kPlaceFile, write_place(place));
}

void remove_place(const std::string& home) {
    const client::ActingAsOwner owner{home};
    for (const char* name : {kPlaceFile, kRunFile})
        std::filesystem::remove(owner.home() + '/' + name);
}

std::optional<RunResult> run_backup(const std::string& home, const RunOptions& options) {
    const auto contents = find_contents(home);  // the owner may not see the path of the directory
    const client::ActingAsOwner owner{home};
    const auto& own = owner.home();
    const bool has_network = std::filesystem::exists(own + '/' + store::kGenesisFile);
    if (options.only_if_due && (!has_network || read_place(own).value_or(Place{}).location.empty()))
        return std::nullopt;
    require_place(own);
    if (!has_network) throw UsageError{home + " has no network yet, so a backup would be empty."};
    const os::File lock{own + '/' + kRunLockFile, O_RDWR | O_CREAT | O_NOFOLLOW, 0600};
    const bool is_alone = ::flock(lock.descriptor(), LOCK_EX | LOCK_NB) == 0;
    const auto begun = client::now();
    if (options.only_if_due && (!is_alone || !is_run_due(own, begun))) return std::nullopt;
    if (!is_alone) throw RefusedError{"Another backup of this node is running. Wait for its end."};
    try {
        auto result = take_to_place(own, contents, options.patience);
        note_run(own, result.problem, begun);
        return result;
    } catch (const std::exception&) {
        try {
            note_run(own, BackupProblem::failed, client::now());
        } catch (const std::system_error&) {
            // The first error says more.  The status warns when the last backup is old.
        }
        throw;
    }
}

StoredBackups list_backups(const std::string& home) {
    const client::ActingAsOwner owner{home};
    const auto place = require_place(owner.home());
    const auto key = require_key(owner.home());
    const Repository repository{owner.home(), place, key.password};
    if (!key.earlier.empty()) repository.open(key.earlier);
    return {place, repository.list(), name_sheet(key.password)};
}

}  // namespace backup
