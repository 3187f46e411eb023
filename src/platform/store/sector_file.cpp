// SPDX-License-Identifier: Apache-2.0
#include "store/sector_file.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>

#include "os/file.hpp"
#include "os/whole_file.hpp"

namespace store {

void SectorFile::write(std::string_view text) {
    // After an exception, the next call replaces the file.
    if (!std::exchange(is_name_synced_, false) || text.size() > kSectorBytes ||
        !overwrite_sector(path_, text))
        os::write_file(path_, text, 0600);
    is_name_synced_ = true;
}

bool overwrite_sector(const std::string& path, std::string_view text) {
    const auto file = os::File::try_open(path, O_WRONLY | O_NOFOLLOW);
    struct stat info{};
    if (!file.is_open() || ::fstat(file.descriptor(), &info) != 0 ||
        info.st_size != std::ssize(text))
        return false;
    errno = EIO;  // for a short write
    if (::pwrite(file.descriptor(), text.data(), text.size(), 0) != info.st_size ||
        !file.sync_data())
        os::throw_errno(path);
    return true;
}

}  // namespace store
