// SPDX-License-Identifier: Apache-2.0
#include "store/api_key.hpp"

#include <cstdio>
#include <fstream>

#include "api/access/credentials.hpp"
#include "base/hash.hpp"
#include "os/whole_file.hpp"
#include "store/data_dir.hpp"

namespace store {

ApiKey::ApiKey(const std::string& home, const std::string& random_bytes)
    : path_{home + "/api.key"}, text_{base::hex(random_bytes)} {
    remove_file();
}

void ApiKey::write_file() const { os::write_file(path_, text_ + '\n', 0600); }

void ApiKey::remove_file() const { std::remove(path_.c_str()); }

std::optional<std::string> find_api_key(const std::string& home, const std::string& origin) {
    // A node writes the key last, and this function reads it first.  So a restart in between cannot
    // combine the new key with the old address.
    std::string key;
    std::string url;
    if (!std::getline(std::ifstream{home + "/api.key"}, key)) return std::nullopt;
    std::getline(std::ifstream{home + "/api.url"}, url);
    const auto own = api::parse_origin(url);
    if (!own || own->text != origin || !find_lock_owner(home)) return std::nullopt;
    return key;
}

}  // namespace store
