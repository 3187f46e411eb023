// SPDX-License-Identifier: Apache-2.0
#include "node/snapshot/base_seeds.hpp"

#include <algorithm>
#include <thread>

#include "base/torrent.hpp"
#include "chain/snapshot_offer.hpp"
#include "store/system_disk.hpp"

namespace node {

using chain_store::OfferedBase;

namespace {

constexpr const char* kBaseTorrentsFolder = "state/torrents";
constexpr std::size_t kBaseHashStepBytes = 1 << 20;
constexpr std::chrono::minutes kBaseSeedRetry{10};

std::string cached_torrent_name(const OfferedBase& base) { return base.block.hex(); }

}  // namespace

std::optional<std::vector<chain::SnapshotFile>> BaseSeeds::update(
    const std::vector<OfferedBase>& bases) {
    const auto now = std::chrono::steady_clock::now();
    if (!job_.valid()) {
        if (bases == wanted_ && (seeded_.size() == wanted_.size() || now < next_retry_))
            return std::nullopt;
        wanted_ = bases;
        next_retry_ = now + kBaseSeedRetry;
        job_ = std::async(std::launch::async, [this] { seed_all(); });
    }
    if (job_.wait_for(std::chrono::seconds{0}) != std::future_status::ready) return std::nullopt;
    job_.get();
    torrents_.announce_snapshot(!seeded_.empty());
    if (!seeded_.empty()) {
        const auto& newest = seeded_.front();
        log_.write(
            "snapshot_shared",
            "New nodes can download the snapshot of block " + std::to_string(newest.height.value) +
                '.',
            base::Json::object({{"height", newest.height.value}, {"id", newest.torrent.hex()}}));
    }
    return seeded_;
}

void BaseSeeds::seed_all() {
    for (const auto& file : std::exchange(seeded_, {}))
        if (std::ranges::find(wanted_, file.height, &OfferedBase::height) == wanted_.end())
            torrents_.forget(file.torrent);
    store::SystemDisk home{home_};
    for (const auto& base : wanted_) {
        try {
            for (const auto& name : home.list(kBaseTorrentsFolder))
                if (std::ranges::find(wanted_, name, cached_torrent_name) == wanted_.end())
                    home.remove(disk::join(kBaseTorrentsFolder, name));
            seeded_.push_back(seed(base));
        } catch (const std::exception& error) {
            // The store may have deleted the file for a newer one.
            if (is_stopping_ || !home.exists(base.path)) continue;
            log_.write("snapshot_not_shared",
                       base.path + " cannot be offered to new nodes: " + error.what() +
                           ". The node tries again in ten minutes.",
                       base::Json::object(), logging::Level::warning);
        }
    }
}

chain::SnapshotFile BaseSeeds::seed(const OfferedBase& base) const {
    const auto torrent = load_torrent(base);
    const auto metadata = base::read_torrent(torrent);
    if (!metadata) throw std::runtime_error{"its torrent is too large"};
    torrents_.share({metadata->name, home_ + '/' + disk::folder_of(base.path), torrent});
    while (!is_stopping_ && torrents_.is_encrypting(metadata->v2.value()))
        std::this_thread::sleep_for(std::chrono::milliseconds{50});
    return {base.height, metadata->v2.value(), metadata->length};
}

/// The cached file begins with the SHA-256 hash of the rest.
std::string BaseSeeds::load_torrent(const OfferedBase& base) const {
    constexpr std::size_t kBytesMax = 16 << 20;
    store::SystemDisk home{home_};
    const auto path = disk::join(kBaseTorrentsFolder, cached_torrent_name(base));
    const auto cached = disk::read_file(home, path, kBytesMax).value_or("");
    auto torrent = cached.substr(std::min(cached.size(), sizeof(base::Hash)));
    if (cached.starts_with(base::view(base::sha256(torrent)))) return torrent;
    torrent = hash_file(base);
    home.create_folder(kBaseTorrentsFolder);
    disk::replace_file(home, path, std::string{base::view(base::sha256(torrent))} + torrent);
    return torrent;
}

std::string BaseSeeds::hash_file(const OfferedBase& base) const {
    store::SystemDisk home{home_};
    const auto file = home.open(base.path);
    const auto size = file == nullptr ? 0 : file->size();
    if (size == 0) throw std::runtime_error{"the file is missing or empty"};
    if (size > chain::kSnapshotBytesMax) throw std::runtime_error{"the file is too large"};
    base::TorrentBuilder torrent{size, base::TorrentBuilder::Versions::only_v2};
    for (std::uint64_t at = 0; at < size; at += kBaseHashStepBytes) {
        if (is_stopping_) throw std::runtime_error{"the node stops"};
        torrent.add(file->read_at(at, kBaseHashStepBytes));
    }
    return torrent.v2(chain::snapshot_name(base.height)).text;
}

}  // namespace node
