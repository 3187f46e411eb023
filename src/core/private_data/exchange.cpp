// SPDX-License-Identifier: Apache-2.0
#include "private_data/exchange.hpp"

#include <algorithm>
#include <utility>

#include "base/waits.hpp"
#include "contract/values.hpp"

namespace private_data {

using wire::PeerId;
using wire::PrivateItem;
using wire::Route;

namespace {

constexpr int kCopiesMax = 3;    // members to which a new value is pushed
constexpr int kOpenGetsMax = 2;  // for one peer; the same number of forwarded ones
constexpr std::int64_t kAnswerSeconds = 30;
constexpr int kValueDepthMax = 24;
/// After this time, a node that has started would have reached any better informed member.
constexpr std::int64_t kCatchUpSeconds = 30;
/// A node usually needs less time to connect to another member.
constexpr std::int64_t kConnectTicks = 6;
/// By then, a connected member counts, and has named its last block again.
constexpr std::int64_t kConfirmTicks = 2 * kCatchUpSeconds + kConnectTicks;

/// Collects the items of one message.
class ItemList {
  public:
    /// Adds all of the items, or none if they do not fit.
    bool add(const std::vector<PrivateItem>& items) {
        auto bytes = bytes_;
        for (const auto& item : items) bytes += item.text.size() + wire::kPrivateItemOverhead;
        if (bytes > wire::kLinesBytesMax) return false;
        bytes_ = bytes;
        items_.insert(items_.end(), items.begin(), items.end());
        return true;
    }
    std::vector<PrivateItem> take() { return std::move(items_); }

  private:
    std::vector<PrivateItem> items_;
    std::size_t bytes_ = 0;
};

bool is_encrypted(const PrivateItem& item) { return item.reader != wire::ReaderId{}; }

/// Returns true if a member says that the node has the newest block.  A witness or another reader
/// is believed at once.  Others count only later, but they must count: an office behind NAT may
/// have no other peer, and a network without transactions has no new blocks.
bool is_confirmed_by_member(const ledger::Wallet& own, base::Time started,
                            const Situation& situation) {
    return std::ranges::any_of(situation.members, [&](const auto& entry) {
        const auto& member = *entry.second.wallet;
        const bool reads_the_same =
            std::ranges::includes(readable_collections(member), readable_collections(own));
        return entry.second.has_our_tip &&
               (member.has_role("witness") || reads_the_same ||
                base::seconds_since(started, situation.now) >= kCatchUpSeconds);
    });
}

/// If the clock is behind, a value must not look older than its transaction.
base::Time time_of_receipt(const Situation& situation) {
    return std::max(situation.now, situation.tip->header().iat);
}

}  // namespace

Exchange::Exchange(const base::KeyId& key, Store& store, std::shared_ptr<const jose::DataKeys> keys,
                   jose::RandomBytes random_bytes, bool alone)
    : key_{key},
      keys_{std::move(keys)},
      random_bytes_{std::move(random_bytes)},
      own_id_{reader_id(key, jose::agreement_jwk(keys_->agreement))},
      store_{store},
      runs_alone_{alone},
      is_current_{alone} {}

// Pushing new values.

Output Exchange::submit(std::uint64_t ticket, const std::string& token,
                        std::span<const contract::Disclosure> disclosures,
                        const Situation& situation) {
    const base::EntryId tx{base::sha256(token)};
    Submission submission{{ticket, tx}, {}, situation.now};
    std::map<ValueId, int> copies;
    std::vector<Content> added;
    for (const auto& disclosure : disclosures) {
        const auto id = ledger::value_id(tx, disclosure.digest);
        const auto stored = values_.find(id);
        const bool is_new = !stored || !store_.read(*stored);
        const bool needs_copy =
            is_new ? situation.find_used(id, tx).has_value() : stored->needs_copy;
        if (is_new)
            added.push_back(Content::of_value(id, {tx, time_of_receipt(situation)}, disclosure.text,
                                              {}, needs_copy));
        if (needs_copy) submission.ids.push_back(id);
    }
    values_.add(added);
    const auto push = [&](std::vector<ValueId> ids, CopyCheck* check) {
        for (const auto& [peer, member] : situation.members) {
            std::erase_if(ids, [&](const ValueId& id) { return copies[id] >= kCopiesMax; });
            auto message = pack(ids, *member.wallet, check, situation);
            if (message.items.empty()) continue;
            for (const auto& item : message.items) ++copies[item.id];
            output_.messages.emplace_back(peer, wire::Entries{{token}});
            put(peer, std::move(message));
            submission.keepers.insert(peer);
            submission.deadline = {situation.now.seconds + kHandOverSeconds};
        }
    };
    auto rest = submission.ids;
    push(rest, nullptr);
    std::erase_if(rest,
                  [&](const ValueId& id) { return copies.contains(id) && copies.at(id) > 0; });
    auto check = copy_check(situation);
    if (!rest.empty()) push(rest, &check);
    submissions_.push_back(std::move(submission));
    return finish(situation);
}

wire::PutPrivate Exchange::pack(std::span<const ValueId> ids, const ledger::Wallet& member,
                                CopyCheck* check, const Situation& situation) {
    ItemList list;
    for (const auto& id : ids) {
        const auto stored = values_.find(id);
        const auto value = stored ? values_.find_used(*stored, situation) : std::nullopt;
        if (!value) continue;
        const bool is_reader = may_give(member, *value, situation);
        const auto disclosure = is_reader || check ? store_.read(*stored) : std::nullopt;
        if (!disclosure) continue;
        std::vector<PrivateItem> items;
        if (is_reader)
            items.push_back({id, value->transaction, {}, *disclosure});
        else
            for (const auto* reader : check->recipients(*value))
                if (auto item = encrypt({id, value->transaction, {}, *disclosure}, *reader))
                    items.push_back(std::move(*item));
        if (!list.add(items)) break;
    }
    return {list.take()};
}

std::optional<PrivateItem> Exchange::encrypt(const PrivateItem& plain,
                                             const Readers::Reader& reader) {
    ++output_.key_agreements;
    auto jwe = jose::encrypt_for(plain.text, reader.jwk, random_bytes_);
    if (!jwe) return std::nullopt;
    return PrivateItem{plain.id, plain.transaction, reader.id, std::move(*jwe)};
}

void Exchange::put(PeerId to, wire::PutPrivate message) {
    auto& peer = peers_[to];
    ++peer.open_puts;
    for (const auto& item : message.items)
        if (is_encrypted(item)) peer.deposited.emplace(item.id, item.reader);
    send(to, std::move(message));
}

std::vector<ValueId> Exchange::take_due(const Situation& situation) {
    std::vector<ValueId> ids;
    std::set<ValueId> seen;
    for (const auto& submission : submissions_)
        for (const auto& id : submission.ids) {
            const bool is_late =
                situation.now.seconds > submission.deadline.seconds - kHandOverSeconds + 1;
            if (seen.insert(id).second && is_late && values_.needs_copy(id)) ids.push_back(id);
        }
    ids.resize(std::min(ids.size(), wire::kPrivateItemsMax));
    for (const auto& id : values_.take_due(wire::kPrivateItemsMax - ids.size()))
        if (!seen.contains(id)) ids.push_back(id);
    return ids;
}

bool Exchange::suits(const ValueId& id, const ledger::Wallet& member, std::span<const PeerId> idle,
                     CopyCheck& check, const Situation& situation) const {
    const auto stored = values_.find(id);
    const auto value = stored ? values_.find_used(*stored, situation) : std::nullopt;
    if (!value) return false;
    const auto& copy = stored->copy;
    const auto age = copy ? situation.now.seconds - copy->confirmed.seconds : 0;
    // The keeper has the value already, and another member would have to store it.
    if (copy && !stored->is_only_here && age < kAskOthersSeconds && copy->keeper != member.id)
        return false;
    if (may_give(member, *value, situation)) return true;
    const auto is_reader = [&](PeerId peer) {
        return may_give(*situation.members.at(peer).wallet, *value, situation);
    };
    const auto recipients = check.recipients(*value);
    if (recipients.empty() || std::ranges::any_of(idle, is_reader)) return false;
    // If a new deposit does not count, one with the same opener would not count either.
    return !copy || age >= kAskKeeperSeconds || copy->opener != recipients.front()->id ||
           !check.has_keeper(*copy, *value);
}

/// Offers some of the values that are due to one member.
void Exchange::repeat_hand_over(CopyCheck& check, const Situation& situation) {
    std::vector<PeerId> idle;
    for (const auto& [id, peer] : peers_)
        if (peer.open_puts == 0 && !peer.refusals.pauses(situation.now)) idle.push_back(id);
    if (!values_.has_due() || idle.empty() || !is_current_) return;
    const auto due = take_due(situation);
    std::ranges::rotate(idle, std::ranges::find(idle, choose(idle)));
    for (const auto to : idle) {
        const auto& member = *situation.members.at(to).wallet;
        auto ids = due;
        std::erase_if(
            ids, [&](const ValueId& id) { return !suits(id, member, idle, check, situation); });
        if (ids.empty()) continue;
        return put(to, pack(ids, member, &check, situation));
    }
}

void Exchange::on(PeerId from, const wire::PutPrivate& message, const Situation& situation) {
    const auto& depositor = situation.members.at(from).wallet->id;
    const auto deposit = [&](const PrivateItem& item) {
        const auto value = situation.find_used(item.id, item.transaction);
        return value && value->transaction == item.transaction &&
               deposits_.add(item, depositor, time_of_receipt(situation),
                             value->removed.has_value());
    };
    // A value is confirmed only with all its deposits, because the sender relies on one of them.
    std::map<ValueId, bool> is_stored;
    std::vector<Content> added;
    for (const auto& item : message.items)
        is_stored.try_emplace(item.id, true).first->second &=
            is_encrypted(item) ? deposit(item) : accept(from, item, added, situation);
    values_.add(added);
    wire::PrivateStored stored;
    for (const auto& [id, is_complete] : is_stored)
        if (is_complete) stored.ids.push_back(id);
    send(from, std::move(stored));
}

bool Exchange::accept(PeerId from, const PrivateItem& item, std::vector<Content>& added,
                      const Situation& situation) {
    const auto value = situation.find_used(item.id, item.transaction);
    const auto own = own_wallet(situation);
    if (!value || !own || !may_read(*own, *value)) return false;
    // Only a peer that has the value can send it in plain form.
    const auto& sender = *situation.members.at(from).wallet;
    const Copy copy{may_read(sender, *value) ? Copy::Kind::reader : Copy::Kind::sender, sender.id,
                    situation.now};
    const auto stored = values_.find(item.id);
    if (const auto known = stored ? store_.read(*stored) : std::nullopt) {
        if (item.text == *known) values_.confirm(*stored, copy, true);
        return true;
    }
    auto text = item.text;
    if (is_encrypted(item)) {
        ++output_.key_agreements;
        text = jose::decrypt_as_recipient(text, keys_->agreement).value_or("");
    }
    const auto disclosure = contract::parse_disclosure(text);
    // A deeper value would make the answers of the API too deep for clients.
    if (!disclosure || disclosure->digest != value->digest ||
        contract::depth_of(disclosure->value) > kValueDepthMax)
        return false;
    added.push_back(Content::of_value(item.id, {value->transaction, time_of_receipt(situation)},
                                      text, is_encrypted(item) ? std::nullopt : std::optional{copy},
                                      is_encrypted(item)));
    missing_.remove(item.id);
    return true;
}

void Exchange::on(PeerId from, const wire::PrivateStored& message, const Situation& situation) {
    auto& peer = peers_[from];
    peer.open_puts = std::max(peer.open_puts - 1, 0);
    peer.last_answer = situation.now;
    if (message.ids.empty()) return note_refusal(from, situation);
    const auto& keeper = *situation.members.at(from).wallet;
    auto check = copy_check(situation);
    for (const auto& id : message.ids) {
        const auto deposit = peer.deposited.extract(id);
        if (deposit) peer.refusals.clear();
        const auto stored = values_.find(id);
        const auto value = stored ? values_.find_used(*stored, situation) : std::nullopt;
        // Anyone can compute the ids, so only a member that can have the value may confirm it.
        if (!value || (!deposit && !may_give(keeper, *value, situation))) continue;
        const auto copy =
            deposit ? Copy{Copy::Kind::deposit, keeper.id, situation.now, deposit.mapped()}
                    : Copy{Copy::Kind::reader, keeper.id, situation.now};
        values_.confirm(*stored, copy, !deposit || check.counts(copy, *value));
    }
}

/// A client need not wait for a keeper that is full.
void Exchange::note_refusal(PeerId from, const Situation& situation) {
    auto& peer = peers_[from];
    if (peer.deposited.empty()) return;
    if (peer.refusals.is_full() || situation.members.at(from).has_our_tip)
        peer.refusals.add(situation.now);
    if (!peer.refusals.is_full()) return;
    if (peer.open_puts == 0) peer.deposited.clear();
    for (auto& submission : submissions_)
        if (submission.keepers.erase(from) > 0 && submission.keepers.empty())
            submission.deadline = situation.now;
}

// Pulling missing values.

void Exchange::read_new_blocks(const Situation& situation) {
    if (started_) missing_.update(situation.tip, own_wallet(situation));
}

void Exchange::request_missing(const Situation& situation) {
    missing_.update(situation.tip, own_wallet(situation));
    missing_.continue_search();
    while (const auto* first = missing_.first_due(situation.now)) {
        const auto value = situation.tip->digests.find(*first).value();
        std::vector<PeerId> peers;
        std::vector<PeerId> readers;
        for (const auto& [id, member] : situation.members) {
            const auto& peer = peers_[id];
            const bool is_silent = peer.open_gets == kOpenGetsMax &&
                                   base::seconds_since(peer.last_answer, situation.now) > 2;
            if (is_silent) continue;
            peers.push_back(id);
            if (may_read(*member.wallet, value)) readers.push_back(id);
        }
        // Readers usually have a value, but its sender and members with deposits can have it too.
        if (!readers.empty() && missing_.attempts(*first) % 2 == 0) peers = readers;
        std::erase_if(peers, [&](PeerId id) { return peers_[id].open_gets == kOpenGetsMax; });
        if (peers.empty()) return;
        const auto to = choose(peers);
        auto ids = missing_.take_due(situation.now);
        if (ids.empty()) return;
        ++peers_[to].open_gets;
        send(to, wire::GetPrivate{std::move(ids), own_id_, Route::direct});
    }
}

void Exchange::on(PeerId from, const wire::GetPrivate& message, const Situation& situation) {
    const bool is_direct = message.route == Route::direct;
    const auto reader = readers_.find(message.reader, situation);
    const auto asker = is_direct ? situation.members.at(from).wallet
                       : reader  ? reader->wallet
                                 : nullptr;
    ItemList list;
    wire::GetPrivate rest{{}, message.reader, Route::forwarded};
    for (const auto& id : message.ids) {
        const auto value = situation.find_used(id);
        if (!is_current_ || !value || !asker || !may_read(*asker, *value)) continue;
        std::vector<PrivateItem> items;
        // Its depositor has chosen who opens a deposit, so it needs no confirmation of this node.
        const auto stored = values_.find(id);
        if (const auto disclosure = stored ? store_.read(*stored) : std::nullopt; !disclosure) {
            items = deposits_.find(id, message.reader);
            // A deposit can be false.  If this node may read the value, it asks for it itself.
            if (!missing_.contains(id)) rest.ids.push_back(id);
        } else if (!may_give(*asker, *value, situation)) {
            continue;
        } else if (is_direct) {
            items.push_back({id, value->transaction, {}, *disclosure});
        } else if (auto item = encrypt({id, value->transaction, {}, *disclosure}, *reader)) {
            items.push_back(std::move(*item));
        }
        list.add(items);
    }
    send(from, wire::PrivateItems{list.take(), message.route});
    if (is_direct && !rest.ids.empty()) forward(from, std::move(rest), situation);
}

void Exchange::forward(PeerId from, wire::GetPrivate request, const Situation& situation) {
    std::vector<PeerId> others;
    for (const auto& [id, member] : situation.members)
        if (id != from && std::ssize(peers_[id].askers) < kOpenGetsMax) others.push_back(id);
    if (others.empty()) return;
    const auto to = choose(others);
    peers_[to].askers.push_back(from);
    // The other node charges its work to this one.  The asker pays twice as much here, so it cannot
    // use up our budget there.
    output_.key_agreements += 2 * std::ssize(request.ids);
    send(to, std::move(request));
}

void Exchange::on(PeerId from, const wire::PrivateItems& message, const Situation& situation) {
    auto& peer = peers_[from];
    peer.last_answer = situation.now;
    switch (message.route) {
        case Route::forwarded:
            if (peer.askers.empty()) return;
            if (situation.members.contains(peer.askers.front()) && !message.items.empty())
                send(peer.askers.front(), wire::PrivateItems{message.items, Route::returned});
            return peer.askers.pop_front();
        case Route::direct: peer.open_gets = std::max(peer.open_gets - 1, 0); break;
        case Route::returned: break;
    }
    wire::PrivateStored stored;
    std::vector<Content> added;
    for (const auto& item : message.items)
        if (missing_.contains(item.id) && accept(from, item, added, situation))
            stored.ids.push_back(item.id);
    values_.add(added);
    if (!stored.ids.empty()) send(from, std::move(stored));
    request_missing(situation);
}

// Members and time.

void Exchange::on(PeerId from, const wire::PrivateStatus& message, const Situation& situation) {
    deleted_by_members_[situation.members.at(from).wallet->id] =
        std::min(message.deleted, situation.tip->height());
    for (const auto& token : message.readers) readers_.add(token, situation);
}

void Exchange::update_peers(const Situation& situation) {
    std::erase_if(peers_,
                  [&](const auto& peer) { return !situation.members.contains(peer.first); });
    if (std::exchange(readers_revision_, readers_.revision()) != readers_.revision())
        readers_height_ = situation.tip->height();
    bool has_new_member = false;
    for (const auto& [id, member] : situation.members) {
        auto& peer = peers_[id];
        // Such a member knows all wallets that have signed our tokens.  While a leader adds blocks
        // quickly, a distant member never has the same tip.
        const bool knows_wallets = member.has_our_tip || member.height > readers_height_;
        // A peer ignores our requests while it does not know our wallet.
        const bool is_new = knows_wallets && !peer.sent_height;
        const bool is_idle = peer.open_puts + peer.open_gets == 0 && peer.askers.empty();
        if (is_new || is_idle ||
            base::seconds_since(peer.last_answer, situation.now) > kAnswerSeconds) {
            peer.open_puts = peer.open_gets = 0;
            peer.askers.clear();
            peer.last_answer = situation.now;
        }
        std::erase_if(peer.deposited, [&](const auto& value) {
            return !values_.is_due(value.first, situation.now);
        });
        if (!knows_wallets) continue;
        has_new_member = has_new_member || is_new;
        wire::PrivateStatus status{values_.deleted_up_to(), readers_.take_newer(peer.sent_readers)};
        if (std::exchange(peer.sent_height, status.deleted) != status.deleted ||
            !status.readers.empty())
            send(id, std::move(status));
    }
    if (has_new_member) missing_.ask_again();
}

void Exchange::sweep(CopyCheck& check, const Situation& situation) {
    const auto count = store_.totals().values;
    const auto items = pace_.choose_items(
        {situation.tip->first_height(), situation.tip->last_transaction,
         situation.final->last_transaction, store_.revision(), readers_.revision(),
         situation.members.size(), store_.sent_bytes(), circumstances_.has_backup,
         circumstances_.has_abandoned_transactions, circumstances_.copied_before},
        situation.now, count + store_.totals().deposits);
    if (!next_swept_) values_.begin_sweep(situation);
    for (const auto& item : store_.items().list(next_swept_, items)) switch (item.kind) {
            case Item::Kind::value: values_.sweep(item, situation, circumstances_, check); break;
            case Item::Kind::deposit: deposits_.sweep(item, situation); break;
            case Item::Kind::token: break;
        }
    if (!next_swept_) {
        values_.end_sweep();
        pace_.end_sweep();
    }
    output_.deleted_values = count - store_.totals().values;
    store_.tick();
    if (std::exchange(damaged_lines_, store_.damaged_lines()) != store_.damaged_lines())
        missing_.search_again();
}

void Exchange::count_shortfall() {
    std::set<ValueId> in_hand_over;
    for (const auto& submission : submissions_)
        for (const auto& id : submission.ids)
            if (values_.needs_copy(id)) in_hand_over.insert(id);
    const auto shortfall = store_.totals().need_copy - std::ssize(in_hand_over);
    // After a restore, members need some time to confirm the copies that they have.
    const bool is_falling =
        shortfall < std::exchange(shortfall_, shortfall) && shortfall_seconds_ <= kHandOverSeconds;
    const bool lasts = shortfall > 0 && !is_falling && readers_.has_other_node_than(own_id_);
    shortfall_seconds_ = lasts ? shortfall_seconds_ + 1 : 0;
}

Output Exchange::tick(const Situation& situation) {
    const base::Time clock{time_of_receipt(situation).seconds + situation.clock_jump};
    if (!started_) {
        started_ = clock;
        const bool is_empty = store_.totals().values + store_.totals().deposits == 0;
        is_current_ = is_current_ || is_empty || !readers_.has_other_than(own_id_);
        for (const auto& reader : readers_.all(situation))
            if (reader.id != own_id_) deleted_by_members_[reader.wallet->id] = {};
    }
    ++ticks_;
    started_ = std::min(*started_, clock);  // the clock may have been set back
    is_current_ = is_current_ || situation.final->header().iat > *started_;
    readers_.add(own_token_, situation);
    auto check = copy_check(situation);
    sweep(check, situation);
    if (const auto own = own_wallet(situation); own && !own->revoked) {
        is_current_ = is_current_ || is_confirmed_by_member(*own, *started_, situation);
        update_peers(situation);
        repeat_hand_over(check, situation);
    }
    count_shortfall();
    request_missing(situation);
    return finish(situation);
}

Output Exchange::receive(PeerId from, const wire::PrivateMessage& message,
                         const Situation& situation) {
    if (!situation.members.contains(from)) return {};
    std::visit([&](const auto& what) { on(from, what, situation); }, message);
    return finish(situation);
}

void Exchange::send(PeerId to, wire::PrivateMessage message) {
    output_.messages.emplace_back(to, std::move(message));
}

/// By chance, so that a member who withholds values cannot arrange to be asked each time.
PeerId Exchange::choose(const std::vector<PeerId>& peers) const {
    std::size_t number = 0;
    for (const char byte : random_bytes_(4))
        number = number * 256 + static_cast<unsigned char>(byte);
    return peers.at(number % peers.size());
}

std::shared_ptr<const ledger::Wallet> Exchange::own_wallet(const Situation& situation) const {
    return situation.cache.wallets.find_by_key(situation.tip->state, key_);
}

Output Exchange::finish(const Situation& situation) {
    std::erase_if(submissions_, [&](const Submission& submission) {
        auto answer = submission.answer;
        answer.is_saved = true;
        const bool waits =
            base::is_waiting_until(submission.deadline, kHandOverSeconds, situation.now);
        for (const auto& id : submission.ids)
            if (const auto stored = values_.find(id); stored && stored->is_only_here) {
                if (!stored->copy && waits) return false;
                answer.is_saved = false;
                if (!waits) break;
            }
        output_.answers.push_back(answer);
        return true;
    });
    std::vector<base::WalletId> full_keepers;
    for (const auto& [id, member] : situation.members)
        if (const auto peer = peers_.find(id);
            peer != peers_.end() && peer->second.refusals.is_full())
            full_keepers.push_back(member.wallet->id);
    const auto& totals = store_.totals();
    const bool has_just_started =
        ticks_ <= (situation.members.empty() ? kConnectTicks : kConfirmTicks);
    snapshot_ = std::make_shared<const Snapshot>(
        Snapshot{key_, store_.items(), totals.values, values_.cleared(), missing_.count(),
                 totals.need_copy, totals.deposits, is_current_, values_.deleted_up_to(),
                 deleted_by_members_, shortfall_seconds_ > kHandOverSeconds && totals.need_copy > 0,
                 circumstances_, values_.restricted(), store_.need_copy_since(),
                 deposits_.describe_use(), std::move(full_keepers), has_just_started, runs_alone_});
    output_.writes_store = store_.needs_write();
    output_.writes_lines = store_.has_new_lines();
    return std::exchange(output_, {});
}

}  // namespace private_data
