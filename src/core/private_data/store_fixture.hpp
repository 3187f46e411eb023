// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <string>

#include "disk/memory_disk.hpp"
#include "private_data/store.hpp"

namespace private_data {

inline std::shared_ptr<const jose::DataKeys> make_test_keys(char letter) {
    const std::string key(32, letter);
    return std::shared_ptr<const jose::DataKeys>{
        new jose::DataKeys{jose::Secret{key}, jose::Secret{key}}};
}

/// Its random bytes follow from the number of writes to the disk.
inline Store open_test_store(disk::MemoryDisk& disk, Store::Options options = {}, char key = 'k') {
    const auto seed = std::make_shared<base::Hash>(base::sha256(std::to_string(disk.writes())));
    const auto random_bytes = [seed](std::size_t size) {
        return std::string{base::view(*seed = base::sha256(base::view(*seed))).substr(0, size)};
    };
    return {disk, make_test_keys(key), random_bytes, std::move(options)};
}

}  // namespace private_data
