// SPDX-License-Identifier: Apache-2.0
#include "wallet/file.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <system_error>

#include "base/hash.hpp"
#include "os/file.hpp"
#include "os/random.hpp"
#include "text/input_limits.hpp"
#include "wallet/error.hpp"

namespace wallet {

namespace {

namespace fs = std::filesystem;

Error already_exists(const fs::path& path) {
    return Error{path.string() + " already exists. It was not overwritten."};
}

/// A file that is deleted at the end of its scope unless `keep` is set.
struct Temporary {
    fs::path path;
    bool keep = false;

    explicit Temporary(fs::path where) : path{std::move(where)} {}
    Temporary(const Temporary&) = delete;
    Temporary& operator=(const Temporary&) = delete;
    ~Temporary() {
        if (!keep) unlink(path.c_str());
    }
};

/// Renames the file to `path`.  Throws Error if that name is already in use.
void rename_to(Temporary& file, const fs::path& path) {
    const char* const from = file.path.c_str();
    if (renameat2(AT_FDCWD, from, AT_FDCWD, path.c_str(), RENAME_NOREPLACE) == 0) {
        file.keep = true;
        return;
    }
    // Some file systems do not support RENAME_NOREPLACE.  A hard link does not replace a file
    // either, and the temporary name is deleted afterwards.
    if ((errno == EINVAL || errno == ENOSYS) && link(from, path.c_str()) == 0) return;
    if (errno == EEXIST) throw already_exists(path);
    os::throw_errno(path.string());
}

}  // namespace

std::string read_file(const fs::path& path, std::size_t bytes_max) {
    const os::File file{path, O_RDONLY};
    std::string text;
    while (text.size() <= bytes_max && os::read_some(file, bytes_max + 1 - text.size(), text)) {
    }
    if (text.size() <= bytes_max) return text;
    auto limit = text::kKeyFileLimit;
    limit.bytes = bytes_max;
    std::error_code has_no_size;
    const auto size = fs::file_size(path, has_no_size);
    throw Error{text::describe_excess(path.string(), limit,
                                      has_no_size ? std::nullopt : std::optional{size})};
}

void write_new_file(const fs::path& path, std::string_view text) {
    const fs::path folder = path.has_parent_path() ? path.parent_path() : fs::path{"."};
    Temporary temporary{folder /
                        ('.' + path.filename().string() + '.' + base::hex(os::random_bytes(8)))};
    {
        const os::File file{temporary.path, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW, 0600};
        os::write_all(file, text);
        if (fsync(file.descriptor()) != 0) os::throw_errno(path.string());
    }
    rename_to(temporary, path);
    const os::File directory{folder, O_RDONLY | O_DIRECTORY};
    if (fsync(directory.descriptor()) != 0 && errno != EINVAL) os::throw_errno(folder.string());
}

}  // namespace wallet
