// SPDX-License-Identifier: Apache-2.0
// restic writes a lock and a new index before it deletes anything.  If a directory has no room for
// them, restic gets a view of the repository that has these two on another disk.  The real index
// then lists deleted packs until the next prune, but no remaining snapshot needs those.
//
// `prune --unsafe-recover-no-free-space` still needs a lock.  It also deletes the index first, so
// nothing could be restored after an interruption.
#include "backup/full_place.hpp"

#include <filesystem>

#include "backup/scratch_folder.hpp"

namespace backup {

namespace {

void make_view(const std::filesystem::path& real, const std::filesystem::path& view) {
    for (const char* name : {"config", "data", "keys", "snapshots"})
        std::filesystem::create_symlink(real / name, view / name);
    for (const char* name : {"index", "locks"})
        if (std::filesystem::exists(real / name)) std::filesystem::copy(real / name, view / name);
}

}  // namespace

void free_space(const Repository& repository,
                const std::function<void(const Repository&)>& forget) {
    try {
        forget(repository);
        repository.delete_unused_packs();
    } catch (const ProgramError& error) {
        if (repository.place().kind() != Place::Kind::local || !reports_no_space(error)) throw;
        const ScratchFolder folder;
        make_view(repository.place().location, folder.path());
        const auto view = repository.relocate(folder.path());
        forget(view);
        view.delete_unused_packs();
    }
    try {
        repository.prune();
    } catch (const ProgramError&) {
        repository.delete_unused_packs();  // those of this attempt; a backup may still fit
    }
}

}  // namespace backup
