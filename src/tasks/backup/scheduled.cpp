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
#include "backup/full_place.hpp"
#include "backup/increment_restore.hpp"
#include "backup/lines.hpp"
#include "backup/local_place.hpp"
#include "backup/records.hpp"
#include "backup/repair.hpp"
#include "backup/restore.hpp"
#include "backup/scratch_folder.hpp"
#include "backup/sent_files.hpp"
#include "backup/stream.hpp"
#include "base/no_space.hpp"
#include "client/clock.hpp"
#include "client/errors.hpp"
#include "client/home_owner.hpp"
#include "disk/disk.hpp"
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

bool has_network(const std::string& home) {
    return std::filesystem::exists(home + '/' + store::kGenesisFile);
}

void require_network(const std::string& home, const std::string& shown_path) {
    if (!has_network(home))
        throw UsageError{shown_path + " has no network yet, so a backup would be empty."};
}

/// The file is not open if another process has the lock.
os::File try_run_lock(const std::string& home) {
    os::File lock{home + '/' + kRunLockFile, O_RDWR | O_CREAT | O_NOFOLLOW, 0600};
    if (::flock(lock.descriptor(), LOCK_EX | LOCK_NB) != 0) return {};
    return lock;
}

os::File require_run_lock(const std::string& home) {
    auto lock = try_run_lock(home);
    if (!lock.is_open())
        throw RefusedError{"Another backup of this node is running. Wait for its end."};
    return lock;
}

[[noreturn]] void report_corruption(const std::string& home, const DamageError& error) {
    note_corruption(home);
    throw RefusedError{error.what() +
                       ('\n' + api::describe_backup_problem(BackupProblem::corrupt))};
}

Repository open_for_backup(const std::string& home, const BackupKey& key,
                           std::chrono::seconds patience) {
    store::check_data_format(home);
    const auto place = require_place(home);
    if (place.kind() == Place::Kind::local) require_other_disk(home, place.location);
    Repository repository{home, place, key.password, patience};
    repository.open(key.earlier);
    return repository;
}

Snapshot describe_next(const Snapshots& snapshots, const Place& place, const BackupKey& key) {
    return {.number = snapshots.empty() ? 1 : snapshots.back().number + 1,
            .time = client::now(),
            .sheet = name_sheet(key.password),
            .writer = place.writer,
            .days = *place.days};
}

/// A copy of this directory can have sent increments without a backup of its own.
bool has_other_sender(const std::string& home, const Repository& repository) {
    const auto base = read_base(home, repository.place());
    if (!base) return false;
    const auto series = repository.list_series(base->name);
    // The node notes a step before it sends it, so this must follow the list.
    const OwnSteps steps{home, kIncrementStepsFile};
    return has_fork(series) || std::ranges::any_of(series, [&](const Increment& one) {
               return steps.is_rival(one.step);
           });
}

BackupResult store_snapshot(const std::string& home, const Repository& repository,
                            Snapshot snapshot, const Contents& contents) {
    OwnSteps steps{home, kBackupStepsFile};
    snapshot.step = steps.begin();
    snapshot.last_increment = OwnSteps{home, kIncrementStepsFile}.last();
    const auto restic = repository.begin_backup(snapshot);
    StreamOutput output{std::bind_front(&ChildProcess::write, restic.get())};
    auto result = write_backup(home, output, contents);
    restic->finish();
    steps.finish();
    if (!result.damaged_files.empty()) repository.mark_as_damaged(snapshot);
    return result;
}

/// An earlier sheet opens the repository as long as that has a backup whose passphrase it yields.
void retire_sheets(const std::string& home, const Repository& repository, const BackupKey& key,
                   const Snapshots& kept) {
    for (const auto& password : key.earlier) {
        if (std::ranges::contains(kept, name_sheet(password), &Snapshot::sheet)) continue;
        repository.remove_password(password);
        forget_password(home, password);
    }
}

/// The daily check reads another part each time, so it would not see known damage again.
void check_stored_data(const std::string& home, const Repository& repository, std::int64_t round) {
    if (read_backup_info(home).last_run != BackupProblem::corrupt) return repository.check(round);
    repository.check_all();
    clear_corruption(home);
}

/// Servers report a full disk in many ways, so any failure to store a backup is taken for one.
void expire_after_failure(const std::string& home, const Repository& repository,
                          const Snapshots& overdue, std::int64_t round,
                          const ProgramError& failure) try {
    repository.open({});
    free_space(repository, [&](const Repository& writable) {
        check_stored_data(home, writable, round);
        writable.forget(overdue);
        if (repository.place().days > 0) writable.forget_increments(writable.list());
    });
} catch (const ProgramError&) {
    throw RefusedError{std::string{failure.what()} +
                       "\nrestic could not free any space either. If the place is full, free a few "
                       "MiB there, and run the command again."};
}

void prune_place(const Repository& repository) try {
    repository.prune();
} catch (const ProgramError&) {
    free_space(repository, [](const Repository&) {});
    repository.prune();
}

RunResult take_to_place(const std::string& home, const Contents& contents,
                        std::chrono::seconds patience) {
    const auto key = require_key(home);
    const auto repository = open_for_backup(home, key, patience);
    const auto& place = repository.place();
    auto snapshots = repository.list();
    const bool is_shared =
        has_other_writer(snapshots, place.writer, OwnSteps{home, kBackupStepsFile}) ||
        has_other_sender(home, repository);
    auto added = describe_next(snapshots, place, key);
    added.is_shared = is_shared;
    RunResult result{{}, place.location};
    const auto count_as_expired = [&](const Snapshots& expired) {
        result.expired += std::erase_if(snapshots, [&expired](const Snapshot& one) {
            return std::ranges::contains(expired, one.id, &Snapshot::id);
        });
    };
    try {
        result.backup = store_snapshot(home, repository, added, contents);
    } catch (const ProgramError& failure) {
        // A node that has joined with a snapshot does not have the older blocks yet.
        if (is_shared || std::filesystem::exists(home + "/snapshot/blocks.log")) throw;
        const auto overdue = find_expired(snapshots, added.time, added.days);
        expire_after_failure(home, repository, overdue, added.number, failure);
        count_as_expired(overdue);
        result.backup = store_snapshot(home, repository, added, contents);
    }
    if (!base::write_if_space([&] { note_base(home, place, added, result.backup); }))
        throw disk::NoSpace{"The backup is stored, but the node cannot record that. Free space on "
                            "its disk, and run the command again"};
    check_stored_data(home, repository, added.number);
    note_backup_elsewhere(home, result.backup.manifest);
    if (is_shared) result.problem = BackupProblem::shared;
    if (!result.backup.damaged_files.empty()) result.problem = BackupProblem::damaged;
    if (result.problem != BackupProblem::none || !result.backup.manifest.has_all_blocks)
        return result;

    snapshots.push_back(added);
    const auto expired = find_expired(snapshots, added.time, added.days);
    repository.forget(expired);
    count_as_expired(expired);
    const bool has_forgotten = added.days > 0 && snapshots.size() > kWholeSeries &&
                               repository.forget_increments(snapshots);
    // A failed run can have left data of backups that it has removed.
    if (result.expired > 0 || has_forgotten ||
        (added.days > 0 && read_backup_info(home).last_run == BackupProblem::failed))
        prune_place(repository);
    retire_sheets(home, repository, key, snapshots);
    return result;
}

void refuse_if_damaged(bool is_damaged) {
    if (is_damaged) throw RefusedError{api::describe_backup_problem(BackupProblem::damaged)};
}

BackupManifest restore_and_discard(const Repository& repository, const Snapshots& all,
                                   const Snapshot& snapshot) try {
    UnpackedBackup result;
    repository.read_with_cache([&](const Repository& reader) {
        const ScratchFolder folder;
        RestoredHome restored{folder.path()};
        result = unpack_backup(reader, all, snapshot, {}, restored.output());
        restored.complete(result.manifest, result.manifest.contains("wallet.jwe"));
    });
    refuse_if_damaged(result.is_damaged);  // it can be an earlier backup than `snapshot`
    if (!result.warning.empty())
        throw RefusedError{result.warning + " Run `jotchain backups run`."};
    return result.manifest;
} catch (const RefusedError&) {
    repository.check_all();  // tells damage from a bad connection
    throw;
}

}  // namespace

void set_place(const std::string& home, Place place, std::string_view code) {
    if (!code.empty()) adopt_sheet(home, code);
    if (place.kind() == Place::Kind::local) prepare_local_place(home, place.location);
    const client::ActingAsOwner owner{home};
    const auto before = read_place(owner.home()).value_or(Place{});
    if (!place.location.empty()) {
        const auto key = require_key(owner.home());
        const Repository repository{owner.home(), place, key.password};
        repository.open_or_create(key.earlier);
        // The same location can have a new disk.
        if (const auto base = read_base(owner.home(), before);
            base && !std::ranges::contains(repository.list(), base->name, name_backup))
            forget_base(owner.home());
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

void check_place(const std::string& home) {
    const client::ActingAsOwner owner{home};
    const auto place = require_place(owner.home());
    // restic writes a lock for this.
    Repository{owner.home(), place, require_key(owner.home()).password}.check(1);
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
    if (options.only_if_due &&
        (!has_network(own) || read_place(own).value_or(Place{}).location.empty()))
        return std::nullopt;
    require_place(own);
    require_network(own, home);
    const auto lock = options.only_if_due ? try_run_lock(own) : require_run_lock(own);
    const auto begun = client::now();
    if (options.only_if_due && (!lock.is_open() || !is_run_due(own, begun))) return std::nullopt;
    // A run that cannot record itself stays due, and the timer would store a backup each minute.
    if (options.only_if_due && std::filesystem::space(own).available == 0)
        throw disk::NoSpace{home};
    try {
        auto result = take_to_place(own, contents, options.patience);
        note_run(own, result.problem, begun);
        return result;
    } catch (const DamageError& error) {
        note_run(own, BackupProblem::corrupt, begun);
        report_corruption(own, error);
    } catch (const std::exception&) {
        try {
            note_run(own, BackupProblem::failed, client::now());
        } catch (const std::system_error&) {
            // The first error says more.  The status warns when the last backup is old.
        }
        throw;
    }
}

RepairResult repair_backups(const std::string& home) {
    const auto contents = find_contents(home);
    const client::ActingAsOwner owner{home};
    const auto& own = owner.home();
    const auto place = require_place(own);
    const auto lock = require_run_lock(own);
    const auto key = require_key(own);
    const auto repository = open_for_backup(own, key, kPatienceDefault);
    RepairResult result;
    try {
        repository.check_all();
    } catch (const DamageError&) {
        note_corruption(own);
        // Without a network, the node could not replace what a repair removes.
        require_network(own, home);
        result.was_damaged = true;
        forget_base(own);
        result.removed = repair_repository(repository, [&] {
            store_snapshot(own, repository, describe_next(repository.list(), place, key), contents);
        });
    }
    clear_corruption(own);
    return result;
}

BackupManifest try_restore(const std::string& home) {
    const client::ActingAsOwner owner{home};
    const auto& own = owner.home();
    const auto place = require_place(own);
    const auto lock = require_run_lock(own);
    const auto key = require_key(own);
    const Repository repository{own, place, key.password};
    const auto all = repository.list();
    const auto newest = choose_snapshot(all, name_sheet(key.password), {});
    refuse_if_damaged(newest.is_damaged);
    try {
        return restore_and_discard(repository, all, newest);
    } catch (const DamageError& error) {
        report_corruption(own, error);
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
