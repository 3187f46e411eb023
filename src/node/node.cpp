// SPDX-License-Identifier: Apache-2.0
// The loop of a node.
//
// One thread owns the engine and the disk.  Other threads push events into a queue and read the
// latest snapshot.  `perform` carries out what the engine decided, in the same order, so that a
// block is on the disk before any peer hears of it.
#include "node/node.hpp"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <ctime>
#include <filesystem>
#include <map>

#include "base/torrent.hpp"
#include "chain/genesis.hpp"
#include "engine/driver.hpp"
#include "miner/miner.hpp"
#include "node/addresses.hpp"
#include "node/api_certificate.hpp"
#include "node/api_key.hpp"
#include "node/draft_budget.hpp"
#include "node/event_queue.hpp"
#include "node/genesis_file.hpp"
#include "node/http_api.hpp"
#include "node/invite_links.hpp"
#include "node/join_report.hpp"
#include "node/key_devices.hpp"
#include "node/known_peers.hpp"
#include "node/latest.hpp"
#include "node/log_repairs.hpp"
#include "node/miner_jobs.hpp"
#include "node/pending_file.hpp"
#include "node/pinned_block.hpp"
#include "node/private_file.hpp"
#include "node/resource_monitor.hpp"
#include "node/swarm_options.hpp"
#include "node/tick.hpp"
#include "node/torrent_files.hpp"
#include "node/vote_store.hpp"
#include "store/block_log.hpp"
#include "store/data_dir.hpp"
#include "swarm/torrent_swarm.hpp"

namespace node {

namespace fs = std::filesystem;
using base::Json;
using std::chrono::milliseconds;
using std::chrono::steady_clock;

namespace {

constexpr const char* kGenesisFile = "registration_blocks.txt";
constexpr std::size_t kGenesisBytesMax = 8 << 20;
constexpr milliseconds kTick{200};

base::Time wall_clock() { return {static_cast<std::int64_t>(std::time(nullptr))}; }

}  // namespace

struct Node::Impl final : engine::Host {
    Options options;
    Logger log{options.log, options.level};
    KeyDevices key_devices{log};  // the signers throw SigningError while their HSM fails
    std::unique_ptr<jose::Signer> signer;
    std::unique_ptr<jose::Signer> previous_signer;
    std::function<std::string(std::size_t)> random_bytes;
    EventQueue queue;
    std::atomic<bool> stopped = false;
    base::Time started = wall_clock();

    // Snapshots for other threads.
    Latest<engine::View> view;
    Latest<api::NodeInfo> info;

    store::DataDir dir{options.home};
    ApiKey api_key{options.home};
    ApiCertificate certificate{options, log};
    std::unique_ptr<store::BlockLog> block_log;
    std::unique_ptr<PrivateFile> private_file;
    struct VotingKey {
        jose::Signer& signer;
        VoteStore last_vote;
    };
    std::map<base::KeyId, VotingKey> voting_keys;
    KnownPeers known_peers{dir};
    ResourceMonitor resources{options.home};

    std::unique_ptr<swarm::TorrentSwarm> torrents;
    std::unique_ptr<TorrentFiles> files;
    std::unique_ptr<miner::Miner> miner;
    std::unique_ptr<read_model::ReadModel> lists;
    std::unique_ptr<HttpApi> http;
    std::unique_ptr<engine::Driver> driver;

    std::optional<engine::LinkSigner> link_signer;
    std::map<wire::PeerId, std::string> peer_addresses;
    MinerJobs jobs;
    DraftTimer draft_timer;
    InviteLinks invite_links;
    std::vector<wire::SwarmEvent> early_events;  // from before the engine was ready
    std::uint64_t next_ticket = 1;
    std::map<engine::Ticket, std::function<void(engine::Answer)>> tickets;  // open API commands

    Impl(Options o, std::unique_ptr<jose::Signer> key, std::unique_ptr<jose::Signer> previous_key,
         std::function<std::string(std::size_t)> random)
        : options{std::move(o)},
          signer{key_devices.watch(std::move(key))},
          previous_signer{key_devices.watch(std::move(previous_key))},
          random_bytes{std::move(random)} {}

    [[nodiscard]] std::string path(const std::string& name) const {
        return options.home + '/' + name;
    }

    // Effects of the engine.

    [[nodiscard]] base::Time now() const override { return wall_clock(); }
    [[nodiscard]] std::int64_t steady_ms() const override {
        return steady_clock::now().time_since_epoch() / milliseconds{1};
    }

    void perform(engine::Reply reply) override {
        auto ticket = tickets.extract(reply.ticket);
        if (ticket) ticket.mapped()(std::move(reply.answer));
    }
    void perform(engine::SendMessage message) override {
        torrents->send(message.peer, std::move(message.bytes));
    }
    void perform(const engine::Disconnect& what) override {
        const auto& rule = base::rule(what.why.fault);
        log.write("disconnected",
                  "disconnected peer " + peer_addresses[what.peer] + ": " +
                      (what.why.detail.empty() ? std::string{rule.text} : what.why.detail) +
                      " (rule " + std::string{rule.number} + ' ' + std::string{rule.name} + ')',
                  Json::object(), Level::warning);
        torrents->disconnect(what.peer);
    }
    void perform(const engine::SetPeerWallet& what) override {
        torrents->set_wallet(what.peer, what.wallet);
        // Only once for a connection, because it writes to the disk.
        if (what.wallet && invite_links.peers.mark_member(what.peer))
            known_peers.add_member(peer_addresses.at(what.peer));
    }
    void perform(const engine::DownloadFile& file) override { files->download(file); }
    void perform(const engine::RemoveFile& file) override { files->remove(file.id); }
    void perform(const engine::ShareFile& file) override {
        files->share(file);
        if (http != nullptr) refresh_info();  // the API offers the torrent at once
    }
    void perform(const engine::RequestDraft& request) override { draft_timer.request(request); }
    void perform(engine::StartMining what) override {
        miner->start(jobs.add(std::move(what.draft)));
    }
    void perform(const engine::StopMining&) override {
        miner->pause();
        jobs.clear();
    }
    void perform(const engine::StoreBlock& block) override {
        const auto bytes = std::to_string(block.lines.size());
        const auto trace = [&](const char* event, const char* text) {
            if (log.is_enabled(Level::trace))
                log.write(event, bytes + text, Json::object(), Level::trace);
        };
        block_log->append(block.lines, [&] { trace("written", " bytes of a block are written"); });
        trace("synced", " bytes of a block are on the disk");
    }
    void perform(engine::StorePrivate what) override {
        private_file->write(std::move(what.writes));
    }
    void perform(engine::PublishView what) override {
        if (lists != nullptr) lists->follow(what.view);
        view.set(std::move(what.view));
    }
    void perform(const engine::LogLine& line) override { log.write("log", line.text); }
    std::string sign(const engine::SignVote& vote) override {
        auto& key = voting_keys.at(vote.key);
        key.last_vote.write({vote.source, vote.target});
        auto token = key_devices.sign_vote(key.signer, vote.payload);
        if (!token.empty())
            log.write("voted", "voted for block " + std::to_string(vote.target.value));
        return token;
    }

    // Events of the queue.

    void handle(ApiCommand command) {
        const auto ticket = next_ticket++;
        tickets.emplace(ticket, std::move(command.respond));
        driver->handle(
            std::visit([&](auto& request) { return event_of(ticket, request); }, command.command));
    }
    static engine::Event event_of(engine::Ticket ticket, api::SubmitToken& request) {
        return engine::TokenSubmitted{ticket, std::move(request.token),
                                      std::move(request.disclosures)};
    }
    static engine::Event event_of(engine::Ticket ticket, const api::ExportBlocks& request) {
        return engine::ExportRequested{ticket, request.from, request.to};
    }
    void handle(const StopRequest&) {}  // it only wakes the loop, which checks `stopped`
    void handle(const miner::Solution& solution) {
        auto draft = jobs.take(solution);
        if (!draft) return;
        std::string text;
        try {
            text = jose::sign_input(*signer, chain::draft_signing_input(*draft, solution.nonce));
        } catch (const SigningError&) {
            return;  // the engine asks for a new draft after one block interval
        }
        auto token = chain::parse_block_token(text);
        if (!token) throw std::logic_error{"the block that this node mined is not well-formed"};
        log.write("mined",
                  "Generated Block with Nonce: " + solution.nonce +
                      ", Hash: " + base::hex(solution.work_hash),
                  Json::object({{"hash", base::hex(solution.work_hash)},
                                {"height", draft->header.height.value},
                                {"nonce", solution.nonce}}));
        driver->handle(engine::BlockMined{{std::move(*token), std::move(draft->entries)}});
    }
    void handle(wire::SwarmEvent event) {
        if (const auto* up = std::get_if<wire::PeerUp>(&event)) {
            peer_addresses[up->peer] = up->address;
            known_peers.add(up->address);
        }
        if (const auto* down = std::get_if<wire::PeerDown>(&event))
            peer_addresses.erase(down->peer);

        if (const auto* failed = std::get_if<wire::FetchFailed>(&event))
            files->fetch_failed(*failed);
        if (const auto* fetched = std::get_if<wire::FileFetched>(&event)) {
            files->finish_fetch(*fetched);
            refresh_info();
            files->open_download(*fetched);
        }
        driver->receive(std::move(event));
    }

    /// Handles the events that are in the queue now, or waits for one.  Members take turns with
    /// clients of the API.  One message of a stranger may follow at the end.
    void handle_queue(milliseconds timeout) {
        if (const auto wait = driver->wait_ms()) timeout = std::min(timeout, milliseconds{*wait});
        auto left = queue.size();
        if (left == 0 && timeout > milliseconds{0}) left = 1;
        for (; left > 0 && !stopped; --left) {
            auto event = draft_timer.wait([&] { return queue.pop(std::exchange(timeout, {})); });
            if (!event) break;
            const bool is_command = std::holds_alternative<ApiCommand>(*event);
            std::visit([this](auto& what) { handle(std::move(what)); }, *event);
            if (is_command) handle_message(engine::Scheduler::From::members);
        }
        handle_message(engine::Scheduler::From::anyone);
    }
    void handle_message(engine::Scheduler::From from) {
        if (const auto report = driver->handle_message(from))
            torrents->release(report->peer, static_cast<std::size_t>(report->work.received_bytes));
    }
    void renew_link_token() {
        try {
            if (auto token = link_signer ? link_signer->renew(now()) : std::nullopt)
                driver->handle(engine::LinkSigned{std::move(*token), sign_reader_token()});
        } catch (const SigningError&) {
            // A new LinkSigner has no token yet, so the next tick tries again.
            link_signer.emplace(*signer, driver->engine().chain().genesis()->id(),
                                torrents->tls_key());
        }
    }
    std::string sign_reader_token() {
        if (private_file == nullptr) return {};
        const auto jwk = jose::agreement_jwk(options.data_keys->agreement);
        const auto& network = driver->engine().chain().genesis()->id();
        return jose::sign_token(*signer, jose::Typ::reader,
                                private_data::reader_payload(network, jwk, now()));
    }

    void loop() {
        Ticks ticks{options.alone, random_bytes};
        while (!stopped) {
            // While a download is read, one block at a time, other events are handled in between.
            handle_queue(files->is_reading() ? milliseconds{0} : ticks.wait(kTick));
            if (files->is_reading()) driver->handle(files->read_download());
            draft_timer.draft(
                [this](std::int64_t gas) { driver->handle(engine::DraftAllowed{gas}); });
            if (!ticks.take()) continue;
            certificate.refresh();
            if (const auto progress = files->log_progress()) driver->handle(*progress);
            for (auto& vote : key_devices.poll())
                driver->handle(engine::VoteSigned{std::move(vote)});
            renew_link_token();
            driver->handle(engine::Tick{});
            refresh_info();
        }
        log.write("stopped", "stopped");
    }

    void refresh_info() {
        auto now = std::make_shared<api::NodeInfo>();
        now->version = JOT_VERSION;
        if (signer != nullptr) now->wallet = base::text(signer->key().id());
        const auto stats = torrents->stats();
        invite_links.set_addresses(options, torrents->port(), stats.peers);
        invite_links.set_final(view.get().get());
        now->magnet = invite_links.link();
        now->magnet_is_local = wire::works_only_locally(invite_links.magnet);
        now->v1_magnet =
            invite_links.v1_link(http == nullptr ? std::vector<std::string>{} : http->addresses());
        now->listens_locally = wire::is_loopback(addresses_of(options.listen).front() + ":1");
        now->swarm_port = torrents->port();
        now->api_port = http == nullptr ? 0 : http->port();
        now->tls = certificate.info();
        using Task = api::NodeInfo::Task;
        now->task = options.mine ? Task::mine : options.vote ? Task::vote : Task::member;
        now->has_locked_values = private_file == nullptr && fs::exists(path("private.log"));
        now->hsm_fails = key_devices.is_failing();
        if (lists != nullptr) now->read_model = lists->info();
        now->alone = options.alone;
        resources.measure(*now, miner ? static_cast<std::int64_t>(miner->hashes_done()) : 0);
        now->started = started;
        describe_swarm(*now, stats);
        now->downloads = files->downloads();
        now->torrent_files = files->torrent_files();
        info.set(std::move(now));
    }

    // Start.

    void open_swarm(const base::TorrentId& genesis) {
        torrents = std::make_unique<swarm::TorrentSwarm>(
            swarm_options(options, genesis, random_bytes(16)),
            [this](wire::SwarmEvent event) { queue.push(std::move(event)); });
        files = std::make_unique<TorrentFiles>(options.home, dir, *torrents, log);
    }

    /// Downloads the genesis file.  Returns its text, or an empty text if the node was stopped.
    std::string download_genesis(const wire::Magnet& link) {
        open_swarm(link.id);
        for (const auto& peer : link.peers) torrents->connect(peer);
        for (const auto& peer : options.peers) torrents->connect(peer);
        files->begin_fetch({link.id, kGenesisFile, options.home, "", kGenesisBytesMax, {}});
        JoinReport report{*torrents, log};
        auto next_line = steady_clock::now() + std::chrono::seconds{1};
        while (!stopped) {
            const auto next = queue.pop(kTick);
            report.update();
            if (steady_clock::now() >= next_line) {
                files->log_progress();
                next_line += std::chrono::seconds{1};
            }
            if (!next) continue;
            const auto* event = std::get_if<wire::SwarmEvent>(&*next);
            if (event == nullptr) continue;
            if (const auto* failed = std::get_if<wire::FetchFailed>(event))
                throw StartupError{"The genesis file cannot be downloaded: " + failed->reason};
            if (const auto* fetched = std::get_if<wire::FileFetched>(event)) {
                files->finish_fetch(*fetched);
                return dir.read_file(kGenesisFile, kGenesisBytesMax).value_or("");
            }
            early_events.push_back(*event);
        }
        return {};
    }

    GenesisBlocks read_genesis(const std::string& text, bool was_downloaded) {
        try {
            return read_genesis_file(path(kGenesisFile), text, wall_clock(), log);
        } catch (const StartupError&) {
            if (was_downloaded) fs::remove(path(kGenesisFile));
            throw;
        }
    }

    engine::Options engine_options(const base::NetworkId& network) {
        engine::Options to;
        to.alone = options.alone;
        to.pinned = PinnedBlock{dir, network}.read();
        if (signer != nullptr && options.data_keys != nullptr) {
            to.exchange = std::make_shared<private_data::Exchange>(
                signer->key().id(), options.data_keys, random_bytes, options.alone);
            private_file = std::make_unique<PrivateFile>(options.home, options.data_keys,
                                                         random_bytes, *to.exchange, log);
        }
        if (signer == nullptr || (!options.mine && !options.vote)) return to;
        if (options.mine) to.miner = signer->key().id();
        const auto add = [&](jose::Signer& key, const char* file) {
            const auto id = key.key().id();
            const VoteStore store{dir, network, id, file};
            to.witnesses.push_back({id, read_last_vote(store)});
            voting_keys.emplace(id, VotingKey{key, store});
        };
        add(*signer, VoteStore::kFile);
        if (previous_signer != nullptr) add(*previous_signer, VoteStore::kPreviousFile);
        return to;
    }

    /// If the option allows it, the witness votes although its last vote is not known.  An intact
    /// file always counts, because the option may stay in a service file.
    std::optional<engine::VoteMemory> read_last_vote(const VoteStore& store) const {
        try {
            const auto vote = store.read();
            if (vote || !options.vote_without_history) return vote;
        } catch (const std::runtime_error&) {
            if (!options.vote_without_history) throw;
        }
        return engine::VoteMemory{};
    }

    /// Gives the engine everything that is on the disk.
    void restore(const std::vector<chain::Block>& registrations) {
        for (const auto& block : registrations) driver->handle(engine::BlockRestored{block});
        block_log = std::make_unique<store::BlockLog>(path("blocks.log"));
        std::int64_t blocks = 0;
        const auto opened = block_log->open([&](std::string_view text) {
            auto block = chain::read_next_block(text);
            if (!block) return;
            driver->handle(engine::BlockRestored{std::move(*block)});
            ++blocks;
        });
        report_repairs(opened, log);
        if (blocks > 0)
            log.write("restored", "read " + std::to_string(blocks) + " blocks from disk");
        for (const auto& name : files->saved_files()) restore_file(name);
        load_pending(
            dir, [this](engine::TransactionRestored event) { driver->handle(std::move(event)); });
    }

    void restore_file(const std::string& name) {
        BlockFile file{files->path_of(name), std::nullopt};
        for (bool more = true; more;) {
            auto event = file.next();
            more = std::holds_alternative<engine::FileBlock>(event);
            driver->handle(std::move(event));
        }
    }

    void connect_to_peers(const wire::Magnet* link) {
        for (const auto& peer : known_peers.load()) torrents->connect(peer);
        for (const auto& peer : options.peers) torrents->connect(peer);
        if (link != nullptr)
            for (const auto& peer : link->peers) torrents->connect(peer);
        if (link != nullptr) known_peers.add_names(link->peers);
        known_peers.add_names(options.peers);
    }

    void run(const wire::Magnet* link) {
        auto text = dir.read_file(kGenesisFile, kGenesisBytesMax);
        const bool is_missing = !text.has_value();
        if (is_missing && link == nullptr)
            throw StartupError{"There is no network in " + options.home +
                               ". Create one with `jotchain network create`, or join one with "
                               "`jotchain join`."};
        if (is_missing) text = download_genesis(*link);
        if (stopped) return;
        const auto [genesis, registrations] = read_genesis(*text, is_missing);
        const auto torrent = base::torrent_v2(kGenesisFile, *text);
        invite_links.genesis_v1 = base::torrent_v1(kGenesisFile, *text).id;
        if (link != nullptr && link->id != torrent.id)
            throw StartupError{options.home +
                               " belongs to another network than the link. Choose another data "
                               "directory with --home."};
        if (link != nullptr)
            log.write("joined",
                      "network " + chain::network_name(*genesis) + ", id " + genesis->id().hex());
        if (link != nullptr && !fs::exists(path("blocks.log")))
            PinnedBlock{dir, genesis->id()}.set_from_link(*link);
        if (options.only_join) {
            if (link == nullptr) return;
            known_peers.load();
            for (const auto& peer : link->peers) known_peers.add(peer);  // for the next start
            known_peers.add_names(options.peers);
            return;
        }
        if (torrents == nullptr) open_swarm(torrent.id);
        files->seed(kGenesisFile);
        connect_to_peers(link);
        invite_links.magnet = {torrent.id, chain::network_name(*genesis), {}, options.trackers};
        invite_links.magnet.network = genesis->id();

        miner = std::make_unique<miner::Miner>(
            options.mining_threads,
            [this](miner::Solution solution) { queue.push(std::move(solution)); });
        driver = std::make_unique<engine::Driver>(engine_options(genesis->id()), genesis, *this);
        restore(registrations);
        if (stopped) return;
        if (signer != nullptr) link_signer.emplace(*signer, genesis->id(), torrents->tls_key());
        renew_link_token();
        refresh_info();
        open_api();
        api_key.write_file();
        log_ready(*genesis);
        if (!options.log_file.empty()) {
            log.continue_in(options.log_file);
            log_ready(*genesis);
        }
        options.when_ready();
        for (auto& event : early_events) handle(std::move(event));
        loop();
        save_pending(dir, *view.get());
        api_key.remove_file();
        http.reset();
        lists.reset();
        miner.reset();
        files.reset();
        torrents.reset();
    }

    void open_api() {
        if (options.read_model)
            lists = std::make_unique<read_model::ReadModel>(
                path("read_model.db"), view.get(), [this](const std::string& text) {
                    log.write("read_model", text, Json::object(), Level::warning);
                });
        http = std::make_unique<HttpApi>(
            HttpApiOptions{options.api_address, options.api_port, torrents->port(),
                           options.api_rate, options.api_names, options.home, api_key.text(),
                           options.api_origins, certificate.identity(), lists.get()},
            queue, view, info, log);
        refresh_info();
        dir.write_file("api.url", http->local_url() + '\n', 0644);
    }

    void log_ready(const chain::ValidBlock& genesis) {
        log.write("ready",
                  "network " + chain::network_name(genesis) + ", swarm on port " +
                      std::to_string(torrents->port()) + ", API on " + http->describe_urls() +
                      '\n' + invite_links.link_with_note(),
                  Json::object({{"api", http->port()},
                                {"magnet", invite_links.link()},
                                {"network", genesis.id().hex()},
                                {"swarm", torrents->port()}}));
    }
};

Node::Node(Options options, std::unique_ptr<jose::Signer> key,
           std::unique_ptr<jose::Signer> previous_key,
           std::function<std::string(std::size_t)> random_bytes)
    : impl_{std::make_unique<Impl>(std::move(options), std::move(key), std::move(previous_key),
                                   std::move(random_bytes))} {}

Node::~Node() = default;

void Node::run(const wire::Magnet* link) { impl_->run(link); }

void Node::stop() {
    impl_->stopped = true;
    impl_->queue.push(StopRequest{});
}

}  // namespace node
