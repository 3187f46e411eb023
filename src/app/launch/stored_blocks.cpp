// SPDX-License-Identifier: Apache-2.0
#include "launch/stored_blocks.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <system_error>

#include "client/errors.hpp"

#include "client/clock.hpp"

namespace launch {

namespace {

/// The default of `future_seconds_max`.  For earlier blocks, waiting costs less than dropping them.
constexpr std::int64_t kKeptAheadSeconds = 60;

}  // namespace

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

std::optional<std::int64_t> find_height(const std::string& home, const base::BlockId& id) {
    for (const auto& path : list_block_files(home)) {
        std::ifstream in{path};
        for (std::string line; std::getline(in, line);) {
            if (base::BlockId{base::sha256(line)} != id) continue;
            const auto token = chain::parse_block_token(line);
            if (token) return token->header.height.value;
        }
    }
    return std::nullopt;
}

std::map<base::BlockId, chain::Header> find_future_blocks(const std::string& home) {
    std::map<base::BlockId, chain::Header> found;
    for (const auto& path : list_block_files(home)) {
        std::ifstream in{path};
        for (std::string line; std::getline(in, line);)
            if (const auto token = chain::parse_block_token(line);
                token && token->header.iat.seconds > client::now().seconds + kKeptAheadSeconds)
                found.emplace(token->id, token->header);
    }
    return found;
}

}  // namespace launch
