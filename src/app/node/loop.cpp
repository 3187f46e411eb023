// SPDX-License-Identifier: Apache-2.0
#include "node/loop.hpp"

#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <thread>

#include "api/status/advice.hpp"
#include "api/status/advice/protocol_advice.hpp"
#include "api/status/backup_status.hpp"
#include "backup/records.hpp"
#include "base/no_space.hpp"
#include "chain/genesis.hpp"
#include "node/command_event.hpp"
#include "node/peers/swarm_options.hpp"
#include "store/file_names.hpp"

namespace node {

using base::Json;
using engine::Pause;
using std::chrono::milliseconds;

namespace {

/// The node ends if more events arrive while it waits for disk space.
constexpr std::size_t kWaitingEventsMax = 200'000;
/// After each command of a client, the node handles messages of members for up to this time.
constexpr std::int64_t kMembersTurnMs = 5;
/// The limit for the tokens of clients that the verifiers get at once.
constexpr std::size_t kVerifiedAheadBytes = 1 << 20;

/// No --disk-reserve is lower.
constexpr std::uint64_t kSubmissionFreeBytesMin = 1 << 20;

/// Ends the effects of an event if the node is stopped while it waits for disk space.
struct StoppedOnFullDisk {};

bool has_other_block(const chain::ValidBlock& tip, const ledger::Checkpoint& block) {
    return block.height <= tip.height() && block.height >= tip.first_height() &&
           tip.id_at(block.height) != block.id;
}

}  // namespace

Loop::Loop(LastingParts node, Network& network, Storage& storage, const GenesisBlocks& first_blocks)
    : node_{node},
      network_{network},
      files_{network.files()},
      first_blocks_{first_blocks},
      storage_{storage},
      segment_repair_{node.options.home, network.torrents(), node.log},
      resources_{node.options.home},
      miner_{node.options.mining_threads,
             [this](miner::Solution solution) { node_.queue.push(std::move(solution)); }},
      driver_{engine_options(), first_blocks.genesis, *this} {
    network_.services().open(engine::kSitesService, [] {});  // each tick takes its messages
}

Loop::~Loop() {
    network_.services().close(engine::kSitesService);
    node_.api.close();
}

engine::Options Loop::engine_options() {
    const auto& options = node_.options;
    const auto& network = first_blocks_.genesis->id();
    const auto key = node_.signers.key_id();
    engine::Options to;
    to.beat = [this] { note_progress(); };
    to.saved = storage_.take_saved();
    to.pauses.set(Pause::unvalidated_history, true);
    to.pauses.set(Pause::second_copy, second_copy_.exists());
    to.wallet_key = key;
    KnownPeers known_peers{node_.dir};
    known_peers.load();
    if (key)
        to.site = engine::SiteIdentity{*key, JOT_VERSION,
                                       options.announce.empty() ? "" : options.announce.front(),
                                       find_tunnel_origin(options), known_peers.list_absences()};
    to.verifiers = &verifiers_;
    to.alone = options.alone;
    to.is_only_member = options.only_member;
    to.held_time = clock_jump_.read_held_time(wall_clock());
    to.unfinal_bytes_max = options.unfinal_limit << 20;
    to.further_pins = pinned_.read_earlier();
    if (!pinned_.is_new()) {
        to.pinned = pinned_.read();
        if (const auto fork = pinned_.read_fork()) to.further_pins.push_back(*fork);
    }
    if (key && options.data_keys != nullptr) {
        private_file_ = std::make_unique<PrivateFile>(
            options, node_.disk, node_.random_bytes, [this] { note_progress(); }, node_.log);
        to.exchange = exchange_ = std::make_shared<private_data::Exchange>(
            *key, private_file_->store(), options.data_keys, node_.random_bytes, options.alone);
        exchange_->set_deposit_limit(options.deposit_limit << 20);
        update_circumstances();
    }
    if (to.saved != nullptr && to.saved->first_height().value > 0) {
        begin_history(to);
        return to;  // without keys for mining and voting
    }
    if (options.mine) to.miner = key;
    to.witnesses = node_.signers.read_witnesses(node_.dir, network);
    to.restored = node_.signers.begin_recovery(node_.dir);
    return to;
}

void Loop::begin_history(const engine::Options& start) {
    const auto& options = node_.options;
    const HistoryWorker::Options worker{first_blocks_.genesis,
                                        {pinned_.read_for_store(), options.base_changes},
                                        options.disk_reserve << 20,
                                        [&queue = node_.queue] { queue.push(WakeUp{}); }};
    history_.emplace(options.home, node_.disk, network_.torrents(), node_.log, *start.saved,
                     worker);
}

void Loop::run() {
    try {
        restore();
        if (is_ending()) return;
        if (pinned_.is_new()) return take_new_pin();
        serve();
        if (private_file_) base::write_if_space([this] { private_file_->store().close(); });
        if (!fork_) return storage_.prepare_stop();
        leave_chain(*fork_);
        write_when_possible([this] { pinned_.write_fork(*fork_); });
    } catch (const StoppedOnFullDisk&) {
        // Nobody has learnt of what the node could not write.
    }
}

void Loop::take_new_pin() {
    const auto& tip = *driver_.engine().chain().tip();
    auto last_kept = tip.height();
    if (const auto block = pinned_.read(); block && has_other_block(tip, *block)) {
        leave_chain(*block);
        last_kept = {block->height.value - 1};
    }
    auto earlier = pinned_.read_earlier();
    std::erase_if(earlier, [&](const ledger::Checkpoint& block) {
        return block.height > last_kept || has_other_block(tip, block);
    });
    write_when_possible([&] { pinned_.write_earlier(earlier); });
    pinned_.end_change();
}

/// Prepares a start at which this block is pinned.
void Loop::leave_chain(const ledger::Checkpoint& block) {
    const auto& tip = *driver_.engine().chain().tip();
    if (!has_other_block(tip, block)) return;
    std::size_t count = 0;
    write_when_possible([&] {
        count = abandoned_file_.add_blocks(tip, std::max(block.height, tip.first_height().next()));
        node_.signers.forget_left_votes(driver_.engine(), block.height,
                                        pinned_.read().value_or(block).height);
    });
    node_.log.write("chain_left",
                    "The node leaves its blocks from " + std::to_string(block.height.value) +
                        " on, because they conflict with the pinned block. Their transactions are "
                        "in abandoned.txt: " +
                        std::to_string(count) + '.',
                    Json::object({{"height", block.height.value},
                                  {"transactions", static_cast<std::int64_t>(count)}}),
                    logging::Level::warning);
}

/// Gives the engine the blocks above the saved state.  It is paused meanwhile.
void Loop::restore() {
    driver_.handle(engine::PauseChanged{Pause::low_disk, storage_.is_disk_low()});
    for (const auto& block : first_blocks_.registrations)
        driver_.handle(engine::BlockRestored{block});
    while (!is_ending() && replay_.step()) {
        note_progress();
        use_store_results();
        if (!replay_.report_progress()) continue;
        refresh_info();
        node_.api.open_for_status();
    }
}

void Loop::serve() {
    if (second_copy_.exists())
        node_.log.write("second_copy",
                        "This node does not mine or vote, because it has met another node with the "
                        "same wallet. Stop that node, and run `jotchain resume`.",
                        Json::object(), logging::Level::warning);
    share_bases();
    const auto restore_transaction = [this](engine::Event event) {
        driver_.handle(std::move(event));
        note_progress();
    };
    lost_file_.load(restore_transaction);
    // An abandoned transaction may become valid only on the pinned chain, so it waits for that.
    const auto abandoned = abandoned_file_.ids();
    pending_file_.load([&](engine::TransactionRestored event) {
        event.needs_check = lost_file_.needs_check(event.token);
        if (event.was_lost || !abandoned.contains({base::sha256(event.token)}))
            restore_transaction(std::move(event));
    });
    try {
        pending_file_.update(node_.api.view());
        check_clock();
        set_pause(Pause::unvalidated_history, !has_whole_chain());
        node_.signers.reset_link();
        renew_link_token();
        refresh_info();
        note_progress();
        node_.api.open(network_, node_.signers.shared_key());
        refresh_info();
        node_.api.announce(network_.links());
        node_.manager.set_ready();
        begin_action_log();
        handle_events();
    } catch (...) {
        keep_pending();
        throw;
    }
    keep_pending();
}

void Loop::keep_pending() {
    if (!pending_file_.close(node_.api.view()))
        node_.log.write("disk_full", "The disk is full, so the node cannot update pending.txt.",
                        Json::object(), logging::Level::warning);
}

void Loop::handle_events() {
    for (auto& event : network_.take_early_events()) handle(std::move(event));
    Ticks ticks{node_.options.alone, node_.random_bytes};
    const auto can_read = [this] { return files_.is_reading() && !storage_.is_behind(); };
    while (!is_ending()) {
        note_progress();
        // While a download is read, a few blocks at a time, other events are handled in between.
        handle_queue(can_read() ? milliseconds{0} : ticks.wait(kEventWaitMax));
        use_store_results();
        if (can_read()) driver_.handle_all(files_.read_download());
        draft_timer_.draft([this](std::int64_t gas) { driver_.handle(engine::DraftAllowed{gas}); });
        if (ticks.take()) tick();
        if (history_ && history_->advance(driver_.engine().chain())) reopen_ = true;
    }
}

void Loop::use_store_results() {
    auto results = storage_.take_results();
    if (results.saved) {
        auto old_blocks = node_.api.view();
        driver_.handle(engine::BlockSaved{std::move(*results.saved)});
        storage_.saver().release(std::move(old_blocks));
    }
    for (const auto& file : results.torrents) files_.seed(file);
    if (!results.torrents.empty() && node_.api.is_open()) refresh_info();
    if (!results.old_segments.empty())
        driver_.handle(engine::SegmentsRestored{std::move(results.old_segments)});
    set_pause(Pause::saving_behind, storage_.is_behind());
    set_pause(Pause::low_disk, storage_.is_disk_low());
}

void Loop::set_pause(Pause reason, bool applies) {
    if (node_.api.view()->pauses.has(reason) != applies)
        driver_.handle(engine::PauseChanged{reason, applies});
}

/// The following effects rely on this write, so the loop repeats it until the disk has space.
/// Meanwhile the API serves reads from the last view.
void Loop::write_when_possible(const std::function<void()>& write) {
    while (!base::write_if_space(write)) {
        if (node_.queue.is_stopped()) throw StoppedOnFullDisk{};
        if (node_.queue.size() > kWaitingEventsMax) throw disk::NoSpace{node_.options.home};
        if (!std::exchange(is_disk_full_, true))
            node_.log.write("disk_full",
                            "The disk is full. The node only serves reads until you free space.",
                            Json::object(), logging::Level::warning);
        for (const auto& command : node_.queue.take_commands())
            command.respond(base::Refusal{base::Fault::low_disk_space});
        refresh_info();
        note_progress();  // a restart would not free any space
        std::this_thread::sleep_for(kEventWaitMax);
    }
    is_disk_full_ = false;
}

void Loop::tick() {
    node_.api.refresh_certificate();
    network_.services().release_dropped();
    replay_.update_gap_file();
    set_pause(Pause::unvalidated_history, !has_whole_chain());
    resume_if_allowed();
    log_protocol_advice();
    log_role();
    if (action_log_) action_log_->tick(steady_ms());
    storage_.log_repairs();
    share_bases();
    if (history_) history_->tick(storage_.is_disk_low());
    if (!storage_.is_disk_low()) segment_repair_.update(storage_.store().damage());
    if (const auto progress = files_.log_progress()) driver_.handle(*progress);
    for (auto& vote : node_.signers.take_late_votes())
        driver_.handle(engine::VoteSigned{std::move(vote)});
    renew_link_token();
    update_circumstances();
    for (auto& message : network_.services().take(engine::kSitesService))
        driver_.handle(engine::SiteMessage{message.from.peer, std::move(message.body)});
    driver_.handle(engine::Tick{});
    check_clock();
    for (auto& transaction : abandoned_file_.take_due(*node_.api.view()))
        driver_.handle(std::move(transaction));
    pending_file_.flush();
    base::write_if_space([this] { follow_restore(); });
    refresh_info();
}

/// If the node of a member has answered, the restored node has all that the network has.
void Loop::follow_restore() {
    const auto view = node_.api.view();
    const auto& recovery = driver_.engine().vote_recovery();
    const bool ends_now = node_.signers.has_restore_mark() && recovery &&
                          recovery->state() == engine::VoteRecovery::State::done;
    restore_notice_.close_if_recorded(*view);
    if (ends_now && node_.options.only_member && view->members.empty())
        restore_notice_.open(*view->tip, wall_clock());
    node_.signers.save_recovery(node_.dir, driver_.engine());
}

void Loop::check_clock() {
    if (clock_jump_.update(driver_.engine().clock_guard(), node_.api.view()->now))
        driver_.handle(engine::ClockConfirmed{});
}

void Loop::update_circumstances() {
    if (!exchange_) return;
    const auto info = node_.api.info();
    // The first check of the copies comes before the services have started.
    const auto backups = info && info->backups
                             ? *info->backups
                             : api::BackupInfo{.copied_before = backup::update_copied_time(
                                                   node_.options.home, wall_clock())};
    const auto& sent = backups.sent;
    exchange_->set_circumstances({node_.disk.exists(store::kBackedUpFile), !abandoned_file_.empty(),
                                  read_backup_time(node_.options.home),
                                  sent ? sent->values : private_data::SentLog{},
                                  backups.copied_before});
}

void Loop::share_bases() {
    // A node that has started from a snapshot lacks the blocks that would prove its bases.
    if (driver_.engine().chain().tip()->first_height().value > 0) return;
    if (auto files = base_seeds_.update(storage_.store().bases()))
        driver_.handle(engine::SnapshotsShared{std::move(*files)});
}

void Loop::renew_link_token() {
    if (auto link = node_.signers.renew_link(
            first_blocks_.genesis->id(), network_.torrents().tls_key(), private_file_ != nullptr))
        driver_.handle(std::move(*link));
}

void Loop::resume_if_allowed() {
    if (!node_.api.view()->pauses.has(Pause::second_copy) || second_copy_.exists()) return;
    node_.log.write("resumed", "The operator has allowed this node to mine and vote again.");
    set_pause(Pause::second_copy, false);
}

void Loop::log_protocol_advice() {
    const auto text = api::protocol_advice(*driver_.engine().chain().tip());
    if (std::exchange(logged_protocol_advice_, text) != text && !text.empty())
        node_.log.write("upgrade_needed", text, Json::object(), logging::Level::warning);
}

void Loop::log_role() {
    api::NodeInfo info;
    node_.signers.describe(info);
    role_log_.update(*node_.api.view(), info, node_.log);
}

void Loop::log_warnings(const api::NodeInfo& info) {
    const auto view = node_.api.view();
    if (view == nullptr) return;
    const auto earlier = std::exchange(logged_warnings_, api::list_warnings(*view, info));
    for (const auto& text : logged_warnings_)
        if (std::ranges::count(earlier, text) == 0)
            node_.log.write("log", text, Json::object(), logging::Level::warning);
}

/// Events quote records, which must not reach a file or a log collector.  A container can record
/// its terminal too, so the values of a closed network appear nowhere.
void Loop::begin_action_log() {
    const bool shows_events = node_.options.log == logging::Logger::Style::text &&
                              ::isatty(STDOUT_FILENO) == 1 &&
                              !chain::is_closed(*first_blocks_.genesis);
    action_log_.emplace(shows_events ? ActionLog::Detail::events : ActionLog::Detail::names,
                        [this](const std::string& line) { node_.log.write("executed", line); });
    action_log_->tick(steady_ms());
}

void Loop::refresh_info() {
    api::NodeInfo info;
    info.second_copy = second_copy_.read_address();
    info.restore = restore_notice_.period();
    info.alone = node_.options.alone;
    info.has_locked_values =
        private_file_ == nullptr && std::filesystem::exists(node_.options.home + "/private.log");
    if (history_) info.history = history_->info();
    info.storage = storage_.info();
    info.storage.is_disk_full = is_disk_full_;
    replay_.describe(info.storage);
    info.storage.repairs += node_.repairs.total();
    node_.signers.describe(info);
    network_.describe(info, node_.api.view().get(), node_.api.addresses());
    log_warnings(info);
    resources_.measure(info, static_cast<std::int64_t>(miner_.hashes_done()));
    node_.api.publish(std::move(info));
}

// Events of the queue.

/// Handles the events that are in the queue now, or waits for one.  Members take turns with
/// clients of the API.  One message of a stranger may follow at the end.
void Loop::handle_queue(milliseconds timeout) {
    if (const auto wait = driver_.wait_ms()) timeout = std::min(timeout, milliseconds{*wait});
    auto left = node_.queue.size();
    if (left == 0 && timeout > milliseconds{0}) left = 1;
    while ((left > 0 || driver_.holds_effects()) && !is_ending()) {
        left -= std::min<std::size_t>(left, 1);
        auto event = draft_timer_.wait([&] { return node_.queue.pop(std::exchange(timeout, {})); });
        if (!event) break;
        const bool is_command = std::holds_alternative<ApiCommand>(*event);
        std::visit([this](auto& what) { handle(std::move(what)); }, *event);
        if (is_command && !driver_.holds_effects()) handle_messages_of_members();
        note_progress();
    }
    handle_message(engine::Scheduler::From::anyone);
}

/// Each transaction of a client causes several messages, and blocks and votes wait behind them.  So
/// an overloaded node must slow down its clients, or finality would stop.
void Loop::handle_messages_of_members() {
    const auto until = steady_ms() + kMembersTurnMs;
    while (handle_message(engine::Scheduler::From::members) && !is_ending() && steady_ms() < until)
        continue;
}

bool Loop::handle_message(engine::Scheduler::From from) {
    const auto report = driver_.handle_message(from);
    if (report)
        network_.torrents().release(report->peer,
                                    static_cast<std::size_t>(report->work.received_bytes));
    return report.has_value();
}

/// The loop verifies the first token itself, so a lone one waits for no other thread.  Meanwhile
/// the verifiers begin with those behind it.
void Loop::verify_ahead(const std::string& token) {
    // The queue can drop commands.
    if (next_tokens_ && next_texts_[next_token_] != token) next_tokens_.reset();
    if (next_tokens_) {
        driver_.finish_verifying(*next_tokens_, next_token_++);
        if (next_token_ < next_tokens_->size()) return;
        next_tokens_.reset();
    }
    next_token_ = 0;
    next_texts_ = node_.queue.peek_tokens(kVerifiedAheadBytes);
    if (!next_texts_.empty()) next_tokens_ = driver_.start_verifying(next_texts_);
}

void Loop::handle(ApiCommand command) {
    if (const auto* submit = std::get_if<api::SubmitToken>(&command.command)) {
        // The pause comes only with the next measurement, and this client would wait for the disk.
        if (node_.disk.free_bytes() < kSubmissionFreeBytesMin)
            return command.respond(base::Refusal{base::Fault::low_disk_space});
        verify_ahead(submit->token);
    }
    const auto ticket = next_ticket_++;
    tickets_.emplace(ticket, std::move(command.respond));
    driver_.handle_command(to_event(ticket, std::move(command.command)),
                           node_.queue.begins_with_token());
}

void Loop::handle(const miner::Solution& solution) {
    auto draft = jobs_.take(solution);
    if (!draft) return;
    auto block = node_.signers.sign_block(std::move(*draft), solution.nonce);
    if (!block) return;  // the engine asks for a new draft after one block interval
    const auto hash = base::hex(solution.work_hash);
    node_.log.write("mined", "Generated Block with Nonce: " + solution.nonce + ", Hash: " + hash,
                    Json::object({{"hash", hash},
                                  {"height", block->token.header.height.value},
                                  {"nonce", solution.nonce}}));
    draft_timer_.block_mined();
    driver_.handle(engine::BlockMined{std::move(*block)});
}

void Loop::handle(wire::SwarmEvent event) {
    if (const auto* message = std::get_if<wire::MessageReceived>(&event)) {
        if (network_.services().receive(*message)) return;
        if (auto token = network_.take_join_request(*message))
            return node_.api.add_join_request(std::move(*token),
                                              network_.address_of(message->peer));
    }
    if (history_ && history_->observe(event)) return;
    if (auto fetched = segment_repair_.observe(event))
        return storage_.saver().replace(std::move(*fetched));
    network_.observe(event);
    if (std::holds_alternative<wire::FileFetched>(event)) refresh_info();
    driver_.receive(std::move(event));
}

// Effects of the engine.

std::int64_t Loop::steady_ms() const {
    return std::chrono::steady_clock::now().time_since_epoch() / milliseconds{1};
}

void Loop::apply(engine::Reply reply) {
    if (std::holds_alternative<engine::ExportResult>(reply.answer) && has_export_failed_)
        reply.answer = base::Refusal{base::Fault::low_disk_space};
    auto ticket = tickets_.extract(reply.ticket);
    if (!ticket) return;
    if (!std::holds_alternative<engine::Acceptance>(reply.answer))
        return ticket.mapped()(std::move(reply.answer));
    pending_file_.when_saved([respond = std::move(ticket.mapped()),
                              answer = std::move(reply.answer)] { respond(answer); });
}

void Loop::apply(engine::SendMessage message) {
    if (message.is_push) return network_.torrents().push(message.peer, std::move(message.bytes));
    network_.torrents().send(message.peer, std::move(message.bytes));
}

void Loop::apply(const engine::SetPeerWallet& what) {
    network_.set_wallet(what);
    if (history_) history_->set_member(what.peer, what.wallet.has_value());
}

void Loop::apply(const engine::ShareFile& file) {
    if (chain::segment_number(file.file.name)) return;  // its torrents are among the StoreResults
    has_export_failed_ = !base::write_if_space([&] { files_.share(file); });
    if (node_.api.is_open()) refresh_info();  // the API offers the torrent at once
}

void Loop::apply(engine::StartMining what) {
    if (!std::exchange(has_mined_, true)) log_kernel_choice(miner::kernel_choice(), node_.log);
    if (!what.draft.is_follow_up) return miner_.start(jobs_.add(std::move(what.draft)));
    // The search takes less time than waking a thread with a low priority.
    miner_.pause();
    node_.queue.push(miner::find_nonce(jobs_.add(std::move(what.draft))));
}

void Loop::apply(const engine::StopMining&) {
    draft_timer_.cancel();
    miner_.pause();
    jobs_.clear();
}

void Loop::apply(const engine::StoreBlock& block) {
    write_when_possible([&] {
        protocol_version_.raise_to(driver_.engine().chain().tip()->rules.version);
        storage_.append(block);
    });
}

void Loop::apply(const engine::StoreSecondCopy& what) {
    if (second_copy_.exists()) return;
    const auto address = network_.address_of(what.peer);
    write_when_possible([&] { second_copy_.write(address); });
    node_.log.write(
        "second_copy",
        "The node at " + address +
            " has the same wallet as this node, so both stop "
            "mining and voting. Stop one of them, and run `jotchain resume` on the other.",
        Json::object(), logging::Level::error);
    refresh_info();
}

void Loop::apply(engine::StorePrivate) {
    write_when_possible([this] { private_file_->write(); });
}

void Loop::apply(engine::ForwardHistory answer) {
    if (history_) history_->receive(std::move(answer));
}

void Loop::apply(const engine::SendSiteMessage& message) {
    network_.services().send(message.peer, engine::kSitesService, message.text);
}

void Loop::apply(engine::PublishView what) {
    pending_file_.update(what.view);
    lost_file_.update(*what.view);
    abandoned_file_.update(what.view->lost);
    storage_.set_final(what.view->final);
    if (action_log_) action_log_->report_blocks(*node_.api.view()->tip, *what.view->tip);
    node_.api.publish(std::move(what.view));
}

void Loop::apply(const engine::LogLine& line) {
    node_.log.write("log", line.text, Json::object(),
                    line.is_debug ? logging::Level::debug : logging::Level::info);
}

std::string Loop::sign(const engine::SignVote& vote) {
    std::string token;
    write_when_possible([&] { token = node_.signers.sign_vote(vote); });
    return token;
}

}  // namespace node
