// SPDX-License-Identifier: Apache-2.0
#include "os/file.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>

namespace os {

namespace {

bool sync_with(int (*call)(int), int descriptor) {
    while (call(descriptor) != 0)
        if (errno != EINTR) return false;
    return true;
}

}  // namespace

void throw_errno(const std::string& what) {
    throw std::system_error{errno, std::generic_category(), what};
}

File::File(const std::filesystem::path& path, int flags, unsigned mode)
    : File{try_open(path.native(), flags, mode)} {
    if (descriptor_ < 0) throw_errno(path.string());
}

File::File(int descriptor) : descriptor_{descriptor} {
    if (descriptor_ < 0) throw_errno("Cannot open a descriptor");
}

File File::try_open(const std::string& path, int flags, unsigned mode) {
    return adopt(::open(path.c_str(), flags | O_CLOEXEC, mode));
}

File File::adopt(int descriptor) {
    File file;
    file.descriptor_ = descriptor;
    return file;
}

File& File::operator=(File&& other) noexcept {
    const int taken = std::exchange(other.descriptor_, -1);
    close();
    descriptor_ = taken;
    return *this;
}

void File::close() {
    if (!is_open()) return;
    const int error = errno;
    ::close(std::exchange(descriptor_, -1));
    errno = error;
}

bool File::sync() const { return sync_with(::fsync, descriptor_); }
bool File::sync_data() const { return sync_with(::fdatasync, descriptor_); }
bool File::sync_file_system() const { return sync_with(::syncfs, descriptor_); }

bool File::reserve(std::uint64_t bytes) const {
    return ::fallocate(descriptor_, FALLOC_FL_KEEP_SIZE, 0, static_cast<off_t>(bytes)) == 0 ||
           (errno != ENOSPC && errno != EDQUOT);
}

bool File::try_lock(LockMode mode) const {
    return ::flock(descriptor_, (mode == LockMode::shared ? LOCK_SH : LOCK_EX) | LOCK_NB) == 0;
}

void File::lock(LockMode mode) const {
    while (::flock(descriptor_, mode == LockMode::shared ? LOCK_SH : LOCK_EX) != 0)
        if (errno != EINTR) throw_errno("Cannot lock a file");
}

File lock_directory(const std::filesystem::path& folder, LockMode mode) {
    File file{folder, O_RDONLY | O_DIRECTORY};
    file.lock(mode);
    return file;
}

bool sync_stream(std::FILE* stream) {
    return std::fflush(stream) == 0 && sync_with(::fsync, ::fileno(stream));
}

bool read_some(const File& file, std::size_t count, std::string& text) {
    const std::size_t before = text.size();
    text.resize(before + count);
    ssize_t got = 0;
    do {
        got = read(file.descriptor(), text.data() + before, count);
    } while (got < 0 && errno == EINTR);
    text.resize(before + static_cast<std::size_t>(got < 0 ? 0 : got));
    if (got < 0) throw_errno("Cannot read a file");
    return got > 0;
}

void write_all(const File& file, std::string_view text, const std::string& what) {
    while (!text.empty()) {
        const ssize_t written = write(file.descriptor(), text.data(), text.size());
        if (written < 0 && errno == EINTR) continue;
        if (written < 0) throw_errno(what);
        text.remove_prefix(static_cast<std::size_t>(written));
    }
}

}  // namespace os
