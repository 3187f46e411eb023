// SPDX-License-Identifier: Apache-2.0
#include "os/file.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>

namespace os {

void throw_errno(const std::string& what) {
    throw std::system_error{errno, std::generic_category(), what};
}

File::File(const std::filesystem::path& path, int flags, unsigned mode)
    : descriptor_{::open(path.c_str(), flags | O_CLOEXEC, mode)} {
    if (descriptor_ < 0) throw_errno(path.string());
}

File::File(int descriptor) : descriptor_{descriptor} {
    if (descriptor_ < 0) throw_errno("Cannot open a descriptor");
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
    if (got < 0) throw_errno("Cannot read a file");
    return got > 0;
}

void write_all(const File& file, std::string_view text) {
    while (!text.empty()) {
        const ssize_t written = write(file.descriptor(), text.data(), text.size());
        if (written < 0 && errno == EINTR) continue;
        if (written < 0) throw_errno("Cannot write a file");
        text.remove_prefix(static_cast<std::size_t>(written));
    }
}

}  // namespace os
