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

/// Returns a line as release 0.4.0 writes it, with its newline.
inline std::string make_old_line(const base::Hash& key, const base::Json& content) {
    const auto entry = base::Json::object({{"content", content}, {"key", base::hex(key)}});
    const auto nonce = [&key](std::size_t size) {
        return std::string{base::view(key).substr(0, size)};
    };
    return base::hex(key) + ' ' +
           jose::encrypt_directly(base::write_json(entry), make_test_keys('k')->store, nonce) +
           '\n';
}

inline std::string make_old_value_line(const base::ValueId& id, const std::string& disclosure) {
    return make_old_line(id.hash, base::Json::object({{"disclosure", disclosure},
                                                      {"only_here", true},
                                                      {"received", 1},
                                                      {"transaction", id.hex()}}));
}

/// Its random bytes follow from the number of writes to the disk.
inline Store open_test_store(disk::MemoryDisk& disk, Store::Options options = {}, char key = 'k') {
    const auto seed = std::make_shared<base::Hash>(base::sha256(std::to_string(disk.writes())));
    const auto random_bytes = [seed](std::size_t size) {
        std::string bytes;
        while (bytes.size() < size) bytes += base::view(*seed = base::sha256(base::view(*seed)));
        return bytes.substr(0, size);
    };
    return {disk, make_test_keys(key), random_bytes, std::move(options)};
}

}  // namespace private_data
