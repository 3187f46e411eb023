// SPDX-License-Identifier: Apache-2.0
#include "backup/requested_run.hpp"

#include <filesystem>

#include "backup/scheduled.hpp"
#include "client/home_owner.hpp"
#include "os/whole_file.hpp"
#include "store/file_names.hpp"

namespace backup {

namespace {

constexpr const char* kRunRequestFile = "/backup.once";

}  // namespace

void request_run(const std::string& home) {
    const client::ActingAsOwner owner{home};
    os::write_file(owner.home() + kRunRequestFile, "", 0600);
}

bool is_run_requested(const std::string& home) {
    return std::filesystem::exists(home + kRunRequestFile);
}

bool take_requested_run(const std::string& home) {
    if (!is_run_requested(home)) return false;
    std::filesystem::remove(home + kRunRequestFile);
    if (std::filesystem::exists(home + '/' + store::kGenesisFile)) return true;
    check_place(home);
    return false;
}

}  // namespace backup
