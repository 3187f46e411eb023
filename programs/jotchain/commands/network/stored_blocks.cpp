// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/network/stored_blocks.hpp"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "client/errors.hpp"

namespace programs {

std::vector<std::string> list_block_files(const std::string& home) {
    std::vector<std::string> paths;
    std::error_code is_missing;
    for (const auto& file : std::filesystem::directory_iterator{home + "/segments", is_missing})
        if (file.path().extension() == ".txt") paths.push_back(file.path().string());
    std::ranges::sort(paths, std::greater{});
    paths.insert(paths.begin(), {home + "/registration_blocks.txt", home + "/blocks.log"});
    return paths;
}

store::DataDir lock_data_dir(const std::string& home) {
    try {
        return store::DataDir{home};
    } catch (const std::system_error&) {
        throw;
    } catch (const std::runtime_error&) {
        throw client::UsageError{"The node in " + home +
                                 " is running. Stop it first with `jotchain stop --home " + home +
                                 "`."};
    }
}

}  // namespace programs
