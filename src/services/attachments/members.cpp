// SPDX-License-Identifier: Apache-2.0
#include "attachments/members.hpp"

#include <algorithm>
#include <utility>

#include "os/random.hpp"

namespace attachments {

void Members::load() {
    const auto stores = index_.list_stores();
    stores_ = {stores.begin(), stores.end()};
    present_.clear();
    store_ = index_.setting("store");
    if (store_.size() != kStoreIdBytes) replace_store();
}

void Members::replace_store() {
    store_ = os::random_bytes(kStoreIdBytes);
    index_.set("store", store_);
    present_.clear();
}

void Members::note_store(const std::string& wallet, const std::string& store) {
    index_.forget_keeper(wallet);
    index_.set_store(wallet, store);
    if (store.empty())
        stores_.erase(wallet);
    else
        stores_[wallet] = store;
}

void Members::forget_revoked(const ledger::State& state) {
    for (const auto& [name, store] : std::map{stores_}) {
        const auto id = base::id_from_text<base::WalletId>(name);
        const auto wallet = id ? ledger::find_wallet(state, *id) : std::nullopt;
        if (!wallet || wallet->revoked) note_store(name, {});
    }
}

std::vector<Members::Heard> Members::receive(std::int64_t now) {
    constexpr std::int64_t kReviewPauseSeconds = 5;
    std::vector<Heard> heard;
    for (const auto& [from, body] : channel_.take(kFileService)) {
        const auto message = decode_file_message(body);
        if (!message) continue;
        const auto wallet = base::text(from.wallet);
        const bool has_new_store = stores_[wallet] != message->store;
        if (has_new_store) note_store(wallet, message->store);
        if (present_.emplace(from.peer, wallet).second || has_new_store) has_newcomer_ = true;
        for (const auto& statement : message->statements)
            heard.push_back({from.peer, wallet, statement});
    }
    const auto connected = channel_.members();
    std::erase_if(present_, [&](const auto& entry) {
        return !std::ranges::contains(connected, entry.first, &swarm::ServiceChannel::Member::peer);
    });
    // The greeting asks for a file that does not exist.
    if (std::exchange(last_greeting_, now) != now)
        for (const auto& member : connected)
            if (!is_present(member.peer)) say(member.peer, Verb::ask, {});
    if (has_newcomer_ && now >= next_review_) {
        has_newcomer_ = false;
        next_review_ = now + kReviewPauseSeconds;
        index_.review_incomplete();
    }
    return heard;
}

void Members::say(wire::PeerId peer, Verb verb, const base::TorrentId& file) {
    outbox_[peer].push_back({verb, file});
}

void Members::say_to_all(Verb verb, const base::TorrentId& file) {
    for (const auto& [peer, wallet] : present_) say(peer, verb, file);
}

void Members::flush() {
    for (const auto& [peer, statements] : std::exchange(outbox_, {})) {
        for (std::span rest{statements}; !rest.empty();) {
            const auto count = std::min(rest.size(), kStatementsMax);
            channel_.send(peer, kFileService, encode_file_message(store_, rest.first(count)));
            rest = rest.subspan(count);
        }
    }
}

std::optional<wire::PeerId> Members::find_present(const std::string& wallet) const {
    for (const auto& [peer, own] : present_)
        if (own == wallet) return peer;
    return std::nullopt;
}

}  // namespace attachments
