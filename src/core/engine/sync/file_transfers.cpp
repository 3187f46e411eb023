// SPDX-License-Identifier: Apache-2.0
#include "engine/sync/file_transfers.hpp"

#include <utility>

#include "base/torrent.hpp"
#include "engine/consensus/known_blocks.hpp"

namespace engine {

using base::Fault;
using base::Refusal;

namespace {

struct HashedExport {
    wire::FileOffer file;
    std::int64_t bytes = 0;
};

base::RuleResult<HashedExport> hash_export(const ExportRequested& range,
                                           const chain::ValidBlock& tip) {
    if (range.from.value < 0 || range.to < range.from || range.to > tip.height())
        return Refusal{Fault::unknown_parent, "the best chain does not have all of these blocks"};
    base::TorrentHasher hasher;
    std::int64_t bytes = 0;
    try {
        for (auto height = range.from; height <= range.to; height = height.next()) {
            const auto text = tip.text_at(height);
            bytes += std::ssize(text);
            hasher.add(text);
        }
    } catch (const chain::BeforeSnapshot& error) {
        return Refusal{Fault::unknown_parent, error.what()};
    } catch (const ledger::DamagedFile& error) {
        return Refusal{Fault::unknown_parent, error.what()};
    }
    const std::string name{base::kExportName};
    return HashedExport{{name, hasher.id(name), range.from, range.to}, bytes};
}

}  // namespace

void FileTransfers::on(const SegmentsRestored& event) {
    for (const auto& segment : event.segments) files_.add(offer_of(segment), 0);
    connections_.send_hello_to_all();
}

void FileTransfers::on(const BlockSaved& event) {
    const auto saved = chain_.find(event.block.id);
    if (saved == nullptr) return;
    for (const auto& [file, replaced] : files_.take_saved_segments(*saved)) {
        if (replaced) outbox_.add(RemoveFile{*replaced});
        // The end of this download would remove the torrent that the node seeds.
        if (sync_.file() != nullptr && sync_.file()->offer().id == file.id) cancel_file();
        seed({file, ShareFile::Source::disk, {}}, 0);
    }
}

void FileTransfers::on(const ExportRequested& event) {
    if (pauses_.has(Pause::low_disk))
        return outbox_.reply(event.ticket, Refusal{Fault::low_disk_space});
    const auto hashed = hash_export(event, *chain_.tip());
    if (!hashed) return outbox_.reply(event.ticket, hashed.error());
    outbox_.reply(event.ticket, ExportResult{hashed->file});
    seed({hashed->file, ShareFile::Source::chain, chain_.tip()}, hashed->bytes);
}

void FileTransfers::on(const DownloadProgress& event) {
    if (auto* file = sync_.file()) file->bytes_arrived(event.bytes, now_);
}

void FileTransfers::on(const DownloadFailed& event) {
    if (const auto* file = sync_.file(); file != nullptr && file->offer().id == event.id)
        end_failed_file();
}

void FileTransfers::on(FileBlock event) {
    auto* file = sync_.file();
    const bool is_download = event.download.has_value();
    if (is_download && (file == nullptr || file->offer().id != *event.download)) return;
    if (file_check_.has_failed()) return;  // the rest of an invalid file
    const auto id = event.block.token.id;
    const auto height = event.block.token.header.height;
    if (is_download) file->block_read(now_);
    if (is_before_snapshot(chain_, height)) return file_check_.skip();
    const bool is_other_network = height.value == 0 && id != chain_.genesis()->id();
    const auto old_tip = chain_.tip();
    const auto added = is_other_network ? base::RuleResult<void>{Fault::wrong_chain}
                                        : updates_.add_block(std::move(event.block), {});
    if (!added && is_download) return refuse_file(added.error());
    if (!added) return file_check_.fail(added.error());
    if (const auto block = chain_.find(id))
        file_check_.add(*block);
    else
        file_check_.add(chain_.tip()->summary_at(height));
    if (is_download && chain_.tip() != old_tip) sync_.tip_advanced(file->from(), now_);
}

void FileTransfers::on(const FileEnd& event) {
    const auto* download = sync_.file();
    if (event.download && (download == nullptr || download->offer().id != *event.download)) return;
    const auto check = std::exchange(file_check_, {});
    const auto file = check.finish(event);
    if (!event.download) {
        if (!file) return outbox_.log(describe_invalid_on_disk(event.name, file.fault()));
        if (check.is_complete()) seed({*file, ShareFile::Source::disk, {}}, event.bytes);
        return;
    }
    if (!file) return refuse_file(file.error());
    // Otherwise the node would download the file again, because its offer still looks useful.
    const bool has_failed = chain_.tip()->height() < download->offer().last;
    sync_.end_file(has_failed);
    if (check.is_complete() && files_.wants_download(*file))
        return seed({*file, ShareFile::Source::download, {}}, event.bytes);
    outbox_.add(RemoveFile{*event.download});
    // Peers offer the next segments when they learn the new height.
    connections_.send_hello_to_all();
}

void FileTransfers::pauses_changed() {
    if (pauses_.has(Pause::low_disk) && sync_.is_downloading_file()) cancel_file();
}

void FileTransfers::tick() {
    auto* file = sync_.file();
    if (file == nullptr) return;
    if (pauses_.stops_downloads()) file->extend_deadlines(now_);
    if (!file->is_stuck(now_)) return;
    outbox_.add(RemoveFile{file->offer().id});
    end_failed_file();
}

void FileTransfers::describe(View& view) const {
    view.is_downloading = sync_.is_downloading_file();
    view.files = files_.list(*chain_.tip());
}

void FileTransfers::seed(ShareFile file, std::int64_t bytes) {
    files_.add(file.file, bytes);
    outbox_.add(std::move(file));
    connections_.send_hello_to_all();
}

void FileTransfers::cancel_file() {
    outbox_.add(RemoveFile{sync_.end_file(false).offer().id});
    file_check_ = {};
}

void FileTransfers::refuse_file(const Refusal& why) {
    const auto refused = *sync_.file();
    outbox_.add(RemoveFile{refused.offer().id});
    outbox_.remember_refusal(why, "file " + refused.offer().name);
    if (!chain::may_pass_later(why.fault)) connections_.disconnect(refused.from(), why);
    end_failed_file();
}

void FileTransfers::end_failed_file() {
    const auto failed = sync_.end_file(true);
    file_check_ = {};
    connections_.remove_offer(failed.offer());
}

}  // namespace engine
