// SPDX-License-Identifier: Apache-2.0
#include "engine/driver.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/overloaded.hpp"

namespace engine {

/// A decoded message whose transactions are with the verifiers.
struct PreparedMessage {
    base::Result<wire::Message> message;
    std::optional<chain::PreparedEntries> entries = std::nullopt;
};

namespace {

/// For a shorter message, waking a verifier saves too little, and would delay a lone transaction.
constexpr std::size_t kPreparedBytesMin = 4'096;

/// That many transactions of a batch share a sync.  Peers wait meanwhile.
constexpr std::size_t kHeldTransactionsMax = 16;

/// A refusal must not wait, because it cancels the rest of its batch.
bool may_wait_for_sync(const Effects& effects) {
    const auto is_refusal = [](const Effect& effect) {
        const auto* reply = std::get_if<Reply>(&effect);
        return reply != nullptr && !std::holds_alternative<Acceptance>(reply->answer);
    };
    const auto is_write = [](const Effect& effect) {
        return std::holds_alternative<StorePrivate>(effect);
    };
    return std::ranges::any_of(effects, is_write) && std::ranges::none_of(effects, is_refusal);
}

/// Returns true if neither a peer nor a client can learn of a block through this effect.
bool is_internal(const Effect& effect) {
    return std::holds_alternative<LogLine>(effect) || std::holds_alternative<StopMining>(effect) ||
           std::holds_alternative<RequestDraft>(effect) ||
           std::holds_alternative<StorePending>(effect);
}

/// Lets consecutive blocks share the sync of the last one.
void combine_syncs(Effects& effects) {
    StoreBlock* previous = nullptr;
    for (auto& effect : effects) {
        if (is_internal(effect)) continue;
        auto* block = std::get_if<StoreBlock>(&effect);
        if (block != nullptr && previous != nullptr) previous->must_sync = false;
        previous = block;
    }
}

/// A vote takes a sync and a signature.  Clients that wait for the view need not wait for them.
void move_votes_to_end(Effects& effects) {
    const auto is_other = [](const Effect& effect) {
        return !std::holds_alternative<SignVote>(effect);
    };
    std::stable_partition(std::ranges::find_if_not(effects, is_other), effects.end(), is_other);
}

}  // namespace

void Driver::handle(Event event) {
    apply_held();
    apply(step(std::move(event)));
    if (engine_.has_forwarded_block()) handle(BlockForwarded{});
    send_due_gossip();
}

void Driver::handle_command(Event event, bool has_next_transaction) {
    if (!std::holds_alternative<TokenSubmitted>(event)) return handle(std::move(event));
    auto effects = step(std::move(event));
    const bool may_wait = has_next_transaction && may_wait_for_sync(effects);
    std::ranges::move(effects, std::back_inserter(held_));
    if (++held_count_ < kHeldTransactionsMax && may_wait) return;
    apply_held();
    send_due_gossip();
}

void Driver::apply_held() {
    if (std::exchange(held_count_, 0) > 0) apply(std::exchange(held_, {}));
}

void Driver::handle_all(std::vector<Event> events) {
    apply_held();
    Effects all;
    for (auto& event : events) {
        if (!all.empty() && std::holds_alternative<PublishView>(all.back())) all.pop_back();
        std::ranges::move(step(std::move(event)), std::back_inserter(all));
        host_.note_progress();
    }
    apply(std::move(all));
}

void Driver::receive(wire::SwarmEvent event) {
    std::visit(base::Overloaded{
                   [this](wire::PeerUp& up) {
                       scheduler_.add_peer(up.peer, std::move(up.address_group));
                       handle(PeerUp{up.peer, up.tls_key, up.knows_new_block, up.protocol_version});
                   },
                   [this](wire::PeerDown& down) {
                       scheduler_.remove_peer(down.peer);
                       handle(PeerDown{down.peer});
                   },
                   [this](wire::MessageReceived& message) { enqueue(std::move(message)); },
                   [this](wire::MessageProgress& progress) { handle(progress); },
                   [](wire::FileFetched&) {},
                   [this](wire::FetchFailed& file) { handle(DownloadFailed{file.id}); },
               },
               event);
}

/// Flow control limits this work, which the peer pays for only when it is the message's turn.
void Driver::enqueue(wire::MessageReceived received) {
    WaitingMessage waiting{received.peer, std::move(received.bytes)};
    if (waiting.bytes.size() >= kPreparedBytesMin &&
        scheduler_.is_member_with_budget(waiting.peer, host_.steady_ms())) {
        waiting.prepared =
            std::make_shared<PreparedMessage>(PreparedMessage{wire::decode(waiting.bytes)});
        auto& [message, entries] = *waiting.prepared;
        if (const auto* list = message ? std::get_if<wire::Entries>(&*message) : nullptr)
            entries = engine_.start_verifying(list->tokens);
    }
    scheduler_.push(std::move(waiting));
}

std::int64_t Driver::finish_verifying(PreparedMessage& prepared) {
    std::int64_t signatures = 0;
    // The last result comes last, so the loop sleeps only once.
    for (auto index = prepared.entries ? prepared.entries->size() : 0; index > 0; --index)
        signatures += engine_.finish_verifying(*prepared.entries, index - 1) ? 1 : 0;
    return signatures;
}

std::optional<Driver::MessageReport> Driver::handle_message(Scheduler::From from) {
    apply_held();
    send_due_gossip();
    if (held_draft_) request_draft(*held_draft_);
    const auto received = scheduler_.pop(from, host_.steady_ms());
    if (!received) return std::nullopt;
    const auto peer = received->peer;
    const auto& prepared = received->prepared;
    const auto signatures = prepared ? finish_verifying(*prepared) : 0;
    auto message = prepared ? std::move(prepared->message) : wire::decode(received->bytes);
    std::vector<base::EntryId> ids;
    if (prepared && prepared->entries)
        for (std::size_t i = 0; i < prepared->entries->size(); ++i)
            ids.push_back(prepared->entries->id(i));
    auto effects = step(message ? Event{PeerMessage{peer, std::move(*message), std::move(ids)}}
                                : InvalidMessage{peer});
    auto work = engine_.last_work();
    work.signatures += signatures;
    work.received_bytes = std::ssize(received->bytes);
    for (const auto& effect : effects)
        if (const auto* sent = std::get_if<SendMessage>(&effect); sent && sent->peer == peer)
            work.sent_bytes += std::ssize(sent->bytes);
    apply(std::move(effects));
    execute_forwarded_block(work);
    scheduler_.charge(work.price(), host_.steady_ms());
    send_due_gossip();
    return MessageReport{peer, work};
}

void Driver::execute_forwarded_block(Work& work) {
    if (!engine_.has_forwarded_block()) return;
    auto effects = step(BlockForwarded{});
    work.signatures += engine_.last_work().signatures;
    work.useful_bytes += engine_.last_work().useful_bytes;
    apply(std::move(effects));
}

void Driver::send_due_gossip() {
    if (!engine_.has_gossip() || host_.steady_ms() < next_gossip_ms_) return;
    next_gossip_ms_ = host_.steady_ms() + host_.gossip_interval_ms();
    apply(engine_.take_gossip());
}

std::optional<std::int64_t> Driver::wait_ms() {
    const auto now_ms = host_.steady_ms();
    auto wait = scheduler_.wait_ms(now_ms);
    const auto wake_at = [&](std::int64_t time_ms) {
        const auto left = std::max<std::int64_t>(time_ms - now_ms, 0);
        wait = std::min(wait.value_or(left), left);
    };
    if (engine_.has_gossip()) wake_at(next_gossip_ms_);
    if (held_draft_) wake_at(pace_.due_ms());
    return wait;
}

void Driver::request_draft(RequestDraft request) {
    held_draft_.reset();
    if (request.is_follow_up && host_.steady_ms() < pace_.due_ms())
        held_draft_ = request;
    else
        host_.apply(request);
}

void Driver::apply(Effects effects) {
    move_votes_to_end(effects);
    combine_syncs(effects);
    for (auto& effect : effects) {
        if (!host_.may_continue()) return;
        std::visit(base::Overloaded{
                       [this](SignVote& vote) { votes_.push_back(host_.sign(vote)); },
                       [this](SignNote& note) { note_ = host_.sign_note(note); },
                       [this](RequestDraft& request) { request_draft(request); },
                       [this](StartMining& start) {
                           if (start.draft.is_follow_up)
                               pace_.add_block(start.draft.entries, host_.steady_ms());
                           host_.apply(std::move(start));
                       },
                       [this](SetPeerWallet& change) {
                           scheduler_.set_wallet(change.peer, change.wallet);
                           host_.apply(change);
                       },
                       [this](Disconnect& disconnect) {
                           scheduler_.remove_peer(disconnect.peer);
                           host_.apply(disconnect);
                       },
                       [this](auto& other) { host_.apply(std::move(other)); },
                   },
                   effect);
    }
    host_.after_step();
    // Each vote of this step is an event of its own.
    for (auto& vote : std::exchange(votes_, {})) {
        if (vote.empty()) continue;  // the host cannot sign now, and sends VoteSigned later
        host_.before_vote(vote);
        handle(VoteSigned{std::move(vote)});
    }
    if (!note_.empty()) handle(NoteSigned{std::exchange(note_, {})});
}

}  // namespace engine
