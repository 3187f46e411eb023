// SPDX-License-Identifier: Apache-2.0
#include "os/whole_file.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <utility>

#include "os/file.hpp"

namespace os {

namespace {

/// Closes a file at the end of the scope.
struct Closer {
    int fd = -1;
    ~Closer() {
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
    const Closer directory{::open(folder.empty() ? "." : folder.c_str(), O_RDONLY | O_CLOEXEC)};
    if (directory.fd < 0 || ::fsync(directory.fd) != 0) throw_errno(folder);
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
        Closer file{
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
    const Closer file{::open(path.c_str(), O_RDONLY | O_CLOEXEC)};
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

}  // namespace os
