// SPDX-License-Identifier: Apache-2.0
#include "api/status/storage_status.hpp"

#include <algorithm>

#include "base/time_text.hpp"

namespace api {

using base::Json;

namespace {

constexpr std::int64_t kDiskWarningDays = 14;

std::string mib_rounded_up(std::int64_t bytes) {
    return std::to_string((bytes + (1 << 20) - 1) >> 20) + " MiB";
}

/// The node resumes with a quarter more than its reserve.
std::int64_t reserve_bytes(const StorageInfo& storage) { return storage.resume_bytes * 4 / 5; }

std::optional<std::string> disk_advice(const NodeInfo& info) {
    const auto& storage = info.storage;
    const auto problem = "The disk is nearly full: " + std::to_string(info.disk_free >> 20) +
                         " MiB are free. Delete files that you do not need. ";
    if (storage.is_disk_low || storage.is_disk_full)
        return problem +
               "This node serves reads, but does not mine, vote, or accept transactions and "
               "blocks. "
               "It resumes by itself when " +
               mib_rounded_up(storage.resume_bytes) + " are free.";
    if (info.disk_free < 2 * reserve_bytes(storage))
        return problem + "Otherwise the node will soon serve only reads.";
    const auto days = days_until_disk_is_full(info);
    if (!days || *days > kDiskWarningDays) return std::nullopt;
    return "The disk will be full in " +
           (*days < 2 ? "less than 2" : "about " + std::to_string(*days)) +
           " days: " + std::to_string(info.disk_free >> 20) + " MiB are free, and each day uses " +
           mib_rounded_up(info.disk_use_per_day) +
           ". The node will then serve only reads. Enlarge the disk, or find out what grows.";
}

}  // namespace

std::optional<std::int64_t> days_until_disk_is_full(const NodeInfo& info) {
    if (info.disk_use_per_day <= 0) return std::nullopt;
    return std::max<std::int64_t>(info.disk_free - reserve_bytes(info.storage), 0) /
           info.disk_use_per_day;
}

Json storage_document(const StorageInfo& storage) {
    const auto& damaged = storage.damaged_files;
    auto document = Json::object({{"base", storage.base.value},
                                  {"damaged", Json::Array(damaged.begin(), damaged.end())},
                                  {"low_disk", storage.is_disk_low || storage.is_disk_full},
                                  {"repairs", storage.repairs},
                                  {"saved", storage.saved.value},
                                  {"writing_base", storage.is_writing_base}});
    if (storage.rebuilt_percent) document.set("rebuilt_percent", *storage.rebuilt_percent);
    return document;
}

std::vector<std::string> storage_advice(const NodeInfo& info) {
    const auto& storage = info.storage;
    std::vector<std::string> sentences;
    if (storage.saver_stalled_seconds > 0)
        sentences.push_back(
            "This node hangs: the thread that saves its state has made no progress for " +
            base::duration_text(storage.saver_stalled_seconds) +
            ". The node takes no more blocks once too many are unsaved. Check that its disk "
            "answers. If it still hangs, restart it. Its blocks are safe in blocks.log.");
    if (auto text = disk_advice(info)) sentences.push_back(std::move(*text));
    if (storage.base_needs_bytes > 0)
        sentences.push_back("Free " + mib_rounded_up(storage.base_needs_bytes) +
                            " on the disk, so that the node can write a new base file. Until then "
                            "its state needs more and more space.");
    if (storage.rebuilt_percent)
        sentences.push_back(
            "This node rebuilds its state from the blocks on its disk, and has done about " +
            std::to_string(*storage.rebuilt_percent) +
            " %. Wait. If you stop the node, it continues at its next start.");
    if (!storage.damaged_files.empty())
        sentences.push_back("The file " + storage.damaged_files.front() +
                            " is damaged or missing. The node repairs it with the help of its "
                            "peers. If no peer has "
                            "the blocks, stop the node and restore the file from a backup.");
    return sentences;
}

}  // namespace api
