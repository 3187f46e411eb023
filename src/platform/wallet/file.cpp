// SPDX-License-Identifier: Apache-2.0
#include "wallet/file.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <system_error>

#include "base/hash.hpp"
#include "text/input_limits.hpp"
#include "wallet/error.hpp"
#include "wallet/random.hpp"

namespace wallet {

namespace {

namespace fs = std::filesystem;

[[noreturn]] void fail(const std::string& what) {
    throw std::system_error{errno, std::generic_category(), what};
}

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
    fail(path.string());
}

}  // namespace

File::File(const fs::path& path, int flags, unsigned mode)
    : descriptor_{::open(path.c_str(), flags | O_CLOEXEC, mode)} {
    if (descriptor_ < 0) fail(path.string());
}

File::File(int descriptor) : descriptor_{descriptor} {
    if (descriptor_ < 0) fail("Cannot open a descriptor");
}

File::~File() { close(descriptor_); }

bool read_some(const File& file, std::size_t count, std::string& text) {
    const std::size_t before = text.size();
    text.resize(before + count);
    ssize_t got = 0;
    do {
        got = read(file.descriptor(), text.data() + before, count);
    } while (got < 0 && errno == EINTR);
    text.resize(before + static_cast<std::size_t>(got < 0 ? 0 : got));
    if (got < 0) fail("Cannot read a file");
    return got > 0;
}

void write_all(const File& file, std::string_view text) {
    while (!text.empty()) {
        const ssize_t written = write(file.descriptor(), text.data(), text.size());
        if (written < 0 && errno == EINTR) continue;
        if (written < 0) fail("Cannot write a file");
        text.remove_prefix(static_cast<std::size_t>(written));
    }
}

std::string read_file(const fs::path& path, std::size_t bytes_max) {
    const File file{path, O_RDONLY};
    std::string text;
    while (text.size() <= bytes_max && read_some(file, bytes_max + 1 - text.size(), text)) {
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
                        ('.' + path.filename().string() + '.' + base::hex(random_bytes(8)))};
    {
        const File file{temporary.path, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW, 0600};
        write_all(file, text);
        if (fsync(file.descriptor()) != 0) fail(path.string());
    }
    rename_to(temporary, path);
    const File directory{folder, O_RDONLY | O_DIRECTORY};
    if (fsync(directory.descriptor()) != 0 && errno != EINVAL) fail(folder.string());
}

}  // namespace wallet
