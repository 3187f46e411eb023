// SPDX-License-Identifier: Apache-2.0
#include "os/whole_file.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <system_error>
#include <utility>

#include "base/hash.hpp"
#include "os/file.hpp"
#include "os/random.hpp"

namespace os {

void sync_directory(const std::string& folder) {
    const auto directory = File::try_open(folder.empty() ? "." : folder, O_RDONLY);
    if (!directory.is_open() || !directory.sync()) throw_errno(folder);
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
        const auto file =
            File::try_open(temporary, O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW, mode);
        if (!file.is_open()) throw_errno(path);
        for (auto part = next_part(); !part.empty(); part = next_part())
            write_all(file, part, path);
        if (!file.sync()) throw_errno(path);
        if (::rename(temporary.c_str(), path.c_str()) != 0) throw_errno(path);
    } catch (...) {
        ::unlink(temporary.c_str());
        throw;
    }
    sync_directory(std::filesystem::path{path}.parent_path());
}

bool write_new_file(const std::string& path, std::string_view text, unsigned mode) {
    const std::filesystem::path target{path};
    const auto folder = target.has_parent_path() ? target.parent_path() : ".";
    const std::string temporary =
        folder / ('.' + target.filename().string() + '.' + base::hex(random_bytes(8)));
    auto file = File::try_open(temporary, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW, mode);
    if (!file.is_open()) throw_errno(path + " cannot be written");
    try {
        write_all(file, text);
        if (!file.sync()) throw_errno(path);
        file.close();
        if (!rename_without_replacing(temporary, path)) throw_errno(path);
    } catch (const std::system_error& error) {
        ::unlink(temporary.c_str());
        if (error.code() == std::errc::file_exists) return false;
        throw;
    }
    const File directory{folder, O_RDONLY | O_DIRECTORY};
    if (!directory.sync() && errno != EINVAL) throw_errno(folder);
    return true;
}

/// NFS lacks RENAME_NOREPLACE, and FAT lacks links.
bool rename_without_replacing(const std::string& from, const std::string& to) {
    if (::renameat2(AT_FDCWD, from.c_str(), AT_FDCWD, to.c_str(), RENAME_NOREPLACE) == 0)
        return true;
    if ((errno != EINVAL && errno != ENOSYS) || ::link(from.c_str(), to.c_str()) != 0) return false;
    ::unlink(from.c_str());
    return true;
}

std::optional<std::string> read_file(const std::string& path, std::size_t bytes_max) {
    const auto file = File::try_open(path, O_RDONLY);
    if (!file.is_open() && errno == ENOENT) return std::nullopt;
    struct stat info{};
    if (!file.is_open() || ::fstat(file.descriptor(), &info) != 0) throw_errno(path);
    const auto size = static_cast<std::size_t>(info.st_size);
    if (size > bytes_max) {
        errno = EFBIG;
        throw_errno(path);
    }
    std::string text(size, '\0');
    std::size_t at = 0;
    while (at < size) {
        const auto count = ::read(file.descriptor(), text.data() + at, size - at);
        if (count < 0 && errno == EINTR) continue;
        if (count < 0) throw_errno(path);
        if (count == 0) break;
        at += static_cast<std::size_t>(count);
    }
    text.resize(at);
    return text;
}

}  // namespace os
