// SPDX-License-Identifier: Apache-2.0
#include "node/storage/segment_repair.hpp"

#include <algorithm>
#include <filesystem>
#include <limits>

namespace node {

namespace {

constexpr std::int64_t kRunningRepairsMax = 8;
constexpr std::chrono::seconds kRepairRetry{30};

}  // namespace

SegmentRepair::SegmentRepair(const std::string& home, swarm::TorrentSwarm& torrents,
                             const logging::Logger& log)
    : folder_{home + "/repair"}, torrents_{torrents}, log_{log} {
    std::error_code ignored;
    std::filesystem::remove_all(folder_, ignored);
}

void SegmentRepair::update(const std::vector<chain_store::Damage>& damaged) {
    auto before = std::exchange(downloads_, {});
    for (const auto& [path, segment] : damaged) {
        if (!segment || downloads_.insert(before.extract(segment->id)).inserted) continue;
        downloads_.emplace(segment->id, Download{*segment});
        torrents_.forget(segment->id);
        log_.write("damaged",
                   path + " is damaged or missing. The node downloads it from its peers.",
                   base::Json::object({{"file", path}}), logging::Level::warning);
    }
    auto running = std::ranges::count_if(
        downloads_, [](const auto& entry) { return !entry.second.folder.empty(); });
    const auto now = std::chrono::steady_clock::now();
    for (auto& [id, download] : downloads_)
        if (download.folder.empty() && now >= download.not_before && running++ < kRunningRepairsMax)
            begin(download);
}

void SegmentRepair::begin(Download& download) {
    const auto& segment = download.segment;
    download.folder = folder_ + '/' + std::to_string(++count_);
    torrents_.forget(segment.id);
    // The info-hash determines the length of the file.
    torrents_.fetch({segment.id,
                     chain::segment_name(segment.number),
                     download.folder,
                     "",
                     std::numeric_limits<std::size_t>::max(),
                     {}});
}

std::optional<FetchedSegment> SegmentRepair::observe(const wire::SwarmEvent& event) {
    const auto* failed = std::get_if<wire::FetchFailed>(&event);
    const auto* fetched = std::get_if<wire::FileFetched>(&event);
    if (failed == nullptr && fetched == nullptr) return std::nullopt;
    const auto found = downloads_.find(failed != nullptr ? failed->id : fetched->id);
    if (found == downloads_.end()) return std::nullopt;
    auto& download = found->second;
    const auto folder = std::exchange(download.folder, {});
    download.not_before = std::chrono::steady_clock::now() + kRepairRetry;
    if (failed != nullptr)
        log_.write("log", failed->name + " cannot be downloaded: " + failed->reason +
                              ". The node will try again.");
    if (fetched == nullptr || fetched->folder != folder) return std::nullopt;
    torrents_.forget(fetched->id);
    return FetchedSegment{download.segment, folder + '/' + fetched->name};
}

}  // namespace node
