// SPDX-License-Identifier: Apache-2.0
#include "backup/records.hpp"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "backup/backup.hpp"
#include "backup/backup_key.hpp"
#include "backup/own_files.hpp"
#include "backup/place.hpp"
#include "backup/sent_files.hpp"
#include "base/loose_json.hpp"
#include "client/clock.hpp"
#include "client/errors.hpp"
#include "client/home_owner.hpp"
#include "client/wallets/key_files.hpp"
#include "store/file_names.hpp"

namespace backup {

using api::BackupProblem;
using base::Json;

namespace {

constexpr std::int64_t kRetrySeconds = 3'600;
/// The timer asks every 10 minutes, so a whole day would make each backup later than the last.
constexpr std::int64_t kRunSeconds = 86'400 - 300;

std::string find_listed_hash(const BackupManifest& manifest, std::string_view name) {
    for (const auto& file : manifest.files)
        if (file.name == name) return base::hex(file.sha256);
    return {};
}

std::optional<base::Time> find_record_time(const Json& record) {
    const auto seconds = base::loose::number_or(record, "time", -1);
    return seconds < 0 ? std::nullopt : std::optional{base::Time{seconds}};
}

bool precedes_sheet(const std::string& home, const Json& record) {
    return find_record_time(record) &&
           base::loose::text_or_empty(record, "sheet") != hash_own_file(home, kSheetFile);
}

BackupProblem find_run_problem(const Json& run) {
    return api::parse_backup_problem(base::loose::text_or_empty(run, "problem"));
}

bool is_corrupt(const std::string& home, const Place& place) {
    return base::loose::text_or_empty(read_own_json(home, kCorruptFile), "location") ==
           place.location;
}

bool note_last_backup(const std::string& home, const BackupManifest& manifest) {
    const bool has_data_keys = manifest.contains(client::kDataKeysFile);
    if (!manifest.has_network() ||
        (!has_data_keys && std::filesystem::exists(home + '/' + client::kDataKeysFile)))
        return false;
    // A time in the future is from a wrong clock.
    if (const auto last = read_last_backup(home);
        last && *last > manifest.created && *last <= client::now())
        return false;
    write_own_json(home, store::kLastBackupFile, describe_last_backup(manifest));
    return true;
}

std::string hash_manifest(const BackupManifest& manifest) {
    return base::hex(base::sha256(write_manifest(manifest)));
}

}  // namespace

std::optional<base::Time> read_last_backup(const std::string& home) {
    return find_record_time(read_own_json(home, store::kLastBackupFile));
}

api::BackupInfo read_backup_info(const std::string& home) {
    const auto last = read_own_json(home, store::kLastBackupFile);
    api::BackupInfo info{.last = find_record_time(last),
                         .has_key = read_backup_key(home).has_value(),
                         .has_new_sheet = precedes_sheet(home, last)};
    try {
        const auto place = read_place(home);
        if (place) info.expected_since = place->since;
        info.has_place = place && !place->location.empty();
        if (info.has_place && is_corrupt(home, *place)) info.last_run = BackupProblem::corrupt;
        info.lacks_base = info.has_place && !read_base(home, *place);
    } catch (const std::runtime_error&) {
        info.expected_since = base::Time{};
        info.last_run = BackupProblem::failed;
    }
    if (info.has_place) {
        const auto run = read_own_json(home, kRunFile);
        if (info.last_run == BackupProblem::none) info.last_run = find_run_problem(run);
        info.has_new_sheet = info.has_new_sheet || precedes_sheet(home, run);
    }
    return info;
}

Json describe_last_backup(const BackupManifest& manifest) {
    return Json::object(
        {{"sheet", find_listed_hash(manifest, kSheetFile)}, {"time", manifest.created.seconds}});
}

bool note_backup_elsewhere(const std::string& home, const BackupManifest& manifest) {
    if (!note_last_backup(home, manifest)) return false;
    if (manifest.contains(client::kDataKeysFile)) note_backup_of_data_keys(home, manifest.created);
    return true;
}

void note_copied_backup(const std::string& home, const BackupManifest& manifest) {
    if (note_backup_elsewhere(home, manifest)) note_copied_values(home, manifest.created);
}

void note_copied_values(const std::string& home, base::Time before) {
    write_own_json(home, kCopiedFile, Json::object({{"time", before.seconds}}));
}

base::Time update_copied_time(const std::string& home, base::Time now) try {
    const auto time = find_record_time(read_own_json(home, kCopiedFile)).value_or(base::Time{});
    if (time > now) note_copied_values(home, now);
    return std::min(time, now);
} catch (const std::system_error&) {
    return {};
}

void note_made_backup(const std::string& home, const BackupManifest& manifest) try {
    constexpr std::size_t kRememberedMax = 500;
    const client::ActingAsOwner owner{home};
    auto made = base::loose::list_texts(read_own_json(owner.home(), kMadeFile));
    if (made.size() >= kRememberedMax) made.erase(made.begin());
    made.push_back(hash_manifest(manifest));
    write_own_json(owner.home(), kMadeFile, Json::Array(made.begin(), made.end()));
} catch (const std::system_error&) {
    return;  // `backups confirm` then says that it does not know this backup
}

bool confirm_copied_backup(const std::string& home, const BackupManifest& manifest) {
    const client::ActingAsOwner owner{home};
    if (!manifest.has_network())
        throw client::RefusedError{"This backup has no network. Make a new one."};
    for (const char* name : {"wallet.jwe", client::kDataKeysFile, kSheetFile})
        if (find_listed_hash(manifest, name) != hash_own_file(owner.home(), name))
            throw client::RefusedError{"This backup does not have the present " +
                                       std::string{name} + " of " + home + ". Make a new one."};
    const auto made = base::loose::list_texts(read_own_json(owner.home(), kMadeFile));
    const bool is_known = std::ranges::contains(made, hash_manifest(manifest));
    if (is_known)
        note_copied_backup(owner.home(), manifest);
    else
        note_last_backup(owner.home(), manifest);
    return is_known || !manifest.contains(client::kDataKeysFile);
}

void note_corruption(const std::string& home) {
    write_own_json(home, kCorruptFile,
                   Json::object({{"location", read_place(home).value_or(Place{}).location}}));
}

void clear_corruption(const std::string& home) {
    if (read_backup_info(home).last_run != BackupProblem::corrupt) return;
    // A repair can have removed the last backup, so the status must wait for a new one.
    note_run(home, BackupProblem::failed, {});
    std::filesystem::remove(home + '/' + kCorruptFile);
}

void note_run(const std::string& home, BackupProblem problem, base::Time now) {
    write_own_json(home, kRunFile,
                   Json::object({{"problem", api::name_of(problem)},
                                 {"sheet", hash_own_file(home, kSheetFile)},
                                 {"time", now.seconds}}));
}

bool is_run_due(const std::string& home, base::Time now) {
    const auto run = read_own_json(home, kRunFile);
    const auto time = find_record_time(run);
    if (!time || *time > now || precedes_sheet(home, run)) return true;
    const auto seconds = now.seconds - time->seconds;
    if (find_run_problem(run) == BackupProblem::failed) return seconds >= kRetrySeconds;
    if (const auto place = read_place(home);
        place && !read_base(home, *place) && find_run_problem(run) != BackupProblem::corrupt)
        return true;
    return seconds >= kRunSeconds || !read_last_backup(home);
}

}  // namespace backup
