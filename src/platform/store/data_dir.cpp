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

#include "store/data_format.hpp"

namespace store {

[[noreturn]] void throw_errno(const std::string& what) {
    throw std::system_error{errno, std::generic_category(), what};
}

namespace {

/// Closes a file at the end of the scope.
struct File {
    int fd = -1;
    ~File() {
        if (fd >= 0) ::close(fd);
    }
};

void write_all(int fd, std::string_view text, const std::string& path) {
    while (!text.empty()) {
        const auto written = ::write(fd, text.data(), text.size());
        if (written < 0 && errno == EINTR) continue;
        if (written < 0) throw_errno(path);
        text.remove_prefix(static_cast<std::size_t>(written));
    }
}

}  // namespace

void sync_directory(const std::string& folder) {
    const File directory{::open(folder.empty() ? "." : folder.c_str(), O_RDONLY | O_CLOEXEC)};
    if (directory.fd < 0 || ::fsync(directory.fd) != 0) throw_errno(folder);
}

bool is_entry_name(std::string_view text) {
    return !text.empty() && text.size() <= 32 &&
           text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == text.npos;
}

void write_file(const std::string& path, std::string_view text, unsigned mode,
                const std::string& temporary) {
    const auto next_part = [&] { return std::string{std::exchange(text, std::string_view{})}; };
    write_file(path, next_part, mode, temporary);
}

void write_file(const std::string& path, const NextPart& next_part, unsigned mode,
                std::string temporary) {
    if (temporary.empty()) temporary = path + ".new";
    try {
        File file{
            ::open(temporary.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, mode)};
        if (file.fd < 0) throw_errno(path);
        for (auto part = next_part(); !part.empty(); part = next_part())
            write_all(file.fd, part, path);
        if (::fsync(file.fd) != 0) throw_errno(path);
        if (::rename(temporary.c_str(), path.c_str()) != 0) throw_errno(path);
    } catch (...) {
        ::unlink(temporary.c_str());
        throw;
    }
    sync_directory(std::filesystem::path{path}.parent_path());
}

std::optional<std::string> read_file(const std::string& path, std::size_t bytes_max) {
    const File file{::open(path.c_str(), O_RDONLY | O_CLOEXEC)};
    if (file.fd < 0 && errno == ENOENT) return std::nullopt;
    struct stat info{};
    if (file.fd < 0 || ::fstat(file.fd, &info) != 0) throw_errno(path);
    const auto size = static_cast<std::size_t>(info.st_size);
    if (size > bytes_max) {
        errno = EFBIG;
        throw_errno(path);
    }
    std::string text(size, '\0');
    std::size_t at = 0;
    while (at < size) {
        const auto count = ::read(file.fd, text.data() + at, size - at);
        if (count < 0 && errno == EINTR) continue;
        if (count < 0) throw_errno(path);
        if (count == 0) break;
        at += static_cast<std::size_t>(count);
    }
    text.resize(at);
    return text;
}

void create_data_dir(const std::string& folder) {
    namespace fs = std::filesystem;
    auto path = fs::path{folder}.lexically_normal();
    if (!path.has_filename()) path = path.parent_path();  // the path ends with a slash
    if (path.has_parent_path()) fs::create_directories(path.parent_path());
    if (::mkdir(path.c_str(), 0700) == 0) {
        // The umask may have removed permissions of the owner.
        if (::chmod(path.c_str(), 0700) != 0) throw_errno(folder);
    } else if (errno != EEXIST) {
        throw_errno(folder);
    }
}

DataDir::DataDir(std::string folder) : folder_{std::move(folder)} {
    check_data_format(folder_);
    create_data_dir(folder_);
    const std::string path = folder_ + "/lock";
    lock_ = ::open(path.c_str(), O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
    if (lock_ < 0) throw_errno(path);
    if (::flock(lock_, LOCK_EX | LOCK_NB) == 0) {
        if (::ftruncate(lock_, 0) != 0) throw_errno(path);
        write_all(lock_, std::to_string(::getpid()) + '\n', path);
        return;
    }
    const bool in_use = errno == EWOULDBLOCK;
    ::close(lock_);
    lock_ = -1;
    if (in_use) throw std::runtime_error{folder_ + " is in use by another node."};
    throw_errno(path);
}

DataDir::~DataDir() {
    if (lock_ >= 0) ::close(lock_);
}

void DataDir::remove_file(const std::string& name) const {
    if (std::filesystem::remove(folder_ + '/' + name)) sync_directory(folder_);
}

std::optional<int> find_lock_owner(const std::string& folder) {
    constexpr std::size_t kBytesMax = 32;
    const std::string path = folder + "/lock";
    const File lock{::open(path.c_str(), O_RDWR | O_CLOEXEC)};
    if (lock.fd < 0 && errno == ENOENT) return std::nullopt;
    if (lock.fd < 0) throw_errno(path);
    if (::flock(lock.fd, LOCK_SH | LOCK_NB) == 0) return std::nullopt;
    if (errno != EWOULDBLOCK) throw_errno(path);
    const auto text = read_file(path, kBytesMax).value_or("");
    int process = 0;
    const auto read = std::from_chars(text.data(), text.data() + text.size(), process);
    return read.ec == std::errc{} && process > 0 ? std::optional{process} : std::nullopt;
}

void DataDir::write_file(const std::string& name, std::string_view text, unsigned mode) const {
    store::write_file(folder_ + '/' + name, text, mode);
}

void DataDir::write_file(const std::string& name, const NextPart& next_part, unsigned mode) const {
    store::write_file(folder_ + '/' + name, next_part, mode);
}

std::optional<std::string> DataDir::read_file(const std::string& name,
                                              std::size_t bytes_max) const {
    return store::read_file(folder_ + '/' + name, bytes_max);
}

bool is_missing_or_empty(const std::string& path) {
    if (!std::filesystem::is_directory(path)) return !std::filesystem::exists(path);
    return std::ranges::all_of(std::filesystem::directory_iterator{path}, [](const auto& entry) {
        return entry.path().filename() == kLostAndFound;
    });
}

}  // namespace store
