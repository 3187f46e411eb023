// SPDX-License-Identifier: Apache-2.0
#include "engine/sites/roll_call.hpp"

#include <algorithm>
#include <iterator>
#include <ranges>
#include <utility>

#include "base/loose_json.hpp"
#include "engine/consensus/clock_guard.hpp"
#include "ledger/members.hpp"
#include "ledger/protocol_version.hpp"
#include "ledger/witnesses.hpp"

namespace engine {

namespace {

constexpr std::size_t kNotesBytesMax = 60'000;  // in one message; a service can carry 64 KiB

std::map<base::WalletId, std::int64_t> read_counters(const base::Json& listed) {
    std::map<base::WalletId, std::int64_t> counters;
    for (const auto& [text, value] : base::loose::members_or_none(listed))
        if (const auto wallet = base::id_from_text<base::WalletId>(text); wallet && value.integer())
            counters[*wallet] = *value.integer();
    return counters;
}

}  // namespace

RollCall::RollCall(const Context& context, const Connections& connections,
                   const PrivateValues& private_values, std::optional<SiteIdentity> identity)
    : Handler{context},
      connections_{connections},
      private_values_{private_values},
      identity_{std::move(identity)} {}

void RollCall::on(const SiteMessage& message) {
    if (!identity_ || !connections_.peers().contains(message.peer) ||
        !connections_.is_member(message.peer))
        return;
    auto& member = members_[message.peer];
    if (member.has_sent_bad_note) return;
    const auto json = base::parse_json(message.text).value_or(base::Json{});
    if (const auto* counters = json.find("counters")) member.counters = read_counters(*counters);
    member.has_sent_bad_note =
        !std::ranges::all_of(base::loose::list_texts(json, "notes"),
                             [&](const auto& token) { return receive_note(token, message.peer); });
}

bool RollCall::receive_note(const std::string& token, wire::PeerId from) {
    auto note = parse_site_note(token, chain_.genesis()->id());
    if (!note) return false;
    // The wallet may be in a block that this node lacks.  The note then comes again.
    const auto wallet = cache_.wallets.find_by_key(chain_.tip()->state, note->jws.kid);
    if (!wallet || wallet->revoked || fresh_.contains(wallet->id)) return true;
    const bool is_own = wallet->id == ledger_.own;
    const auto known = notes_.find(wallet->id);
    const bool is_new = known == notes_.end();
    if (note->counter <= (is_own ? counter_ : is_new ? 0 : known->second.counter)) return true;
    if (is_new && !ledger_.sites.contains(wallet->id) && notes_.size() >= kSitesMax) return true;
    if (!cache_.verifier.verify(note->jws, wallet->key)) return false;
    if (!is_own) {
        add_note(wallet->id, std::move(*note), from);
        return true;
    }
    counter_ = note->counter;  // it is from before this start, and must be replaced
    noted_.reset();
    return true;
}

void RollCall::on(const NoteSigned& event) {
    auto note = parse_site_note(event.token, chain_.genesis()->id());
    if (!note || !ledger_.own) return;
    noted_ = note->facts;
    add_note(*ledger_.own, std::move(*note), std::nullopt);
    send_to_members();
}

void RollCall::add_note(const base::WalletId& wallet, SiteNote note,
                        std::optional<wire::PeerId> from) {
    // The counter is at least the time of signing.  A node that has just started would otherwise
    // believe each of the old notes that a neighbour has kept.
    const bool is_old = note.counter + kJumpSecondsMax < now_.seconds;
    note_ends_[wallet] = seconds_ + (is_old ? 0 : kNoteLifeSeconds);
    notes_.insert_or_assign(wallet, std::move(note));
    fresh_[wallet] = from;
}

void RollCall::tick(bool mines, SiteVoting voting) {
    ++seconds_;
    read_ledger();
    auto pauses = pauses_;
    pauses.set(Pause::saving_behind, false);  // it is short, and would show the load
    if (pauses.any() && voting == SiteVoting::yes) voting = SiteVoting::waits;
    SiteFacts facts{identity_ ? identity_->release : "", ledger::highest_protocol_version(),
                    mines && !pauses.any(), voting, list_connections()};
    if (identity_ && is_site_address(identity_->address)) facts.address = identity_->address;
    if (identity_) facts.origin = identity_->origin;
    update_table(facts);
    if (!ledger_.own) return;
    send_to_members();
    request_note(std::move(facts));
}

void RollCall::read_ledger() {
    const auto& tip = *chain_.tip();
    if (std::exchange(read_at_, tip.id()) == tip.id()) return;
    const auto find_owner = [&](const base::KeyId& key) -> std::optional<base::WalletId> {
        const auto wallet = cache_.wallets.find_by_key(tip.state, key);
        return wallet && !wallet->revoked ? std::optional{wallet->id} : std::nullopt;
    };
    ledger_ = {.own = identity_ ? find_owner(identity_->key) : std::nullopt,
               .voters = tip.finality.voters.size()};
    auto& sites = ledger_.sites;
    if (ledger_.own) sites.try_emplace(*ledger_.own);
    for (const auto& key : tip.finality.voters)
        if (const auto owner = ledger::find_voting_key(tip.state, key, cache_))
            ++sites[owner->wallet].voters;
    for (const auto& wallet : ledger::wallets_with_role(tip.state, "miner"))
        if (sites.size() < kSitesMax || sites.contains(wallet)) sites[wallet].is_miner = true;
    for (const auto& wallet : ledger::wallets_with_role(tip.state, "witness"))
        if (sites.size() < kSitesMax) sites.try_emplace(wallet);
    for (const auto& id : private_values_.known_members())
        if (const auto wallet = ledger::find_wallet(tip.state, id);
            wallet && !wallet->revoked && sites.size() < kSitesMax)
            sites.try_emplace(id);
    // A replaced key may have been stolen, and may have signed the highest counter.
    std::erase_if(notes_, [&](const auto& one) { return !find_owner(one.second.jws.kid); });
    std::erase_if(note_ends_, [&](const auto& one) { return !notes_.contains(one.first); });
}

/// If a wallet has several nodes, the oldest program counts.
std::map<base::WalletId, std::int64_t> RollCall::list_connections() const {
    std::map<base::WalletId, std::int64_t> listed;
    for (const auto peer : connections_.peers().ready())
        if (const auto wallet = connections_.wallets().wallet_of(peer);
            wallet && wallet != ledger_.own) {
            const auto version = connections_.peers().protocol_version(peer);
            auto& oldest = listed.try_emplace(*wallet, version).first->second;
            oldest = std::min(oldest, version);
        }
    return listed;
}

void RollCall::update_table(const SiteFacts& facts) {
    auto reports = ledger_;
    reports.connections = facts.connections;
    for (const auto& [wallet, note] : notes_) {
        if (reports.sites.size() >= kSitesMax && !reports.sites.contains(wallet)) continue;
        auto& noted = reports.sites[wallet].facts.emplace(note.facts);
        if (seconds_ >= note_ends_.at(wallet)) noted.connections.clear();
    }
    if (identity_) reports.absences = identity_->absences;
    if (reports.own) reports.sites.at(*reports.own).facts = facts;
    if (reports == reports_) return;
    reports_ = std::move(reports);
    table_ = std::make_shared<SiteTable>(reports_, *table_, now_);
    // A site without a note is taken to vote, which must not end the absence of one that cannot.
    if (identity_)
        std::erase_if(identity_->absences, [this](const auto& one) {
            const auto* site = table_->find(one.first);
            return site != nullptr && site->facts && site->is_at_work();
        });
}

void RollCall::request_note(SiteFacts facts) {
    if (facts.connections.empty() || seconds_ < note_due_) return;
    // Miners and witnesses have precedence.
    for (const bool drops_roles : {false, true})
        for (auto next = facts.connections.begin();
             next != facts.connections.end() && facts.connections.size() > kNotedConnectionsMax;)
            next = drops_roles || !ledger_.sites.contains(next->first)
                       ? facts.connections.erase(next)
                       : std::next(next);
    const bool is_current = seconds_ < note_due_ - kNoteSeconds + kNoteRenewalSeconds;
    if ((facts == noted_ && is_current) || counter_ >= base::kJsonIntegerMax) return;
    note_due_ = seconds_ + kNoteSeconds;
    // With the time as its floor, a node needs no file to continue above its earlier notes.
    counter_ = std::max(counter_ + 1, now_.seconds);
    outbox_.add(SignNote{write_site_payload(chain_.genesis()->id(), counter_, facts)});
}

void RollCall::send_to_members() {
    std::erase_if(members_,
                  [&](const auto& one) { return !connections_.peers().contains(one.first); });
    for (const auto peer : connections_.peers().ready()) {
        if (!connections_.is_member(peer)) continue;
        auto& member = members_[peer];
        auto theirs = std::exchange(member.counters, std::nullopt);
        std::vector<base::WalletId> wanted;
        for (const auto& [wallet, note] : notes_) {
            const auto fresh = fresh_.find(wallet);
            if (theirs ? (*theirs)[wallet] < note.counter
                       : fresh != fresh_.end() && fresh->second != peer)
                wanted.push_back(wallet);
        }
        send_notes(peer, wanted);
        if (seconds_ < member.counters_due) continue;
        member.counters_due = seconds_ + kCountersSeconds;
        auto counters = base::Json::object();
        for (const auto& [wallet, note] : notes_) counters.set(base::text(wallet), note.counter);
        outbox_.add(
            SendSiteMessage{peer, base::write_json(base::Json::object({{"counters", counters}}))});
    }
    fresh_.clear();
}

/// The peer asks again for those that do not fit.
void RollCall::send_notes(wire::PeerId peer, const std::vector<base::WalletId>& wallets) {
    base::Json::Array tokens;
    std::size_t bytes = 0;
    for (const auto& wallet : wallets) {
        const auto& token = notes_.at(wallet).jws.token;
        if ((bytes += token.size()) > kNotesBytesMax) break;
        tokens.emplace_back(token);
    }
    if (!tokens.empty())
        outbox_.add(
            SendSiteMessage{peer, base::write_json(base::Json::object({{"notes", tokens}}))});
}

}  // namespace engine
