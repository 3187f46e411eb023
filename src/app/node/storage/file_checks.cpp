// SPDX-License-Identifier: Apache-2.0
#include "node/storage/file_checks.hpp"

#include <utility>

#include "base/no_space.hpp"

namespace node {

namespace {

constexpr const char* kUncheckedFile = "unchecked";
constexpr std::chrono::milliseconds kSlowCheckPause{1'000};
constexpr std::chrono::milliseconds kFastCheckPause{5};

}  // namespace

FileChecks::FileChecks(disk::Disk& disk, chain_store::ChainStore& store, const logging::Logger& log)
    : disk_{disk}, store_{store}, log_{log}, is_hurried_{disk.exists(kUncheckedFile)} {
    if (is_hurried_) return;
    base::write_if_space([&] { static_cast<void>(disk.create(kUncheckedFile)); });
    disk.sync_folder("");
}

void FileChecks::check_if_due() {
    const auto now = std::chrono::steady_clock::now();
    if (now < next_) return;
    next_ = now + (is_hurried_ ? kFastCheckPause : kSlowCheckPause);
    if (store_.check_next_part() && std::exchange(is_hurried_, false))
        log_.write("files_checked", "compared the stored files with their checksums");
}

void FileChecks::record_clean_exit() {
    if (!is_hurried_ && store_.damage().empty()) disk_.remove(kUncheckedFile);
}

}  // namespace node
