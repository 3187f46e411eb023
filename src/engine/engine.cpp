// SPDX-License-Identifier: Apache-2.0
// The events of a node.  messages.cpp contains what peers say, and disk_events.cpp the events
// about files.
#include "engine/engine.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "engine/answers.hpp"
#include "engine/known_blocks.hpp"
#include "ledger/protocol_version.hpp"
#include "private_data/exchange.hpp"
#include "private_data/submission.hpp"

namespace engine {

using base::Fault;
using base::Refusal;

namespace {

std::string name_of(const chain::BlockToken& token) {
    return "block " + std::to_string(token.header.height.value);
}

/// A vote can refer to a block that the snapshot does not include.  The node cannot validate that
/// vote or its block yet, and the sender is not to blame.
template <class Validation>
auto refuse_before_snapshot(const Validation& validate) -> decltype(validate()) {
    try {
        return validate();
    } catch (const chain::BeforeSnapshot& error) {
        return Refusal{Fault::unknown_parent, error.what()};
    }
}

/// The transactions of the blocks from `tip` down to `common`, oldest first.
std::vector<std::string> reverted_transactions(const chain::ValidBlock& tip,
                                               const chain::ValidBlock& common,
                                               LostTransactions& lost) {
    std::vector<std::string> reverted;
    for (const auto* block = &tip; block != &common; block = block->parent.get()) {
        std::vector<std::string> transactions;
        for (std::size_t i = 0; i < block->receipts.size(); ++i) {
            if (!ledger::is_transaction(block->receipts[i])) continue;
            transactions.push_back(block->content.entries[i]);
            lost.block_reverted(block->receipts[i].id, block->height());
        }
        reverted.insert(reverted.begin(), transactions.begin(), transactions.end());
    }
    return reverted;
}

}  // namespace

Engine::Engine(Options options, chain::ValidBlockPtr genesis)
    : chain_{genesis, options.pinned},
      pool_{options.saved ? options.saved : std::move(genesis)},
      files_{options.saved ? Files{*options.saved} : Files{}},
      voters_{options.witnesses.begin(), options.witnesses.end()},
      miner_{options.miner, options.alone},
      pauses_{std::move(options.pauses)},
      exchange_{std::move(options.exchange)},
      wallet_key_{options.wallet_key} {
    cache_.verifiers = options.verifiers;
    if (options.saved) chain_.resume_at(options.saved);
    if (options.restored) recovery_.emplace(*options.restored, options.is_only_member);
    pauses_.set(Pause::vote_recovery, recovery_.has_value());
}

Effects Engine::step(Event event, base::Time now) {
    now_ = now;
    work_ = {};
    const auto signatures = cache_.verifier.count();
    const auto old_tip = chain_.tip()->id();
    for (auto& voter : voters_) voter.begin_step(*chain_.tip(), now);
    clock_.begin_step(now);
    const auto* block = std::get_if<FileBlock>(&event);
    const auto* file = std::get_if<FileEnd>(&event);
    is_restoring_ = std::holds_alternative<BlockRestored>(event) || (block && !block->download) ||
                    (file && !file->download);
    is_reading_file_ = is_restoring_ || block || file;
    std::visit([this](auto&& what) { on(std::forward<decltype(what)>(what)); }, std::move(event));
    add_downloaded_blocks();
    if (chain_.tip()->id() != old_tip)
        for (const auto peer : peers_.all()) update_wallet(peer);
    continue_sync();
    work_.signatures += cache_.verifier.count() - signatures;
    work_.failed_gas = pool_.take_failed_gas();
    const bool must_wait = pauses_.any() || sync_.is_catching_up(now_);
    for (auto& voter : voters_)
        if (auto sign = voter.next_vote(chain_, must_wait, cache_))
            effects_.push_back(std::move(*sign));
    const auto now_situation = situation();
    mine(now_situation);
    if (auto change = clock_.take_change()) log(std::move(*change));
    publish_view(now_situation);
    std::ranges::move(replies_, std::back_inserter(effects_));
    replies_.clear();
    return std::exchange(effects_, {});
}

void Engine::on(const TokenSubmitted& event) {
    if (pauses_.has(Pause::low_disk))
        return replies_.push_back(Reply{event.ticket, Refusal{Fault::low_disk_space}});
    if (!ledger::supports_protocol(chain_.tip()->rules.version))
        return replies_.push_back(Reply{
            event.ticket,
            Refusal{Fault::unknown_protocol,
                    "install a newer version of jotchain on this node, or use another node"}});
    const auto check_disclosures = [&](const auto& tx,
                                       const auto& written) -> base::RuleResult<void> {
        if (!event.disclosures.empty() && chain_.tip()->first_height().value > 0)
            return Refusal{Fault::no_private_store,
                           "it has started from a snapshot; wait until it has validated the "
                           "history, or use another node with --node"};
        if (!event.disclosures.empty() && exchange_ == nullptr)
            return Refusal{Fault::no_private_store, "start it with a wallet and --member"};
        return private_data::check_submission(tx, event.disclosures, written, chain_.tip()->state,
                                              cache_);
    };
    const auto outcome = pool_.add(event.token, now_, cache_, check_disclosures);
    const auto warning = describe_clock_error(clock_.error());
    if (const auto* added = std::get_if<Pool::Added>(&outcome)) {
        // Readers get this transaction at once, and need the earlier ones of its wallet first.
        if (!event.disclosures.empty()) send_batch(chain_.tip()->id());
        // The values are on the disk before any peer hears of their transaction.
        if (!event.disclosures.empty())
            perform(exchange_->submit(event.ticket, event.token, event.disclosures,
                                      private_situation()));
        else
            replies_.push_back(Reply{event.ticket, Acceptance{added->id, warning}});
        if (!added->is_new) return;
        if (const auto& wallet = pool_.find(added->id)->wallet; lost_.has_wallet(wallet))
            if (const auto tx = ledger::verify_tx(event.token, chain_.tip()->state, cache_))
                lost_.transaction_seen(**tx, wallet);
        effects_.push_back(
            LogLine{.text = "transaction " + added->id.hex() + " is pending", .is_debug = true});
        gossip_submitted(added->id, event);
    } else if (const auto* receipt = std::get_if<ledger::Receipt>(&outcome)) {
        replies_.push_back(
            Reply{event.ticket, ContractRefusal{chain_.tip(), event.token, *receipt}});
    } else {
        auto why = std::get<Refusal>(outcome);
        // The client then proposes the same actions as a change.
        if (why.fault != Fault::needs_approval) remember_refusal(why, "transaction");
        if (!warning.empty()) why.detail += (why.detail.empty() ? "" : "; ") + warning;
        replies_.push_back(Reply{event.ticket, std::move(why)});
    }
}

void Engine::on(BlockMined event) {
    const auto name = name_of(event.block.token);
    const bool is_late = event.block.token.header.prev != chain_.tip()->id();
    miner_.block_mined();
    if (pauses_.any()) return;  // the miner found the nonce before it was stopped
    // The roots of our own block come from the same files, so they cannot reveal damage.
    if (const auto parent = chain_.find(event.block.token.header.prev))
        ledger::check_files_again(parent->state, cache_);
    const auto added = add_block(std::move(event.block), {});
    if (!added)
        remember_refusal(added.error(), "our own " + name);
    else if (is_late)
        log(name + " was mined too late: another block has the same parent");
}

void Engine::on(const VoteSigned& event) {
    const auto added = add_vote(event.token);
    if (!added) return remember_refusal(added.error(), "our own vote");
    send_ids({base::EntryId{base::sha256(event.token)}});
}

void Engine::on(const DraftAllowed& event) {
    const auto now_situation = situation();
    const auto& tip = chain_.tip();
    if (!miner_.may_draft(*tip, now_situation, now_, cache_)) return;
    auto entries = chain_.votes_for_next_block(*tip);
    std::ranges::move(pool_.transactions_for_next_block(event.gas_max),
                      std::back_inserter(entries));
    auto draft = miner_.draft(tip, entries, now_situation, event.gas_max, now_, cache_);
    chain_.keep_draft(draft);
    effects_.push_back(StartMining{std::move(draft)});
}

void Engine::on(const Tick&) {
    keep_lost(pool_.expire(now_, cache_), *chain_.tip());
    lost_.clean_up(*chain_.tip(), now_);
    sync_.check_speed(now_);
    early_transactions_.expire(now_);
    failed_miners_.expire(now_);
    for (const auto peer : peers_.all()) update_wallet(peer);  // link tokens expire
    // A chain that is only partly restored must not decide which private values are deleted.
    if (exchange_ && !pauses_.has(Pause::unvalidated_history))
        perform(exchange_->tick(private_situation()));
    if (pauses_.has(Pause::vote_recovery)) recover_votes();
    std::vector<wire::PeerId> late;
    std::vector<wire::PeerId> silent;
    for (const auto peer : peers_.all()) {
        if (peers_.is_silent(peer, now_)) silent.push_back(peer);
        if (sync_.is_late(peer, now_))
            late.push_back(peer);
        else if (peers_.needs_new_hello(peer, now_))
            send_hello(peer);
        // The peer that announced the block may no longer have its entries, if its tip has changed.
        if (relay_.is_late(peer, now_)) {
            relay_.remove_peer(peer);
            sync_.want_headers(peer);
        }
    }
    for (const auto peer : silent)
        disconnect(peer, Refusal{Fault::bad_message, "the peer has not sent hello"});
    for (const auto peer : late) {
        sync_.stop(peer);
        punish(peer, {{Fault::bad_message, "the peer has not answered"}, true});
    }
    auto* file = sync_.file();
    if (file != nullptr && pauses_.stops_downloads()) file->extend_deadlines(now_);
    if (file != nullptr && file->is_stuck(now_)) {
        effects_.push_back(RemoveFile{file->offer().id});
        end_failed_file();
    }
}

base::RuleResult<void> Engine::add_block(chain::Block block, const Source& source) {
    const auto old_tip = chain_.tip();
    auto added = add_single_block(std::move(block), source.from_disk);
    if (!added) return added;
    while (auto next = detached_.take_next())
        static_cast<void>(add_single_block(std::move(*next), true));
    if (chain_.tip() != old_tip) tip_changed(old_tip, source);
    return added;
}

base::RuleResult<void> Engine::add_single_block(chain::Block block, bool from_disk) {
    const auto id = block.token.id;
    if (is_known(chain_, block.token)) return {};
    if (chain_.was_refused(id)) return Refusal{Fault::block_shape, "the block was refused before"};
    const auto name = name_of(block.token);
    auto added = refuse_before_snapshot([&] { return chain_.add(std::move(block), now_, cache_); });
    if (!added) {
        remember_refusal(added.error(), name);
        return added.error();
    }
    if (!from_disk) {
        auto lines = chain::block_text((*added)->content);
        work_.useful_bytes += std::ssize(lines);
        effects_.push_back(StoreBlock{std::move(lines), id, (*added)->height()});
    }
    for (const auto& receipt : (*added)->receipts)
        if (const auto vote = chain_.votes().find(receipt.id); vote != chain_.votes().end())
            vote_seen(vote->second.vote);
    detached_.parent_added(id);
    const auto early = early_votes_.take(id);
    early_votes_.remove_up_to(chain_.final()->height());
    std::vector<base::EntryId> fresh;
    for (const auto& token : early)
        if (const auto is_new = add_vote(token); is_new && *is_new)
            fresh.push_back({base::sha256(token)});
    send_ids(std::move(fresh));
    return {};
}

base::RuleResult<bool> Engine::add_vote(const std::string& token) {
    auto vote = ledger::parse_vote(token);
    if (!vote) return vote.error();
    if (vote->network != chain_.genesis()->id()) return Fault::wrong_network;
    if (vote->target.height <= chain_.final()->height()) return false;
    if (chain_.find(vote->target.id) == nullptr) return keep_early_vote(std::move(*vote));
    const auto copy = *vote;
    const auto old_tip = chain_.tip();
    const auto is_new =
        refuse_before_snapshot([&] { return chain_.add_vote(std::move(*vote), cache_); });
    if (!is_new) return is_new;
    if (*is_new) vote_seen(copy);
    if (chain_.tip() != old_tip) tip_changed(old_tip, {});
    return is_new;
}

void Engine::vote_seen(const ledger::Vote& vote) {
    for (auto& voter : voters_) {
        voter.vote_seen(vote);
        if (recovery_ && voter.key() == vote.jws.kid) recovery_->vote_found(vote);
    }
}

void Engine::recover_votes() {
    std::vector<VoteRecovery::Peer> peers;
    for (const auto peer : peers_.all())
        peers.push_back({peer, peers_.hello(peer), wallets_.wallet_of(peer).has_value()});
    auto other_pauses = pauses_;
    other_pauses.set(Pause::vote_recovery, false);
    const auto before = recovery_->state();
    recovery_->tick(peers, chain_, other_pauses.any() || sync_.is_catching_up(now_));
    if (recovery_->state() != before) log(recovery_->describe());
    if (recovery_->state() != VoteRecovery::State::done) return;
    pauses_.set(Pause::vote_recovery, false);
    std::vector<base::KeyId> keys;
    for (const auto& voter : voters_) keys.push_back(voter.key());
    // If the other witnesses can make a block final, it is safer to wait for that block.
    for (auto& voter : voters_)
        if (voter.last_vote() || are_votes_needed(keys, chain_))
            voter.continue_after(recovery_->found());
}

base::RuleResult<bool> Engine::keep_early_vote(ledger::Vote vote) {
    // Anyone can write a vote.  Looking up the signer first saves verifying most forged signatures.
    const auto& tip = *chain_.tip();
    const auto signer = ledger::find_voting_key(tip.state, vote.jws.kid, cache_);
    if (!signer ||
        (!signer->has_role && !std::ranges::binary_search(chain::voters_of(tip), vote.jws.kid)))
        return false;
    if (early_votes_.contains(vote)) return false;
    if (const auto good = ledger::verify_vote(vote, signer->key, cache_); !good)
        return good.error();
    if (recovery_) vote_seen(vote);  // its block may never arrive
    early_votes_.add(std::move(vote));
    return false;
}

void Engine::tip_changed(const chain::ValidBlockPtr& old_tip, const Source& source) {
    const auto& tip = chain_.tip();
    const auto& common = chain::common_ancestor(*old_tip, *tip);
    const auto reverted = reverted_transactions(*old_tip, common, lost_);
    if (&common != old_tip.get())
        log("reorganisation: replaced " +
            std::to_string(old_tip->height().value - common.height().value) +
            " blocks from block " + std::to_string(common.height().value + 1) + " on");
    miner_.tip_changed(common, *tip, now_);
    keep_lost(pool_.set_tip(tip, reverted, now_, cache_), *old_tip);
    lost_.chain_changed(common, *tip, now_, cache_);
    for (auto& voter : voters_) voter.tip_changed(common, *tip);
    if (!is_restoring_)
        log("block " + std::to_string(tip->height().value) + " " + tip->id().hex() + ", " +
            std::to_string(tip->content.entries.size()) + " entries");
    // Peers compare their clocks with announced blocks, so a node that is catching up announces
    // only the last one.
    if (!is_reading_file_ && source.announce) announce_tip(*old_tip, source.peer);
    add_early_transactions_after_block();
}

MinerPolicy::Situation Engine::situation() {
    std::vector<base::KeyId> own_witnesses;
    for (const auto& voter : voters_) own_witnesses.push_back(voter.key());
    return {.is_catching_up = sync_.is_catching_up(now_),
            .clock_is_wrong = clock_.error() != 0,
            .has_peers = !peers_.empty(),
            .finality_pending = is_finality_pending(chain_, own_witnesses, cache_),
            .pending_gas = pool_.gas(),
            .revision = {pool_.revision(), chain_.votes().size()},
            .is_paused = pauses_.any()};
}

void Engine::mine(const MinerPolicy::Situation& now_situation) {
    auto decision = miner_.decide(*chain_.tip(), now_situation, now_, cache_);
    if (const auto* stop = std::get_if<StopMining>(&decision)) effects_.push_back(*stop);
    if (const auto* request = std::get_if<RequestDraft>(&decision)) effects_.push_back(*request);
}

void Engine::keep_lost(std::vector<RemovedTransaction> removed, const chain::ValidBlock& before) {
    for (auto& line : lost_.add_removed(std::move(removed), before, *chain_.tip(), cache_))
        if (!is_restoring_) log(std::move(line));
}

void Engine::remember_refusal(const Refusal& why, std::string what) {
    last_refusal_ = LastRefusal{why, std::move(what), now_};
}

void Engine::publish_view(const MinerPolicy::Situation& now_situation) {
    auto view = std::make_shared<View>();
    const auto& tip = *chain_.tip();
    view->genesis = chain_.genesis();
    view->tip = chain_.tip();
    view->blocks = chain_.blocks();
    view->pending = pool_.all();
    view->pending_count = pool_.size();
    view->lost = lost_.all();
    view->next_seq = pool_.next_seq_by_wallet();
    describe_peers(*view);
    view->peers_stuck_since = peer_progress_.update(
        view->ready_peers > 0 ? std::optional{view->best_peer_height} : std::nullopt, tip.height(),
        now_);
    view->is_catching_up = now_situation.is_catching_up;
    view->pending_since = pool_.empty() ? now_ : std::max(tip.header().iat, pool_.pending_since());
    const auto& checkpoint = newest_checkpoint(chain_);
    view->final = chain_.final();
    view->justified = chain_.justified();
    view->checkpoint = chain_.find(checkpoint.id());
    for (const auto& [id, leaf] : chain_.leaves()) view->leaves.push_back(leaf);
    view->voters = chain::voters_of(checkpoint).size();
    view->votes = chain_.count_votes(checkpoint);
    view->finality_pending = now_situation.finality_pending;
    view->has_conflict = chain_.has_conflict();
    for (const auto& [key, votes] : chain_.equivocations()) {
        const auto signer = ledger::find_voting_key(tip.state, key, cache_);
        if (signer && signer->has_role) view->equivocations.push_back(votes);
    }
    if (!voters_.empty()) {
        const auto& voter = voters_.front();
        view->witness = voter.status(chain_);
        if (voter.last_vote()) view->last_voted_height = voter.last_vote()->target;
    }
    const auto& allowed = miner_.permission(tip, now_, cache_);
    view->miner = miner_.key();
    view->may_mine = allowed.may_sign;
    view->is_only_miner = allowed.is_only_miner;
    view->is_mining = miner_.is_mining();
    view->pauses = pauses_;
    view->is_downloading = sync_.is_downloading_file();
    view->files = files_.list(tip);
    view->last_refusal = last_refusal_;
    view->clock_error = clock_.error();
    if (exchange_) view->private_values = exchange_->snapshot();
    view->now = now_;
    effects_.push_back(PublishView{std::move(view)});
}

}  // namespace engine
