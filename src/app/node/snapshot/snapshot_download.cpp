// SPDX-License-Identifier: Apache-2.0
#include "node/snapshot/snapshot_download.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <filesystem>

#include "ledger/base_writer.hpp"

namespace node {

namespace {

constexpr std::chrono::seconds kSnapshotStall{60};
/// Without a lowest rate, a peer could stretch a download over weeks.
constexpr std::int64_t kSnapshotKibPerSecondMin = 64;

ledger::ExpectedBase expected_base(const chain::BlockToken& block) {
    return {block.header.height, block.id, block.header.state_root, block.header.ledger_root};
}

}  // namespace

SnapshotDownload::SnapshotDownload(const Options& options, swarm::TorrentSwarm& torrents,
                                   const chain::ProvenSnapshot& snapshot, std::string folder,
                                   wire::PeerId from)
    : options_{options},
      torrents_{torrents},
      disk_{options.home},
      file_{snapshot.file()},
      folder_{std::move(folder)},
      checker_{expected_base(snapshot.token()), static_cast<std::uint64_t>(file_.bytes)} {
    // The validation of the history writes a second base of the same size.
    const auto needed_mib = (2 * file_.bytes >> 20) + 1 + options.disk_reserve;
    const auto free_mib = static_cast<std::int64_t>(disk_.free_bytes() >> 20U);
    if (needed_mib > free_mib)
        throw UnusableSnapshot{fmt::format("It needs {} MiB in {}, but only {} MiB are free.",
                                           needed_mib, options.home, free_mib)};
    disk_.create_folder(folder_);
    torrents_.fetch({file_.torrent, chain::snapshot_name(file_.height),
                     options.home + '/' + folder_, "", static_cast<std::size_t>(file_.bytes),
                     from});
}

SnapshotDownload::~SnapshotDownload() {
    // The peer may have named the torrent of another file, which this node must go on seeding.
    torrents_.cancel(file_.torrent);
    const auto folder = options_.home + '/' + folder_ + '/';
    if (torrents_.fetch_from_end(file_.torrent, 0).path.starts_with(folder))
        torrents_.forget(file_.torrent);
    std::error_code ignored;  // libtorrent may still write to the folder
    std::filesystem::remove_all(folder, ignored);
}

void SnapshotDownload::observe(const wire::SwarmEvent& event) {
    const auto* failed = std::get_if<wire::FetchFailed>(&event);
    if (failed != nullptr && failed->id == file_.torrent)
        throw UnusableSnapshot{"The download failed: " + failed->reason + '.'};
    const auto* fetched = std::get_if<wire::FileFetched>(&event);
    if (fetched != nullptr && fetched->folder.ends_with(folder_)) is_on_disk_ = true;
}

bool SnapshotDownload::check_next_part() {
    if (is_accepted_) return false;
    const auto end = torrents_.fetch_from_end(file_.torrent, checked_);
    // The peer may have named the torrent of the genesis file.
    const bool is_ours = end.path.starts_with(options_.home + '/' + folder_ + '/');
    if (is_ours && end.file_bytes != file_.bytes)
        throw UnusableSnapshot{"The file does not have the length that the peer has stated."};
    if (!is_ours || end.bytes <= checked_ || !map_file(end.path)) {
        check_speed();
        return false;
    }
    checked_ = end.bytes;
    const auto verdict = checker_.check(checked_end());
    if (verdict == ledger::BaseChecker::Verdict::refused) throw UnusableSnapshot{checker_.reason()};
    is_accepted_ = verdict == ledger::BaseChecker::Verdict::accepted;
    last_progress_ = Clock::now();
    return true;
}

/// Returns false while libtorrent moves the file.
bool SnapshotDownload::map_file(const std::string& full_path) {
    if (mapping_ != nullptr) return true;
    const auto file = disk_.open(full_path.substr(options_.home.size() + 1));
    if (file == nullptr || file->size() != static_cast<std::uint64_t>(file_.bytes)) return false;
    mapping_ = file->map(file->size());
    return true;
}

void SnapshotDownload::check_speed() const {
    auto kib_per_second = kSnapshotKibPerSecondMin;
    if (options_.download_limit > 0)
        kib_per_second = std::min(kib_per_second, (options_.download_limit + 3) / 4);
    const auto expected = started_ + std::chrono::seconds{checked_ / 1'024 / kib_per_second};
    if (Clock::now() > std::min(expected, last_progress_) + kSnapshotStall)
        throw UnusableSnapshot{"The file arrives too slowly."};
}

std::string_view SnapshotDownload::checked_end() const {
    return {mapping_.get() + (file_.bytes - checked_), static_cast<std::size_t>(checked_)};
}

std::string SnapshotDownload::path() const {
    return folder_ + '/' + chain::snapshot_name(file_.height);
}

ledger::State SnapshotDownload::state() const {
    return ledger::state_of_base(checked_end(), mapping_);
}

}  // namespace node
