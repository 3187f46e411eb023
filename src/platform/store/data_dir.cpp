// SPDX-License-Identifier: Apache-2.0
#include "store/data_dir.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <filesystem>
#include <stdexcept>
#include <system_error>
#include <utility>

#include "os/file.hpp"
#include "os/whole_file.hpp"
#include "store/data_format.hpp"

namespace store {

bool is_entry_name(std::string_view text) {
    return !text.empty() && text.size() <= 32 &&
           text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == text.npos;
}

void create_data_dir(const std::string& folder) {
    namespace fs = std::filesystem;
    auto path = fs::path{folder}.lexically_normal();
    if (!path.has_filename()) path = path.parent_path();  // the path ends with a slash
    if (path.has_parent_path()) fs::create_directories(path.parent_path());
    if (::mkdir(path.c_str(), 0700) == 0) {
        // The umask may have removed permissions of the owner.
        if (::chmod(path.c_str(), 0700) != 0) os::throw_errno(folder);
    } else if (errno != EEXIST) {
        os::throw_errno(folder);
    }
}

DataDir::DataDir(std::string folder) : folder_{std::move(folder)} {
    check_data_format(folder_);
    create_data_dir(folder_);
    const std::string path = folder_ + "/lock";
    lock_ = os::File{path, O_RDWR | O_CREAT | O_NOFOLLOW, 0600};
    if (::flock(lock_.descriptor(), LOCK_EX | LOCK_NB) != 0) {
        if (errno == EWOULDBLOCK) throw std::runtime_error{folder_ + " is in use by another node."};
        os::throw_errno(path);
    }
    if (::ftruncate(lock_.descriptor(), 0) != 0) os::throw_errno(path);
    os::write_all(lock_, std::to_string(::getpid()) + '\n', path);
}

void DataDir::remove_file(const std::string& name) const {
    if (std::filesystem::remove(folder_ + '/' + name)) os::sync_directory(folder_);
}

std::optional<int> find_lock_owner(const std::string& folder) {
    constexpr std::size_t kBytesMax = 32;
    const std::string path = folder + "/lock";
    const auto lock = os::File::try_open(path, O_RDWR);
    if (!lock.is_open() && errno == ENOENT) return std::nullopt;
    if (!lock.is_open()) os::throw_errno(path);
    if (::flock(lock.descriptor(), LOCK_SH | LOCK_NB) == 0) return std::nullopt;
    if (errno != EWOULDBLOCK) os::throw_errno(path);
    const auto text = os::read_file(path, kBytesMax).value_or("");
    int process = 0;
    const auto read = std::from_chars(text.data(), text.data() + text.size(), process);
    return read.ec == std::errc{} && process > 0 ? std::optional{process} : std::nullopt;
}

void DataDir::write_file(const std::string& name, std::string_view text, unsigned mode) const {
    os::write_file(folder_ + '/' + name, text, mode);
}

void DataDir::write_file(const std::string& name, const os::NextPart& next_part,
                         unsigned mode) const {
    os::write_file(folder_ + '/' + name, next_part, mode);
}

std::optional<std::string> DataDir::read_file(const std::string& name,
                                              std::size_t bytes_max) const {
    return os::read_file(folder_ + '/' + name, bytes_max);
}

bool is_missing_or_empty(const std::string& path) {
    if (!std::filesystem::is_directory(path)) return !std::filesystem::exists(path);
    return std::ranges::all_of(std::filesystem::directory_iterator{path}, [](const auto& entry) {
        return entry.path().filename() == kLostAndFound;
    });
}

}  // namespace store
