// SPDX-License-Identifier: Apache-2.0
#include "store/data_format.hpp"

#include <charconv>
#include <filesystem>
#include <system_error>

#include "os/whole_file.hpp"
#include "store/sector_file.hpp"

namespace store {

std::int64_t read_version_file(const std::string& path) {
    constexpr std::size_t kBytesMax = 4'096;
    std::error_code is_inaccessible;  // then this process cannot change the directory either
    if (!std::filesystem::exists(path, is_inaccessible)) return 1;
    const auto text = os::read_file(path, kBytesMax).value_or("");
    std::int64_t version = 0;
    std::from_chars(text.data(), text.data() + text.size(), version);
    if (version < 1 || text != std::to_string(version) + '\n')
        throw UnknownFormat{path +
                            " is damaged: it must contain one number. If no newer version of "
                            "jotchain has used this data directory, delete the file."};
    return version;
}

void refuse_newer_version(const std::string& path, std::int64_t found, std::int64_t supported) {
    if (found <= supported) return;
    throw UnknownFormat{"A newer version of jotchain has written " + path + ": it has version " +
                        std::to_string(found) + ", and this program supports only versions up to " +
                        std::to_string(supported) +
                        ". Nothing was changed. Install the newer version of jotchain, or restore "
                        "a backup from before the upgrade."};
}

void check_data_format(const std::string& folder) {
    const auto path = folder + '/' + kDataFormatFile;
    refuse_newer_version(path, read_version_file(path), kDataFormat);
}

void write_data_format(const std::string& folder) {
    const auto path = folder + '/' + kDataFormatFile;
    const auto text = std::to_string(kDataFormat) + '\n';
    // A node whose disk is full must start after an upgrade too.
    if (read_version_file(path) < kDataFormat && !overwrite_sector(path, text))
        os::write_file(path, text, 0600);
}

}  // namespace store
