// SPDX-License-Identifier: Apache-2.0
#include "engine/engine.hpp"

#include <algorithm>
#include <utility>

#include "base/overloaded.hpp"

namespace engine {

namespace {

chain::Chain open_chain(const Options& options, chain::ValidBlockPtr genesis) {
    chain::Chain chain{std::move(genesis), options.pinned};
    for (const auto& block : options.further_pins) chain.pin(block);
    if (options.saved) chain.resume_at(options.saved);
    return chain;
}

}  // namespace

Engine::Engine(Options options, chain::ValidBlockPtr genesis)
    : chain_{open_chain(options, std::move(genesis))},
      clock_guard_{options.held_time},
      pauses_{std::move(options.pauses)},
      files_{options.saved ? Files{*options.saved} : Files{}},
      connections_{context_, sync_, relay_, files_, options.wallet_key},
      transactions_{context_, connections_, options.unfinal_bytes_max, options.exchange},
      private_values_{context_, connections_, transactions_.pool(), clock_, options.exchange},
      submissions_{context_, transactions_, private_values_, clock_},
      roll_call_{context_, connections_, private_values_, options.site},
      voting_(context_, connections_, private_values_, roll_call_, sync_, options.witnesses,
              options.restored, options.is_only_member),
      mining_(context_, connections_.peers(), transactions_.pool(), voting_, sync_, clock_,
              MinerPolicy{options.miner, options.alone}),
      updates_{context_, chain_, connections_, transactions_, voting_, mining_},
      block_gossip_(context_, connections_, updates_, transactions_.pool(), relay_, sync_, clock_,
                    options.miner),
      entry_gossip_{context_, connections_, transactions_, updates_, block_gossip_, relay_},
      downloads_{context_, connections_, updates_, sync_},
      file_transfers_{context_, connections_, updates_, files_, sync_},
      requests_{context_, files_} {
    cache_.verifiers = options.verifiers;
    cache_.beat = options.beat;
}

void Engine::set_time(const Event& event, base::Time clock, std::optional<std::int64_t> uptime) {
    now_ = clock;
    if (!uptime) return;
    if (std::holds_alternative<ClockConfirmed>(event)) clock_guard_.confirm();
    if (const auto* restored = std::get_if<TransactionRestored>(&event))
        if (const auto tx = ledger::parse_tx(restored->token)) clock_guard_.recall(tx->iat);
    const auto attested = std::max(chain_.tip()->header().iat, connections_.wallets().attested());
    now_ = clock_guard_.update(clock, *uptime, attested);
    pauses_.set(Pause::clock_jump, clock_guard_.jump() > 0);
}

Effects Engine::step(Event event, base::Time now, std::optional<std::int64_t> uptime) {
    const auto signatures = cache_.verifier.count();
    const auto old_tip = chain_.tip()->id();
    set_time(event, now, uptime);
    outbox_.begin_step(now_);
    clock_.begin_step(now);
    voting_.begin_step();
    updates_.begin_step(event);

    dispatch(std::move(event));

    downloads_.add_downloaded_blocks();
    block_gossip_.continue_early_heads();
    if (chain_.tip()->id() != old_tip) connections_.update_wallets();
    downloads_.send_requests();
    entry_gossip_.send_held_lists();
    const auto& tip = *chain_.tip();
    pauses_.set(Pause::clock_behind,
                tip.header().iat.seconds > now.seconds + tip.params().future_seconds_max);
    const auto& leadership = mining_.judge_leader();
    if (transactions_.allow_deferring(leadership.relies_on_leader())) mining_.judge_leader();
    outbox_.work().signatures += cache_.verifier.count() - signatures;
    outbox_.work().failed_gas = transactions_.take_failed_gas();
    voting_.request_votes(leadership.vetoes_follow_ups());
    mining_.update();
    if (auto change = clock_.take_change()) outbox_.log(std::move(*change));
    publish_view();
    return outbox_.take();
}

Effects Engine::take_gossip() {
    transactions_.send_batch(chain_.tip()->id());
    return outbox_.take();
}

chain::PreparedEntries Engine::start_verifying(const std::vector<std::string>& tokens) {
    return {tokens, chain_.tip()->state, cache_, 1};
}

void Engine::dispatch(Event event) {
    const base::Overloaded handlers{
        [this](PeerUp& up) { connections_.on(up); },
        [this](PeerDown& down) { connections_.on(down); },
        [this](wire::MessageProgress& progress) { connections_.on(progress); },
        [this](InvalidMessage& invalid) {
            connections_.disconnect(invalid.peer, base::Fault::bad_message);
        },
        [this](PeerMessage& received) {
            if (connections_.accepts(received)) dispatch_message(std::move(received));
        },
        [this](LinkSigned& tokens) {
            connections_.set_link_token(std::move(tokens.token));
            private_values_.set_reader_token(std::move(tokens.reader_token));
        },
        [this](NoteSigned& note) { roll_call_.on(note); },
        [this](SiteMessage& message) { roll_call_.on(message); },
        [this](TokenSubmitted& submitted) { submissions_.on(submitted); },
        [this](TransactionRestored& restored) { transactions_.on(restored); },
        [this](ResultsRestored& restored) { transactions_.on(std::move(restored)); },
        [this](DraftAllowed& allowed) {
            transactions_.allow_deferring(false);
            updates_.on(allowed);
        },
        [this](BlockMined& mined) { updates_.on(std::move(mined)); },
        [this](VoteSigned& vote) { updates_.on(vote); },
        [this](BlockRestored& restored) { updates_.on(std::move(restored)); },
        [this](BlockSaved& saved) {
            private_values_.read_new_blocks();
            updates_.on(saved);
            file_transfers_.on(saved);
        },
        [this](BlockForwarded& forwarded) { block_gossip_.on(forwarded); },
        [this](SegmentsRestored& restored) { file_transfers_.on(restored); },
        [this](ExportRequested& request) { file_transfers_.on(request); },
        [this](DownloadProgress& progress) { file_transfers_.on(progress); },
        [this](DownloadFailed& failure) { file_transfers_.on(failure); },
        [this](FileBlock& block) { file_transfers_.on(std::move(block)); },
        [this](FileEnd& end) { file_transfers_.on(end); },
        [this](SnapshotsShared& shared) { requests_.on(std::move(shared)); },
        [this](PauseChanged& change) {
            pauses_.set(change.reason, change.applies);
            file_transfers_.pauses_changed();
        },
        [](ClockConfirmed&) {},  // see `set_time`
        [this](Tick&) { tick(); },
    };
    std::visit(handlers, event);
}

void Engine::dispatch_message(PeerMessage received) {
    const auto from = received.peer;
    const base::Overloaded handlers{
        [&](wire::Identity& identity) { connections_.receive(from, identity); },
        [&](wire::Hello& hello) {
            if (connections_.receive(from, std::move(hello))) entry_gossip_.send_list(from);
        },
        [&](wire::Inv& ids) { entry_gossip_.receive(from, ids); },
        [&](wire::Get& request) { entry_gossip_.receive(from, request); },
        [&](wire::Entries& entries) {
            entry_gossip_.receive(from, std::move(entries), received.ids);
        },
        [&](wire::Head& head) { block_gossip_.receive(from, std::move(head)); },
        [&](wire::NewBlock& block) { block_gossip_.receive(from, std::move(block)); },
        [&](wire::NewBlockEntries& entries) { block_gossip_.receive(from, std::move(entries)); },
        [&](wire::Headers& headers) { downloads_.receive(from, headers); },
        [&](wire::Blocks& blocks) { downloads_.receive(from, std::move(blocks)); },
        [&](wire::GetHeaders& request) { requests_.receive(from, request); },
        [&](wire::GetBlocks& request) { requests_.receive(from, request); },
        [&](wire::GetSnapshot& request) { requests_.receive(from, request); },
        // A newcomer asks before its engine starts, so this answer has come too late.
        [](wire::SnapshotPart&) {},
        [&](wire::PrivateMessage& values) {
            transactions_.execute_for(values);
            private_values_.receive(from, values);
        },
        [&](wire::HistoryMessage& history) { dispatch_history(from, std::move(history)); },
    };
    std::visit(handlers, received.message);
}

void Engine::dispatch_history(wire::PeerId from, wire::HistoryMessage message) {
    const base::Overloaded handlers{
        [&](wire::GetOldIds& request) { requests_.receive(from, request); },
        [&](wire::GetOldBlocks& request) { requests_.receive(from, request); },
        [&](wire::OldIds& ids) { outbox_.add(ForwardHistory{from, std::move(ids)}); },
        [&](wire::OldBlocks& blocks) { outbox_.add(ForwardHistory{from, std::move(blocks)}); },
    };
    std::visit(handlers, message);
}

void Engine::tick() {
    transactions_.tick();
    downloads_.tick();
    block_gossip_.tick();
    connections_.update_wallets();  // link tokens expire
    private_values_.tick();
    roll_call_.tick(mining_.has_key(), voting_.find_readiness());
    voting_.tick();
    connections_.check_deadlines();
    file_transfers_.tick();
}

void Engine::publish_view() {
    auto view = std::make_shared<View>();
    view->now = now_;
    view->clock_jump = clock_guard_.jump();
    view->pauses = pauses_;
    view->clock_error = clock_.error();
    view->block_age = clock_.age_of_new_blocks();
    view->last_refusal = outbox_.last_refusal();
    updates_.describe(*view);
    transactions_.describe(*view);
    connections_.describe(*view);
    roll_call_.describe(*view);
    voting_.describe(*view);
    mining_.describe(*view);
    downloads_.describe(*view);
    file_transfers_.describe(*view);
    private_values_.describe(*view);
    outbox_.add(PublishView{std::move(view)});
}

}  // namespace engine
