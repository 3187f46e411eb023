// SPDX-License-Identifier: Apache-2.0
#include "attachments/inventory.hpp"

#include <algorithm>
#include <utility>

#include "private_data/values.hpp"

namespace attachments {

namespace {

constexpr std::int64_t kHourSeconds = std::int64_t{60} * 60;
/// A block that has named a file is final or abandoned when a block that is this much later is
/// final.
constexpr std::int64_t kClaimSeconds = 24 * kHourSeconds;
constexpr std::int64_t kScrubSeconds = 30 * kClaimSeconds;
constexpr std::int64_t kScrubBytesPerSecond = 1 << 20;

/// Returns true if a final block keeps the file.
bool is_permanent(const FileRow& row) {
    return row.is_named && !row.is_erased && row.expires == kNever;
}

void keep_until(FileRow& row, std::int64_t time) {
    if (!is_permanent(row))
        row.expires = row.expires == kNever ? time : std::max(row.expires, time);
}

}  // namespace

FileIndex::Total count_stored(const std::array<FileIndex::Total, kFileKinds>& totals) {
    using enum FileKind;
    FileIndex::Total sum;
    for (const auto kind : {unclaimed, saved, only_here, cached}) {
        sum.files += totals.at(std::to_underlying(kind)).files;
        sum.bytes += totals.at(std::to_underlying(kind)).bytes;
    }
    return sum;
}

Inventory::Inventory(const FileOptions& options, FileIndex& index, Workers& workers,
                     const logging::Logger& log, std::function<void(const FileId&)> on_lost)
    : options_{options},
      folder_{options.home},
      index_{index},
      workers_{workers},
      log_{log},
      on_lost_{std::move(on_lost)} {}

void Inventory::add_naming(const Naming& naming, bool is_wanted) {
    const auto& file = naming.value.file;
    const auto id = file.torrent();
    const auto before = index_.find(id);
    auto row = before.value_or(FileRow{file});
    if (naming.is_final) {
        row.expires = kNever;
        row.is_public = row.is_public || !naming.secret;
        if (naming.secret) index_.add_secret({*naming.secret, id}, naming.value.digest);
    } else {
        keep_until(row, now_ + kClaimSeconds);
    }
    row.is_named = true;
    row.is_erased = false;
    row.is_wanted = row.is_wanted || is_wanted;
    if (!before) row.is_stored = folder_.contains(file);
    if (row != before) index_.put(row, now_);
}

bool Inventory::add_upload(const FileId& file, const std::string& uploader) {
    if (!folder_.contains(file)) return false;
    auto row = index_.find(file.torrent()).value_or(FileRow{file});
    if (row.is_erased) row = {file};
    keep_until(row, now_ + options_.upload_seconds);
    row.is_stored = row.is_wanted = true;
    row.was_stored = false;
    row.uploader = uploader;
    row.checked = now_;
    index_.put(row, now_);
    return true;
}

std::optional<FileRow> Inventory::add_download(const FileId& file) {
    auto row = index_.find(file.torrent());
    if (!row || row->is_erased) {
        folder_.remove(file);
        return std::nullopt;
    }
    if (std::exchange(row->was_stored, false))
        log_.write("file_repaired", "The attached file " + file.name() + " is repaired.");
    if (!options_.key) {  // No member confirms anything to this node, and its cache must not last.
        row->keeper = "peers";
        row->confirmed = kNever / 2;
    }
    row->is_stored = true;
    row->checked = now_;
    index_.put(*row, now_);
    return row;
}

void Inventory::compare_with_folder(FileRow& row) {
    if (row.is_erased || row.is_stored == folder_.contains(row.file)) return;
    if (row.is_stored) {
        note_damage(row.file);
        row.is_stored = false;
        row = index_.find(row.file.torrent()).value_or(row);
        return;
    }
    row.is_stored = true;
    row.checked = 0;
    index_.put(row, now_);
}

bool Inventory::list_folder() {
    constexpr std::size_t kListedFilesMin = 256;
    const auto setting = index_.setting("listed");
    auto next = setting.empty() ? 0 : std::stoi(setting);
    if (next == kSubfolders) return false;
    for (std::size_t count = 0; next < kSubfolders && count < kListedFilesMin; ++next)
        for (const auto& file : folder_.list(next)) {
            ++count;
            auto row = index_.find(file.torrent()).value_or(FileRow{file});
            keep_until(row, now_ + options_.upload_seconds);
            compare_with_folder(row);
        }
    index_.set("listed", std::to_string(next));
    return true;
}

void Inventory::delete_bytes(FileRow& row) {
    if (std::exchange(row.was_stored, false) || row.is_stored) folder_.remove(row.file);
    if (std::exchange(row.is_stored, false)) on_lost_(row.file);
}

/// It goes by the time of the final block, so a node that was offline deletes nothing that a block
/// has named meanwhile.
bool Inventory::expire(const chain::ValidBlock& final) {
    auto rows = index_.list_expired(final.header().iat.seconds);
    for (auto& row : rows) {
        delete_bytes(row);
        index_.erase(row.file);
    }
    return !rows.empty();
}

bool Inventory::erase_private(const chain::ValidBlock& tip, const chain::ValidBlock& final) {
    const auto secrets = index_.list_due_secrets(now_);
    for (const auto& secret : secrets) {
        const auto value = tip.digests.find(secret.id);
        if (!value || !value->removed) {
            index_.postpone(secret, kNever);
        } else if (value->removed->seconds > now_) {
            index_.postpone(secret, value->removed->seconds);  // an erasure makes it due again
        } else if (!private_data::must_delete(secret.id, {}, tip, final, {now_})) {
            const auto left = value->removed->seconds + tip.params().private_keep_seconds - now_;
            index_.postpone(secret, now_ + std::clamp<std::int64_t>(left, 1, kHourSeconds));
        } else if (auto row = index_.find(secret.file);
                   index_.erase_secret(secret) && row && !row->is_public) {
            delete_bytes(*row);
            FileRow erased{.file = row->file, .is_named = true, .is_erased = true};
            index_.put(erased, now_);
        }
    }
    return !secrets.empty();
}

void Inventory::note_damage(const FileId& file) {
    auto row = index_.find(file.torrent());
    if (!row || !row->is_stored) return;
    on_lost_(file);
    if (!row->is_named) {
        folder_.remove(file);
        index_.erase(file);
        return;
    }
    log_.write("file_damaged",
               "The attached file " + file.name() +
                   " is damaged or missing. The node fetches it again from another member.",
               base::Json::object(), logging::Level::warning);
    folder_.set_aside(file);
    row->is_stored = false;
    row->was_stored = true;
    index_.put(*row, now_);
}

void Inventory::hash_later(const FileId& file, TorrentVersion version, UseTorrent use) {
    const auto lane = file.bytes < kLargeFileBytes ? Workers::Lane::quick : Workers::Lane::slow;
    workers_.run(lane,
                 [this, folder = folder_, file, version,
                  use = std::move(use)](const std::stop_token& stop) -> Workers::Result {
                     try {
                         const auto torrent = folder.hash(file, version, stop);
                         if (torrent) folder.save_torrent(file, version, *torrent);
                         return [this, file, use, torrent] {
                             use(torrent);
                             if (!torrent) note_damage(file);
                         };
                     } catch (const std::exception&) {
                         return [use] { use(std::nullopt); };  // that says nothing about the file
                     }
                 });
}

void Inventory::make_torrent(const FileId& file, TorrentVersion version, UseTorrent use) {
    if (const auto saved = folder_.saved_torrent(file, version))
        use(saved);
    else
        hash_later(file, version, std::move(use));
}

void Inventory::check(const FileId& file) {
    if (!checking_.insert(file.torrent()).second) return;
    hash_later(file, TorrentVersion::v2, [this, file](const auto& /*torrent*/) {
        checking_.erase(file.torrent());
        auto row = index_.find(file.torrent());
        if (!row) return;
        row->checked = now_;
        index_.put(*row, now_);
    });
}

void Inventory::scrub() {
    if (now_ < next_scrub_) return;
    const auto row = index_.find_longest_unchecked();
    if (!row || now_ - row->checked < kScrubSeconds) return;
    next_scrub_ = now_ + 1 + (row->file.bytes / kScrubBytesPerSecond);
    check(row->file);
}

std::vector<Inventory::Room> Inventory::reservations() {
    std::erase_if(reservations_, [](const auto& weak) { return weak.expired(); });
    std::vector<Room> rooms;
    for (const auto& weak : reservations_)
        if (auto room = weak.lock()) rooms.push_back(std::move(room));
    return rooms;
}

std::int64_t Inventory::count_lacking_bytes(std::int64_t bytes) {
    for (const auto& room : reservations()) bytes += room->bytes;
    return std::max(count_stored(index_.totals()).bytes + bytes - options_.quota_bytes,
                    bytes + options_.free_bytes_min - folder_.free_bytes());
}

bool Inventory::has_room(std::int64_t bytes) {
    return count_lacking_bytes(bytes) <=
           index_.totals().at(std::to_underlying(FileKind::cached)).bytes;
}

Inventory::Room Inventory::reserve(std::int64_t bytes, const std::string& uploader) {
    if (!has_room(bytes)) return nullptr;
    for (auto lacking = count_lacking_bytes(bytes); lacking > 0;) {
        auto row = index_.find_oldest(FileKind::cached);
        if (!row) return nullptr;
        settle(*row, now_);  // its other copy may no longer count
        if (row->kind == FileKind::cached) {
            delete_bytes(*row);
            lacking -= row->file.bytes;
        }
        index_.put(*row, now_);
    }
    auto room = std::make_shared<const Reservation>(Reservation{uploader, bytes});
    reservations_.push_back(room);
    return room;
}

}  // namespace attachments
