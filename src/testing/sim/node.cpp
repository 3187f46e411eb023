// SPDX-License-Identifier: Apache-2.0
#include "sim/node.hpp"

#include <algorithm>
#include <limits>
#include <tuple>
#include <utility>

#include "base/assert.hpp"
#include "base/torrent.hpp"
#include "engine/sync/file_events.hpp"
#include "ledger/tx.hpp"
#include "testnet/testnet.hpp"

namespace sim {

namespace {

/// No message of the engine begins with this.  A real node has a swarm::ServiceChannel.
constexpr std::string_view kSiteMessagePrefix = "sites ";

}  // namespace

Node::Node(wire::MemoryNetwork& net, const Genesis& genesis, jose::Signer& signer, std::string name,
           std::uint64_t seed)
    : storage{genesis.genesis, seed},
      net_{net},
      genesis_{genesis},
      signer_{&signer},
      name_{std::move(name)} {
    const auto votes = genesis.votes.find(signer.key().id());
    last_vote = votes == genesis.votes.end() ? engine::VoteMemory{} : votes->second;
}

void Node::start() {
    auto content = storage.open();
    engine::Options options;
    options.saved = content.saved;
    options.pauses.set(engine::Pause::unvalidated_history, true);
    options.miner = signer_->key().id();
    options.witnesses = {{signer_->key().id(), last_vote}};
    if (previous_signer_ != nullptr)
        options.witnesses.push_back({previous_signer_->key().id(), previous_vote_});
    if (std::exchange(is_restored, false)) options.restored = engine::VoteMemory{};
    options.alone = alone;
    if (has_roll_call) options.site = engine::SiteIdentity{signer_->key().id(), "0.0.0"};
    driver_ = std::make_unique<engine::Driver>(options, genesis_.genesis, *this);
    swarm_ = std::make_unique<wire::MemorySwarm>(
        net_, name_, [this](wire::SwarmEvent event) { on_swarm_event(std::move(event)); });
    view_.reset();
    const std::pair statistics{reorganisations_, deepest_};
    for (const auto& block : genesis_.blocks) handle(engine::BlockRestored{block});
    for (auto& block : content.blocks) handle(engine::BlockRestored{std::move(block)});
    if (content.saved != nullptr) restore_segments(*content.saved);
    for (auto& saved : std::exchange(saved_transactions_, {})) handle(std::move(saved));
    set_paused(engine::Pause::unvalidated_history, false);
    std::tie(reorganisations_, deepest_) = statistics;  // reading the disk does not count
    engine::LinkSigner link{*signer_, genesis_.genesis->id(), swarm_->tls_key()};
    handle(engine::LinkSigned{*link.renew(now())});
}

/// The order is that of `lost.txt` and `pending.txt`.
void Node::save_transactions() {
    const auto add_dropped = [this](bool were_in_blocks) {
        for (const auto& lost : *view_->lost)
            if (lost->height.has_value() == were_in_blocks && !lost->sent_again)
                saved_transactions_.push_back(
                    {lost->token, true, lost->height, false, lost->needs_check()});
    };
    add_dropped(true);
    for (auto& token : engine::list_pending_tokens(*view_))
        saved_transactions_.push_back({std::move(token)});
    add_dropped(false);
}

void Node::crash() {
    if (keeps_transactions && driver_ != nullptr) save_transactions();
    swarm_.reset();
    driver_.reset();
    draft_.reset();
    draft_request_.reset();
    answer_.reset();
    effects_left_.reset();
    peers_.clear();
    slots_ = wire::Slots{};
    crashed_ = false;
    ++job_;
}

void Node::install_key(jose::Signer& signer) {
    previous_signer_ = std::exchange(signer_, &signer);
    previous_vote_ = std::exchange(last_vote, engine::VoteMemory{});
}

void Node::tick() {
    handle(engine::Tick{});
    allow_draft();
    if (!up()) return;
    try {
        if (auto saved = storage.work(view_->final)) handle(engine::BlockSaved{std::move(*saved)});
    } catch (const disk::PowerCut&) {
        lose_power();
    }
}

void Node::allow_draft() {
    if (!up() || !std::exchange(draft_request_, std::nullopt)) return;
    handle(engine::DraftAllowed{std::numeric_limits<std::int64_t>::max()});
}

base::Time Node::now() const { return {genesis_.start.seconds + clock.read(net_.now()) / 1'000}; }

std::string Node::sign_actions(jose::Signer& sender, std::vector<base::Json> actions) const {
    const auto wallet = ledger::find_wallet_by_key(view_->tip->state, sender.key().id());
    const auto* next = view_->next_seq.find(wallet->id.hash);
    const auto seq =
        next != nullptr ? *next : ledger::last_seq(view_->tip->state, wallet->id).seq + 1;
    const auto iat = std::min(now(), view_->tip->header().iat);  // this clock may be fast
    const base::Time exp{now().seconds + testnet::kTxSeconds};
    return testnet::sign_tx(sender, {view_->genesis->network, seq, iat, exp, std::move(actions)});
}

std::optional<base::EntryId> Node::submit_as(jose::Signer& sender,
                                             std::vector<base::Json> actions) {
    auto token = sign_actions(sender, std::move(actions));
    const base::EntryId id{base::sha256(token)};
    if (!submit_token(std::move(token))) return std::nullopt;
    return id;
}

bool Node::submit_token(std::string token) {
    handle(engine::TokenSubmitted{1, std::move(token)});
    const auto answer = std::exchange(answer_, std::nullopt);
    return answer && std::holds_alternative<engine::Acceptance>(*answer);
}

void Node::finish_job(std::uint64_t job) {
    if (!up() || !draft_ || job != job_) return;
    finish_draft(*std::exchange(draft_, std::nullopt));
}

chain::Draft Node::draft_full_block() {
    const auto& tip = view_->tip;
    auto entries = driver_->engine().chain().votes_for_next_block(*tip);
    for (auto& token : engine::list_pending_tokens(*view_)) entries.push_back(std::move(token));
    return chain::draft_block(tip, entries, std::max(now(), chain::earliest_time(*tip)),
                              signer_->key().id(), cache_);
}

void Node::finish_draft(chain::Draft draft) {
    ++blocks_mined_;
    if (on_nonce) return on_nonce(std::move(draft));
    add_mined_block(testnet::make_block(draft, *signer_));
}

void Node::announce(const chain::ValidBlock& block) {
    announce_to(block.content, [](const std::string&) { return true; });
}

void Node::announce_to(const chain::Block& block,
                       const std::function<bool(const std::string&)>& is_chosen) {
    wire::Head head{block.token.jws.token, {}};
    for (const auto& entry : block.entries) head.entries.push_back({base::sha256(entry)});
    for (const auto& [peer, connection] : peers_)
        if (is_chosen(connection.name)) swarm_->send(peer, wire::encode(head));
}

void Node::handle(engine::Event event) {
    if (up()) driver_->handle(std::move(event));
    if (!up() || !driver_->has_timer()) return;
    sleep_until(net_.now() + *driver_->wait_ms() * slowdown);
}

void Node::on_swarm_event(wire::SwarmEvent event) {
    if (!up()) return;
    if (const auto* up = std::get_if<wire::PeerUp>(&event); up && !accept(*up)) return;
    if (const auto* down = std::get_if<wire::PeerDown>(&event)) {
        if (peers_.erase(down->peer) == 0) return;
        slots_.remove(down->peer);
    }
    if (const auto* message = std::get_if<wire::MessageReceived>(&event)) {
        if (message->bytes.starts_with(kSiteMessagePrefix))
            return handle(engine::SiteMessage{message->peer,
                                              message->bytes.substr(kSiteMessagePrefix.size())});
        ++peers_.at(message->peer).received;
    }
    if (const auto* file = std::get_if<wire::FileFetched>(&event)) {
        read_download(*file);
    } else {
        driver_->receive(std::move(event));
        handle_messages();
    }
}

bool Node::accept(const wire::PeerUp& up) {
    const auto kind = up.outgoing ? wire::Slots::Kind::outgoing : wire::Slots::Kind::incoming;
    const auto surplus = slots_.add(up.peer, up.address_group, kind, net_.now());
    if (surplus == up.peer) {
        swarm_->disconnect(up.peer);
        return false;
    }
    if (surplus) close(*surplus, "a new connection took its slot");
    peers_[up.peer] = {up.node};
    return true;
}

void Node::close(wire::PeerId peer, const std::string& why) {
    if (on_close) on_close(peers_.at(peer), why);
    swarm_->disconnect(peer);
}

void Node::handle_messages() {
    const auto time = net_.now();
    while (up()) {
        if (busy_until_us_ / 1'000 > time) return sleep_until(busy_until_us_ / 1'000);
        const auto report = driver_->handle_message();
        if (draft_request_ && draft_request_->new_tip) allow_draft();
        if (!up()) return;
        if (!report) {
            if (const auto wait = driver_->wait_ms()) sleep_until((steady_ms() + *wait) * slowdown);
            return;
        }
        busy_until_us_ =
            std::max(busy_until_us_, time * 1'000) + report->work.duration() * slowdown;
        auto& sender = peers_.at(report->peer);
        ++sender.handled;
        if (on_message) on_message(sender, report->work);
    }
}

void Node::sleep_until(std::int64_t time) {
    if (wake_up_at_ && *wake_up_at_ <= time) return;
    wake_up_at_ = time;
    if (on_sleep) on_sleep(time - net_.now());
}

void Node::wake_up() {
    if (wake_up_at_ != net_.now()) return;  // a later call of `on_sleep` has replaced this time
    wake_up_at_.reset();
    handle_messages();
}

bool Node::may_continue() {
    if (!crashed_ && effects_left_ && (*effects_left_)-- == 0) lose_power();
    return !crashed_;
}

void Node::lose_power() {
    crashed_ = true;
    on_crash();
}

void Node::after_step() {
    if (on_step) on_step();
    if (draft_request_ && draft_request_->new_tip) allow_draft();
}

void Node::apply(engine::SendMessage effect) { swarm_->send(effect.peer, std::move(effect.bytes)); }

void Node::apply(const engine::SendSiteMessage& effect) {
    swarm_->send(effect.peer, std::string{kSiteMessagePrefix} + effect.text);
}

void Node::apply(const engine::Disconnect& effect) {
    disconnects_.push_back(std::string{base::rule(effect.why.fault).number} + ' ' +
                           effect.why.detail);
    close(effect.peer, "rule " + disconnects_.back());
}

void Node::apply(const engine::SetPeerWallet& effect) {
    peers_.at(effect.peer).is_member = effect.wallet.has_value();
    if (!slots_.set_wallet(effect.peer, effect.wallet)) close(effect.peer, "no slot is free");
}

void Node::apply(const engine::DownloadFile& effect) {
    swarm_->fetch({effect.offer.id, effect.offer.name, '/' + name_ + "/download", "",
                   static_cast<std::size_t>(effect.bytes_max), effect.from});
}

void Node::apply(const engine::ShareFile& effect) {
    JOT_ASSERT(effect.source == engine::ShareFile::Source::disk);  // simulations export no blocks
    seed_segment(effect.file);
}

void Node::seed_segment(const wire::FileOffer& file) {
    const std::string folder = '/' + name_;
    const auto text = storage.read_segment(file.name);
    const auto torrent = base::torrent_v2(file.name, text);
    if (torrent.id != file.id) storage.on_fault(file.name + " does not match its info-hash.");
    net_.write(folder, file.name, text);
    swarm_->share({file.name, folder, torrent.text});
}

void Node::restore_segments(const chain::ValidBlock& saved) {
    std::vector<chain::Segment> segments;
    while (const auto segment = chain::find_segment(saved, std::ssize(segments))) {
        seed_segment(engine::offer_of(*segment));
        segments.push_back(*segment);
    }
    handle(engine::SegmentsRestored{std::move(segments)});
}

void Node::read_download(const wire::FileFetched& file) {
    if (const auto* text = net_.read(file.folder, file.name))
        driver_->handle_all(engine::file_events(file.name, *text, file.id));
}

void Node::apply(const engine::StoreBlock& effect) {
    std::string_view lines = effect.lines;
    try {
        storage.append(*chain::read_next_block(lines), effect.must_sync);
    } catch (const disk::PowerCut&) {
        lose_power();
    }
}

void Node::apply(engine::StartMining effect) {
    draft_ = std::move(effect.draft);
    ++job_;
    if (on_job) on_job(job_, draft_->is_follow_up ? 0 : draft_->header.difficulty);
}

std::string Node::sign(const engine::SignVote& vote) {
    const bool is_previous = vote.key != signer_->key().id();
    (is_previous ? previous_vote_ : last_vote) = engine::VoteMemory{vote.source, vote.target};
    return jose::sign_token(is_previous ? *previous_signer_ : *signer_, jose::Typ::vote,
                            vote.payload);
}

void Node::set_view(std::shared_ptr<const engine::View> view) {
    if (view_ != nullptr && view->tip->id() != view_->tip->id()) {
        const auto& common = chain::common_ancestor(*view_->tip, *view->tip);
        const auto depth = view_->tip->height().value - common.height().value;
        if (depth > 0) ++reorganisations_;
        deepest_ = std::max(deepest_, depth);
    }
    view_ = std::move(view);
}

}  // namespace sim
