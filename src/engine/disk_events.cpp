// SPDX-License-Identifier: Apache-2.0
// The events about files: what a node reads at its start, saves, exports and downloads.
#include <algorithm>
#include <utility>

#include "base/torrent.hpp"
#include "engine/engine.hpp"
#include "engine/known_blocks.hpp"

namespace engine {

using base::Fault;
using base::Refusal;

namespace {

std::string not_accepted(const std::string& what, Fault fault) {
    return what + " is on the disk, but is not valid: rule " +
           std::string{base::rule(fault).number} + ' ' + std::string{base::rule(fault).name};
}

/// Returns true if a block that is too old for `find_entry` may contain the transaction.
bool may_be_in_old_block(const std::string& token, const chain::ValidBlock& tip,
                         ledger::ValidationCache& cache) {
    const auto tx = ledger::parse_tx(token);
    if (!tx || tip.entries.first_height().value <= 1) return false;
    const auto sender = cache.wallets.find_by_key(tip.state, tx->jws.kid);
    // A wallet that has replaced its key is no longer found.
    return sender == nullptr || tx->seq <= ledger::last_seq(tip.state, sender->id).seq;
}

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

void Engine::on(BlockRestored event) {
    const auto& token = event.block.token;
    const auto name = "block " + std::to_string(token.header.height.value);
    if (token.id == chain_.genesis()->id() || is_archived(chain_, token.header.height) ||
        has_outdated_parent(chain_, token.header))
        return;
    if (chain_.find(token.header.prev) == nullptr) return detached_.add(std::move(event.block));
    if (const auto added = add_block(std::move(event.block), {.from_disk = true}); !added)
        log(not_accepted(name, added.fault()));
}

void Engine::on(const TransactionRestored& event) {
    const base::EntryId id{base::sha256(event.token)};
    if (chain_.tip()->find_entry(id) != nullptr) return;
    // A sender who is told that a transaction is lost sends its actions a second time.
    if (!event.was_lost && may_be_in_old_block(event.token, *chain_.tip(), cache_)) return;
    // The block log may have brought the transaction back already, with the original reason.
    if (std::ranges::count(*lost_.all(), id, &LostTransaction::id) > 0) return;
    // Otherwise each start would keep it for another week.
    const auto tx = ledger::parse_tx(event.token);
    if (event.height && tx && tx->exp.seconds + kLostSeconds < now_.seconds) return;
    if (event.height) lost_.block_reverted(id, *event.height);
    auto outcome = pool_.add(event.token, now_, cache_);
    std::vector<RemovedTransaction> removed;
    if (auto* refusal = std::get_if<Refusal>(&outcome))
        removed.push_back({event.token, std::move(*refusal)});
    else if (auto* receipt = std::get_if<ledger::Receipt>(&outcome))
        removed.push_back({event.token, std::move(*receipt)});
    keep_lost(std::move(removed), *chain_.tip());
}

void Engine::on(const SegmentsRestored& event) {
    for (const auto& segment : event.segments) files_.add(offer_of(segment), 0);
    for (const auto peer : peers_.all()) send_hello(peer);
}

void Engine::on(const BlockSaved& event) {
    chain_.use_saved(event.block);
    pool_.use_copy_of_tip(chain_.tip());
    if (const auto saved = chain_.find(event.block.id)) seed_saved_segments(*saved);
}

void Engine::seed_saved_segments(const chain::ValidBlock& saved) {
    for (const auto& [file, replaced] : files_.take_saved_segments(saved)) {
        if (replaced) effects_.push_back(RemoveFile{*replaced});
        // The end of this download would remove the torrent that the node seeds.
        if (sync_.file() != nullptr && sync_.file()->offer().id == file.id) cancel_file();
        seed({file, ShareFile::Source::disk, {}}, 0);
    }
}

void Engine::on(const PauseChanged& event) {
    pauses_.set(event.reason, event.applies);
    if (pauses_.has(Pause::low_disk) && sync_.is_downloading_file()) cancel_file();
}

void Engine::on(const ExportRequested& event) {
    if (pauses_.has(Pause::low_disk))
        return replies_.push_back(Reply{event.ticket, Refusal{Fault::low_disk_space}});
    const auto hashed = hash_export(event, *chain_.tip());
    if (!hashed) return replies_.push_back(Reply{event.ticket, hashed.error()});
    replies_.push_back(Reply{event.ticket, ExportResult{hashed->file}});
    seed({hashed->file, ShareFile::Source::chain, chain_.tip()}, hashed->bytes);
}

void Engine::on(const DownloadProgress& event) {
    if (auto* file = sync_.file()) file->bytes_arrived(event.bytes, now_);
}

void Engine::on(const DownloadFailed& event) {
    if (const auto* file = sync_.file(); file != nullptr && file->offer().id == event.id)
        end_failed_file();
}

void Engine::on(FileBlock event) {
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
                                        : add_block(std::move(event.block), {});
    if (!added && is_download) return refuse_file(added.error());
    if (!added) return file_check_.fail(added.error());
    if (const auto block = chain_.find(id))
        file_check_.add(*block);
    else
        file_check_.add(chain_.tip()->summary_at(height));
    if (is_download && chain_.tip() != old_tip) sync_.tip_advanced(file->from(), now_);
}

void Engine::on(const FileEnd& event) {
    const auto* download = sync_.file();
    if (event.download && (download == nullptr || download->offer().id != *event.download)) return;
    const auto check = std::exchange(file_check_, {});
    const auto file = check.finish(event);
    if (!event.download) {
        if (!file) return log(not_accepted(event.name, file.fault()));
        if (check.is_complete()) seed({*file, ShareFile::Source::disk, {}}, event.bytes);
        return;
    }
    if (!file) return refuse_file(file.error());
    // Otherwise the node would download the file again, because its offer still looks useful.
    const bool has_failed = chain_.tip()->height() < download->offer().last;
    sync_.end_file(has_failed);
    if (check.is_complete() && files_.wants_download(*file))
        return seed({*file, ShareFile::Source::download, {}}, event.bytes);
    effects_.push_back(RemoveFile{*event.download});
    // Peers offer the next segments when they learn the new height.
    for (const auto peer : peers_.all()) send_hello(peer);
}

void Engine::cancel_file() {
    effects_.push_back(RemoveFile{sync_.end_file(false).offer().id});
    file_check_ = {};
}

void Engine::refuse_file(const Refusal& why) {
    const auto refused = *sync_.file();
    effects_.push_back(RemoveFile{refused.offer().id});
    remember_refusal(why, "file " + refused.offer().name);
    if (!chain::may_pass_later(why.fault)) disconnect(refused.from(), why);
    end_failed_file();
}

void Engine::end_failed_file() {
    const auto failed = sync_.end_file(true);
    file_check_ = {};
    peers_.remove_offer(failed.offer());
}

void Engine::seed(ShareFile file, std::int64_t bytes) {
    files_.add(file.file, bytes);
    effects_.push_back(std::move(file));
    for (const auto peer : peers_.all()) send_hello(peer);
}

}  // namespace engine
