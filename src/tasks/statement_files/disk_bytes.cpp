// SPDX-License-Identifier: Apache-2.0
#include "statement_files/disk_bytes.hpp"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <system_error>

#include "archive/zip.hpp"

namespace statement_files {

namespace {

std::string read_exactly(int descriptor, const std::string& name, std::uint64_t offset,
                         std::size_t count) {
    std::string bytes(count, '\0');
    for (std::size_t done = 0; done < count;) {
        const auto got =
            ::pread(descriptor, &bytes[done], count - done, static_cast<off_t>(offset + done));
        if (got == 0) throw archive::Error{"it has changed while it was read"};
        if (got < 0 && errno != EINTR)
            throw std::system_error{errno, std::generic_category(), name + " cannot be read"};
        done += static_cast<std::size_t>(std::max<ssize_t>(got, 0));
    }
    return bytes;
}

std::uint64_t require_size(const client::InputFile& file) {
    const auto size = file.check_size({archive::kZipBytesMax, "a statement"});
    if (!size)
        throw client::UsageError{"A statement cannot be read from a pipe. Save it as a file."};
    return *size;
}

}  // namespace

DiskInput::DiskInput(const client::InputFile& file) : file_{file}, size_{require_size(file)} {}

std::string DiskInput::read(std::uint64_t offset, std::size_t count) const {
    return read_exactly(file_.descriptor(), file_.name(), offset, count);
}

std::string DiskOutput::read(std::uint64_t offset, std::size_t count) const {
    return read_exactly(file_.descriptor(), path_, offset, count);
}

void DiskOutput::write(std::uint64_t offset, std::string_view bytes) {
    file_.write_at(offset, bytes);
    size_ = std::max(size_, offset + bytes.size());
}

}  // namespace statement_files
