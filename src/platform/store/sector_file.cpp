// SPDX-License-Identifier: Apache-2.0
#include "store/sector_file.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>

#include "os/whole_file.hpp"

namespace store {

void SectorFile::write(std::string_view text) {
    // After an exception, the next call replaces the file.
    if (!std::exchange(is_name_synced_, false) || text.size() > kSectorBytes || !overwrite(text))
        os::write_file(path_, text, 0600);
    is_name_synced_ = true;
}

bool SectorFile::overwrite(std::string_view text) const {
    const int fd = ::open(path_.c_str(), O_WRONLY | O_NOFOLLOW | O_CLOEXEC);
    if (fd < 0) return false;
    struct stat info{};
    const bool fits = ::fstat(fd, &info) == 0 && info.st_size == std::ssize(text);
    errno = EIO;  // for a short write
    const bool has_failed =
        fits && (::pwrite(fd, text.data(), text.size(), 0) != info.st_size || ::fdatasync(fd) != 0);
    const int error = errno;
    ::close(fd);
    if (has_failed) throw std::system_error{error, std::generic_category(), path_};
    return fits;
}

}  // namespace store
