// SPDX-License-Identifier: Apache-2.0
#include "store/config_location.hpp"

#include <filesystem>

namespace store {

namespace {

/// Also true for a file that cannot be examined, and for a broken link.  The node must then report
/// the error, and not start with other settings.
bool may_exist(const std::string& path) {
    std::error_code ignored;
    return std::filesystem::symlink_status(path, ignored).type() !=
           std::filesystem::file_type::not_found;
}

}  // namespace

bool is_service_home(const std::string& home) {
    std::error_code ignored;
    const auto path = std::filesystem::absolute(home, ignored) / "";
    return path.lexically_normal() == std::filesystem::path{kServiceHome} / "" ||
           std::filesystem::equivalent(home, kServiceHome, ignored);
}

std::string find_config_file(const std::string& home) {
    auto own = (std::filesystem::path{home} / "jotchain.toml").string();
    if (may_exist(own)) return own;
    return is_service_home(home) && may_exist(kServiceConfigFile) ? kServiceConfigFile : "";
}

}  // namespace store
