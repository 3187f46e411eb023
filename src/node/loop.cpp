// SPDX-License-Identifier: Apache-2.0
#include "node/loop.hpp"

#include <algorithm>
#include <filesystem>

#include "node/log_repairs.hpp"
#include "node/pending_file.hpp"
#include "node/pinned_block.hpp"

namespace node {

using base::Json;
using std::chrono::milliseconds;

namespace {

engine::Event event_of(engine::Ticket ticket, api::SubmitToken& request) {
    return engine::TokenSubmitted{ticket, std::move(request.token), std::move(request.disclosures)};
}
engine::Event event_of(engine::Ticket ticket, const api::ExportBlocks& request) {
    return engine::ExportRequested{ticket, request.from, request.to};
}

}  // namespace

Loop::Loop(LastingParts node, Network& network, const GenesisBlocks& first_blocks)
    : node_{node},
      network_{network},
      files_{network.files()},
      first_blocks_{first_blocks},
      block_log_{node.options.home + "/blocks.log"},
      resources_{node.options.home},
      miner_{node.options.mining_threads,
             [this](miner::Solution solution) { node_.queue.push(std::move(solution)); }},
      driver_{engine_options(), first_blocks.genesis, *this} {}

Loop::~Loop() { node_.api.close(); }

engine::Options Loop::engine_options() {
    const auto& options = node_.options;
    const auto& network = first_blocks_.genesis->id();
    const auto key = node_.signers.key_id();
    engine::Options to;
    to.alone = options.alone;
    to.pinned = PinnedBlock{node_.dir, network}.read();
    if (key && options.data_keys != nullptr) {
        to.exchange = std::make_shared<private_data::Exchange>(*key, options.data_keys,
                                                               node_.random_bytes, options.alone);
        private_file_ = std::make_unique<PrivateFile>(options.home, options.data_keys,
                                                      node_.random_bytes, *to.exchange, node_.log);
    }
    if (options.mine) to.miner = key;
    to.witnesses = node_.signers.read_witnesses(node_.dir, network);
    return to;
}

void Loop::run() {
    restore();
    if (is_ending()) return;
    load_pending(node_.dir,
                 [this](engine::TransactionRestored event) { driver_.handle(std::move(event)); });
    node_.signers.reset_link();
    renew_link_token();
    refresh_info();
    node_.api.open(network_.torrents().port());
    refresh_info();
    node_.api.announce(network_.links());
    handle_events();
    save_pending(node_.dir, *node_.api.view());
}

/// Gives the engine the blocks that are on the disk.
void Loop::restore() {
    for (const auto& block : first_blocks_.registrations)
        driver_.handle(engine::BlockRestored{block});
    std::int64_t blocks = 0;
    const auto opened = block_log_.open([&](std::string_view text) {
        auto block = chain::read_next_block(text);
        if (!block) return;
        driver_.handle(engine::BlockRestored{std::move(*block)});
        ++blocks;
    });
    report_repairs(opened, node_.log);
    if (blocks > 0)
        node_.log.write("restored", "read " + std::to_string(blocks) + " blocks from disk");
    for (const auto& name : files_.saved_files()) {
        BlockFile file{files_.path_of(name), std::nullopt};
        for (bool more = true; more;) {
            auto event = file.next();
            more = std::holds_alternative<engine::FileBlock>(event);
            driver_.handle(std::move(event));
        }
    }
}

void Loop::handle_events() {
    for (auto& event : network_.take_early_events()) handle(std::move(event));
    Ticks ticks{node_.options.alone, node_.random_bytes};
    while (!is_ending()) {
        // While a download is read, one block at a time, other events are handled in between.
        handle_queue(files_.is_reading() ? milliseconds{0} : ticks.wait(kEventWaitMax));
        if (files_.is_reading()) driver_.handle(files_.read_download());
        draft_timer_.draft([this](std::int64_t gas) { driver_.handle(engine::DraftAllowed{gas}); });
        if (ticks.take()) tick();
    }
}

void Loop::tick() {
    node_.api.refresh_certificate();
    if (const auto progress = files_.log_progress()) driver_.handle(*progress);
    for (auto& vote : node_.signers.take_late_votes())
        driver_.handle(engine::VoteSigned{std::move(vote)});
    renew_link_token();
    driver_.handle(engine::Tick{});
    refresh_info();
}

void Loop::renew_link_token() {
    if (auto link = node_.signers.renew_link(
            first_blocks_.genesis->id(), network_.torrents().tls_key(), private_file_ != nullptr))
        driver_.handle(std::move(*link));
}

void Loop::refresh_info() {
    api::NodeInfo info;
    info.alone = node_.options.alone;
    info.has_locked_values =
        private_file_ == nullptr && std::filesystem::exists(node_.options.home + "/private.log");
    node_.signers.describe(info);
    network_.describe(info, node_.api.view().get(), node_.api.addresses());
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
    for (; left > 0 && !is_ending(); --left) {
        auto event = draft_timer_.wait([&] { return node_.queue.pop(std::exchange(timeout, {})); });
        if (!event) break;
        const bool is_command = std::holds_alternative<ApiCommand>(*event);
        std::visit([this](auto& what) { handle(std::move(what)); }, *event);
        if (is_command) handle_message(engine::Scheduler::From::members);
    }
    handle_message(engine::Scheduler::From::anyone);
}

void Loop::handle_message(engine::Scheduler::From from) {
    if (const auto report = driver_.handle_message(from))
        network_.torrents().release(report->peer,
                                    static_cast<std::size_t>(report->work.received_bytes));
}

void Loop::handle(ApiCommand command) {
    const auto ticket = next_ticket_++;
    tickets_.emplace(ticket, std::move(command.respond));
    driver_.handle(
        std::visit([&](auto& request) { return event_of(ticket, request); }, command.command));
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
    driver_.handle(engine::BlockMined{std::move(*block)});
}

void Loop::handle(wire::SwarmEvent event) {
    network_.observe(event);
    if (std::holds_alternative<wire::FileFetched>(event)) refresh_info();
    driver_.receive(std::move(event));
}

// Effects of the engine.

std::int64_t Loop::steady_ms() const {
    return std::chrono::steady_clock::now().time_since_epoch() / milliseconds{1};
}

void Loop::perform(engine::Reply reply) {
    auto ticket = tickets_.extract(reply.ticket);
    if (ticket) ticket.mapped()(std::move(reply.answer));
}

void Loop::perform(engine::SendMessage message) {
    network_.torrents().send(message.peer, std::move(message.bytes));
}

void Loop::perform(const engine::ShareFile& file) {
    files_.share(file);
    if (node_.api.is_open()) refresh_info();  // the API offers the torrent at once
}

void Loop::perform(engine::StartMining what) { miner_.start(jobs_.add(std::move(what.draft))); }

void Loop::perform(const engine::StopMining&) {
    miner_.pause();
    jobs_.clear();
}

void Loop::perform(const engine::StoreBlock& block) {
    const auto bytes = std::to_string(block.lines.size());
    const auto trace = [&](const char* event, const char* text) {
        if (node_.log.is_enabled(Level::trace))
            node_.log.write(event, bytes + text, Json::object(), Level::trace);
    };
    block_log_.append(block.lines, [&] { trace("written", " bytes of a block are written"); });
    trace("synced", " bytes of a block are on the disk");
}

void Loop::perform(engine::StorePrivate what) { private_file_->write(std::move(what.writes)); }

void Loop::perform(engine::PublishView what) { node_.api.publish(std::move(what.view)); }

std::string Loop::sign(const engine::SignVote& vote) { return node_.signers.sign_vote(vote); }

}  // namespace node
