// SPDX-License-Identifier: Apache-2.0
#include "attachments/copies.hpp"

#include <utility>

namespace attachments {

namespace {

constexpr const char* kBackupKeeper = "backup";

/// An upload is nobody else's business until a block names it.
Verb describe_holding(const std::optional<FileRow>& row) {
    if (!row || !row->is_stored || !row->is_named) return Verb::lacks;
    return row->is_wanted ? Verb::keeps : Verb::caches;
}

}  // namespace

void Copies::handle(const Members::Heard& heard) {
    const auto& [verb, id] = heard.statement;
    auto row = index_.find(id);
    switch (verb) {
        case Verb::ask:
            if (row && row->is_stored) inventory_.compare_with_folder(*row);
            members_.say(heard.peer, describe_holding(row), id);
            break;
        case Verb::load:
            if (row && describe_holding(row) != Verb::lacks)
                seeds_.load_for_member(row->file, heard.peer);
            break;
        case Verb::seeds: fetches_.connect(id, heard.peer); break;
        case Verb::keeps:
        case Verb::caches:
        case Verb::lacks:
            if (row && row->is_named && !row->is_erased) note_answer(*row, heard);
            break;
    }
}

void Copies::note_answer(FileRow& row, const Members::Heard& heard) {
    const auto& [verb, id] = heard.statement;
    const auto now = inventory_.now();
    const auto before = row;
    if (verb == Verb::keeps)
        confirm_copy(row, heard.wallet, now);
    else if (row.keeper == heard.wallet)
        row.keeper.clear();
    if (row != before) index_.put(row, now);
    if (const auto watched = watched_.find(id); watched != watched_.end())
        watched->second.keepers[heard.wallet] = verb == Verb::keeps ? now : 0;
    if (verb == Verb::lacks) return;
    if (row.is_stored)
        seeds_.release(row.file, heard.peer);
    else
        fetches_.add_offer(row, heard.peer);
}

void Copies::confirm_sent(const Paths& paths) {
    if (sent_ && *sent_ == paths) return;
    if (paths)
        index_.review_incomplete();
    else
        index_.forget_keeper(kBackupKeeper);
    sent_ = paths;
}

bool Copies::review_due() {
    using enum FileKind;
    bool has_found = false;
    for (const auto kind : {only_here, damaged, missing, saved, cached, elsewhere}) {
        if (kind == missing && fetches_.has_enough_offers()) continue;
        for (auto& row : index_.list_due(kind, inventory_.now())) {
            review_row(std::move(row));
            has_found = true;
        }
    }
    return has_found;
}

void Copies::review_row(FileRow row) {
    if (!row.is_stored) inventory_.compare_with_folder(row);
    // A file of the cache can be dropped once it has a copy, and no node can fetch it from a
    // backup.
    if (row.is_stored && row.is_wanted && sent_ && *sent_ &&
        (*sent_)->contains(relative_path(row.file)))
        confirm_copy(row, kBackupKeeper, inventory_.now());
    const auto whom = review(row, inventory_.now(), members_.is_anyone_present());
    index_.put(row, inventory_.now());
    if (whom == Ask::nobody) return;
    const auto id = row.file.torrent();
    if (row.kind == FileKind::only_here) members_.say_to_all(describe_holding(row), id);
    if (whom == Ask::everybody)
        members_.say_to_all(Verb::ask, id);
    else if (const auto keeper = members_.find_present(row.keeper))
        members_.say(*keeper, Verb::ask, id);
}

std::int64_t Copies::count(const FileRow& row) {
    constexpr std::size_t kWatchedMax = 1'024;
    constexpr std::int64_t kAnswerSeconds = 60;
    const auto now = inventory_.now();
    if (watched_.size() >= kWatchedMax) watched_.clear();
    auto& [asked, keepers] = watched_[row.file.torrent()];
    if (std::exchange(asked, now) != now) members_.say_to_all(Verb::ask, row.file.torrent());
    std::erase_if(keepers, [&](const auto& entry) {
        return now - entry.second > kAnswerSeconds || !members_.find_present(entry.first);
    });
    const bool counts_keeper =
        has_copy(row, now) && row.keeper != kBackupKeeper && !keepers.contains(row.keeper);
    return std::ssize(keepers) + (counts_keeper ? 1 : 0);
}

}  // namespace attachments
