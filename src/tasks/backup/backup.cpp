// SPDX-License-Identifier: Apache-2.0
#include "backup/backup.hpp"

#include <chrono>
#include <filesystem>
#include <system_error>
#include <thread>

#include "backup/output_folder.hpp"
#include "backup/records.hpp"
#include "client/clock.hpp"
#include "client/errors.hpp"
#include "client/wallets/key_files.hpp"
#include "log/notes.hpp"
#include "os/whole_file.hpp"
#include "store/data_format.hpp"
#include "store/file_names.hpp"

namespace backup {

using namespace client;

namespace {

void require_keys_or_network(const std::string& home) {
    std::error_code is_missing;
    for (const auto& entry : std::filesystem::directory_iterator{home, is_missing})
        if (entry.path().extension() == ".jwe" || entry.path().filename() == store::kGenesisFile)
            return;
    if (is_missing && is_missing != std::errc::no_such_file_or_directory)
        throw std::system_error{is_missing, home};
    throw UsageError{home + " has no wallet and no network. Choose a data directory with --home."};
}

}  // namespace

void note_backup_of_data_keys(const std::string& home, base::Time begun) {
    const auto path = home + '/' + store::kBackedUpFile;
    try {
        os::write_file(path, std::to_string(begun.seconds) + '\n', 0600);
    } catch (const std::system_error& error) {
        logging::write_note(std::string{"warning: The node does not learn of this backup: "} +
                            error.what());
    }
}

WrittenFolder back_up(const WalletLocation& location, const std::string& folder, bool with_segments,
                      bool with_files) {
    const auto& home = location.home;
    require_keys_or_network(home);
    store::check_data_format(home);  // a newer program may have files that this one would leave out
    const auto with_slash = [](const std::string& path) {
        return (std::filesystem::weakly_canonical(std::filesystem::absolute(path)) / "").string();
    };
    if (with_slash(folder).starts_with(with_slash(home)))
        throw UsageError{folder + " is inside the data directory, so it would be lost with "
                                  "it. Choose a directory on another disk."};
    require_empty_folder(folder, {}, "Choose a new directory for each backup.");
    const auto key = request_folder_key(location);
    // A backup counts for the values of earlier seconds, and a script can have just added one.
    if (std::filesystem::exists(home + '/' + kDataKeysFile))
        for (const auto called = now(); now() == called;)
            std::this_thread::sleep_for(std::chrono::milliseconds{20});
    const auto begun = now();
    auto contents = find_contents(home);
    contents.has_segments = with_segments;
    contents.has_files = with_files;
    OutputFolder output{folder};
    WrittenFolder written;
    if (key) {
        written = write_sealed_folder(home, output, contents, *key);
    } else {
        written.result = write_backup(home, output, contents);
        written.outer = written.result.manifest;
    }
    if (written.outer.contains(kDataKeysFile)) {
        note_backup_of_data_keys(home, begun);
        note_made_backup(home, written.outer);
    }
    return written;
}

}  // namespace backup
