// SPDX-License-Identifier: Apache-2.0
#include "backup/parts/attempt_lines.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <ctime>
#include <filesystem>
#include <fstream>
#include <string_view>
#include <utility>
#include <vector>

#include "backup/parts/whole_files.hpp"
#include "client/errors.hpp"
#include "store/data_dir.hpp"

namespace backup {

namespace {

constexpr const char* kAttemptsFolder = "idempotency/";
/// A file gets its name a moment after its time.
constexpr std::int64_t kAttemptOverlapSeconds = 5;

struct AttemptFile {
    std::string name;  // DAY/HASH
    timespec time;
};

bool is_attempt_name(std::string_view name) {
    constexpr std::size_t kDayDigitsMax = 7;
    const auto slash = name.find_first_not_of("0123456789");
    return slash > 0 && slash <= kDayDigitsMax && name[slash] == '/' &&
           base::hash_from_hex(name.substr(slash + 1));
}

/// The folder of a day can expire meanwhile.
std::filesystem::directory_iterator list_unless_gone(const std::filesystem::path& folder) {
    std::error_code error;
    std::filesystem::directory_iterator entries{folder, error};
    if (error && std::filesystem::is_directory(folder)) throw std::system_error{error, folder};
    return entries;
}

std::vector<AttemptFile> list_attempt_files(const std::string& home) {
    std::vector<AttemptFile> files;
    for (const auto& day : list_unless_gone(home + '/' + kAttemptsFolder))
        for (const auto& entry : list_unless_gone(day)) {
            std::string name = day.path().filename() / entry.path().filename();
            struct stat file{};
            if (is_attempt_name(name) && ::stat(entry.path().c_str(), &file) == 0)
                files.push_back({std::move(name), file.st_mtim});
        }
    return files;
}

std::int64_t sum_times_before(const std::vector<AttemptFile>& files, std::int64_t since) {
    constexpr std::int64_t kModulus = std::int64_t{1} << 52;  // JSON keeps such numbers
    std::int64_t sum = 0;
    for (const auto& [name, time] : files)
        if (time.tv_sec < since) sum = (sum + time.tv_sec + time.tv_nsec) % kModulus;
    return sum;
}

}  // namespace

AttemptsPosition copy_attempt_lines(const std::string& home, const AttemptsPosition& from,
                                    Output& output, BackupManifest& manifest) {
    auto files = list_attempt_files(home);
    AttemptsPosition next;
    for (const auto& file : files)
        next.since = std::max<std::int64_t>(next.since, file.time.tv_sec - kAttemptOverlapSeconds);
    next.checksum = sum_times_before(files, next.since);
    if (sum_times_before(files, from.since) == from.checksum)
        std::erase_if(files, [&from](const auto& file) { return file.time.tv_sec < from.since; });
    if (files.empty()) return next;
    manifest.files.push_back(output.write(kAttemptsCopy, [&](const Sink& to) {
        for (const auto& [name, time] : files) {
            const auto file = open_home_file(home, kAttemptsFolder + name);
            if (!file.is_open()) continue;
            auto line = name + ' ' + read_to_end(file);
            std::erase(line, '\n');  // only a damaged file has one
            to(line + '\n');
        }
    }));
    return next;
}

void unpack_attempt_lines(const std::string& folder) {
    const auto packed = folder + '/' + kAttemptsCopy;
    if (!std::filesystem::exists(packed)) return;
    std::ifstream lines{packed};
    for (std::string name, text; std::getline(lines, name, ' ') && std::getline(lines, text);) {
        if (!is_attempt_name(name))
            throw client::RefusedError{
                "The backup has a file that does not belong in idempotency/. Nothing was restored. "
                "Do not trust this backup."};
        const std::filesystem::path path = folder + '/' + kAttemptsFolder + name;
        store::create_data_dir(path.parent_path());
        os::write_all({path, O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW, 0600}, text, path);
    }
    if (!lines.eof()) os::throw_errno(packed);
    std::filesystem::remove(packed);
    if (!os::File{folder, O_RDONLY}.sync_file_system()) os::throw_errno(folder);
}

}  // namespace backup
