// SPDX-License-Identifier: Apache-2.0
// restic stores a piece of data once, and trusts its index.  So each new backup refers to a damaged
// pack again, until that has left the index.  restic 0.14 has no command that deletes a given pack,
// but a prune drops it once no snapshot needs its damaged pieces.
#include "backup/repair.hpp"

#include <algorithm>
#include <filesystem>
#include <vector>

#include "backup/output_folder.hpp"
#include "base/hash.hpp"

namespace backup {

namespace {

/// restic names each file after its hash.  The files of a server are out of reach.
bool delete_changed_files(const Place& place, const char* folder) {
    if (place.kind() != Place::Kind::local) return false;
    std::vector<std::filesystem::path> changed;
    for (const auto& entry :
         std::filesystem::recursive_directory_iterator{place.location + '/' + folder}) {
        const auto name = entry.path().filename().string();
        if (!entry.is_regular_file() || !base::hash_from_hex(name)) continue;
        read_mapped(entry.path().parent_path(), name, [&](std::string_view content) {
            if (base::hex(base::sha256(content)) != name) changed.push_back(entry.path());
        });
    }
    for (const auto& path : changed) std::filesystem::remove(path);
    return !changed.empty();
}

Snapshots remove_unreadable(const Repository& repository, const std::function<void()>& add_backup) {
    const auto is_readable = std::bind_front(&Repository::is_readable, &repository);
    // A changed pack also has intact pieces, so it must stay as long as a backup could use them.
    if (std::ranges::none_of(repository.list(), is_readable) &&
        delete_changed_files(repository.place(), "data"))
        repository.rebuild_index();
    try {
        add_backup();
    } catch (const ProgramError& error) {
        if (!reports_no_space(error) && !reports_damage(error)) throw;
    }
    auto lost = repository.list();
    std::erase_if(lost, is_readable);
    repository.forget(lost);
    repository.forget_increments({});
    repository.prune();
    return lost;
}

}  // namespace

Snapshots repair_repository(const Repository& repository, const std::function<void()>& add_backup) {
    delete_changed_files(repository.place(), "snapshots");
    repository.rebuild_index();
    auto lost = remove_unreadable(repository, add_backup);
    try {
        repository.check_all();
    } catch (const DamageError&) {
        // The damage is in the header of a pack, which no restore reads.  restic can only drop
        // the whole pack.
        repository.rebuild_index_from_packs();
        const auto more = remove_unreadable(repository, add_backup);
        lost.insert(lost.end(), more.begin(), more.end());
        repository.check_all();
    }
    return lost;
}

}  // namespace backup
