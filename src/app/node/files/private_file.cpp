// SPDX-License-Identifier: Apache-2.0
#include "node/files/private_file.hpp"

#include <filesystem>
#include <fstream>
#include <utility>

#include "store/file_names.hpp"

namespace node {

std::optional<base::Time> read_backup_time(const std::string& home) {
    base::Time time;
    std::ifstream file{home + '/' + store::kBackedUpFile};
    return file >> time.seconds ? std::optional{time} : std::nullopt;
}

PrivateFile::PrivateFile(const Options& options, disk::Disk& disk, jose::RandomBytes random_bytes,
                         std::function<void()> note_progress, const logging::Logger& log) try
    : path_{options.home + '/' + private_data::kLogFile},
      log_{log},
      store_{disk,
             options.data_keys,
             std::move(random_bytes),
             {.note_progress = std::move(note_progress)}} {
    restrict_access();
    log_damage();
} catch (const private_data::WrongKey&) {
    throw StartupError{
        "The key in " + options.home + "/private.jwe does not decrypt " + options.home +
        "/private.log. Restore both files from the same backup. Or move private.log to another "
        "directory: the node then gets the private values from other members."};
}

void PrivateFile::write() {
    const auto compactions = store_.compactions();
    store_.write();
    if (store_.compactions() != compactions) restrict_access();
    log_damage();
}

void PrivateFile::restrict_access() const {
    using std::filesystem::perms;
    std::filesystem::permissions(path_, perms::owner_read | perms::owner_write);
}

void PrivateFile::log_damage() {
    const auto lines =
        store_.damaged_lines() - std::exchange(logged_lines_, store_.damaged_lines());
    if (lines > 0)
        log_.write("damaged",
                   path_ + " had damaged lines: " + std::to_string(lines) +
                       ". The node asks other members for the values that it lacks.",
                   base::Json::object(), logging::Level::warning);
}

}  // namespace node
