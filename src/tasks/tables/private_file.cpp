// SPDX-License-Identifier: Apache-2.0
#include "tables/private_file.hpp"

#include <cstdint>
#include <filesystem>

#include "base/hash.hpp"
#include "client/errors.hpp"
#include "client/files/earlier_output.hpp"
#include "client/files/partial_file.hpp"
#include "os/random.hpp"
#include "os/whole_file.hpp"

namespace tables {

using namespace client;

void write_private_file(const std::string& path, std::string_view text) {
    const auto status = std::filesystem::symlink_status(path);
    if (std::filesystem::exists(status) && !std::filesystem::is_regular_file(status))
        throw UsageError{path + " exists and is not a regular file. Choose another name."};
    const auto temporary = path + '.' + base::hex(os::random_bytes(8));
    try {
        os::write_file(path, text, 0600, temporary);
    } catch (const std::system_error& error) {
        throw std::system_error{error.code(), path + " cannot be written"};
    }
}

void write_export_file(const std::string& path, bool force,
                       const std::function<void(const ByteSink&)>& write) {
    const PartialFile file{path, 0600};
    std::uint64_t size = 0;
    std::string start;
    write([&](std::string_view bytes) {
        start += bytes.substr(0, kOutputStartBytes - start.size());
        file.write_at(size, bytes);
        size += bytes.size();
    });
    file.complete(force || may_replace(path, start));
}

}  // namespace tables
