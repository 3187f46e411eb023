// SPDX-License-Identifier: Apache-2.0
// The start of a node, and the parts that stay when it reopens.  loop.hpp handles its events.
#include "node/node.hpp"

#include <algorithm>
#include <filesystem>

#include "backup/continuous.hpp"
#include "base/torrent.hpp"
#include "chain/genesis.hpp"
#include "node/files/file_versions.hpp"
#include "node/files/genesis_repair.hpp"
#include "node/files/pinned_block.hpp"
#include "node/files/restored_sessions.hpp"
#include "node/loop.hpp"
#include "node/peers/join_report.hpp"
#include "node/snapshot/provisional_store.hpp"
#include "node/snapshot/snapshot_start.hpp"
#include "store/data_format.hpp"
#include "store/file_names.hpp"
#include "store/small_file.hpp"
#include "store/system_disk.hpp"

namespace node {

namespace fs = std::filesystem;

struct Node::Impl {
    struct LoopDamage {
        std::string message;
        bool needs_rebuild = true;  // false if `state/` is intact
    };

    Options options;
    jose::RandomBytes random_bytes;
    logging::Logger log{options.log, options.level};
    Signers signers;
    store::DataDir dir{options.home};
    store::SystemDisk disk{options.home};
    EventQueue queue;
    ServiceManager manager;
    Heartbeat heartbeat{manager};
    RepairLimit repairs;
    ApiServer api{options, dir, queue, log, heartbeat};
    std::optional<Network> network;

    Impl(Options o, std::unique_ptr<jose::Signer> key, std::unique_ptr<jose::Signer> previous_key,
         jose::RandomBytes random)
        : options{std::move(o)},
          random_bytes{std::move(random)},
          signers{options, std::move(key), std::move(previous_key), log} {}

    void run(const wire::Magnet* link) {
        manager.set_status("Starting");
        store::write_data_format(options.home);  // before any file of that format
        end_restored_sessions(dir, options.home);
        if (options.full) dir.write_file(kFullSyncFile, "", 0600);
        const bool is_missing = !dir.read_file(store::kGenesisFile, kGenesisBytesMax) &&
                                !repair_genesis_file(options.home, wall_clock(), log);
        if (is_missing) download_genesis(link);
        if (queue.is_stopped()) return;
        const auto first_blocks = read_genesis(is_missing);
        if (PinnedBlock{dir, first_blocks.genesis->id()}.repair())
            log.write("damaged", "pinned.json was damaged. The node has restored it from its copy.",
                      base::Json::object(), logging::Level::warning);
        const auto text = genesis_text();
        const auto torrent = base::torrent_v2(store::kGenesisFile, text).id;
        if (link != nullptr) accept_link(*link, torrent, *first_blocks.genesis);
        if (options.only_join) return;
        store::adopt_first_log(options.home);
        store::prepare_spare_files(options.home);
        const bool is_closed = chain::is_closed(*first_blocks.genesis);
        if (is_closed && !signers.key_id()) throw WalletNeeded{};
        if (!is_closed && !options.mirror.empty())
            throw StartupError{"--mirror is for the encrypted files of a closed network, but this "
                               "network is open. Leave it out."};
        while (!queue.is_stopped()) {
            delete_obsolete_store(disk);
            if (!network) open_network(torrent);
            network->tunnels().set_signer(
                std::bind_front(&Signers::sign_pass, &signers, first_blocks.genesis->id()));
            network->join(*first_blocks.genesis, text, link);
            manager.set_status("Looking for a snapshot");
            NewcomerContext context{
                options,        dir, queue, log, *network, heartbeat, first_blocks.genesis->id(),
                link != nullptr};
            if (is_closed) prepare_admission(context);
            fetch_snapshot_if_new(context);
            // A store that is opened now would make the next start validate all blocks.
            if (queue.is_stopped()) return;
            const auto damage = run_loop(first_blocks);
            network.reset();
            queue.clear();
            if (damage) prepare_repair(*damage);
        }
    }

    [[nodiscard]] bool has_backups() const {
        const auto info = api.info();
        return info != nullptr && info->backups != nullptr && info->backups->has_place;
    }

    void prepare_admission(NewcomerContext& context) {
        const auto id = context.network_id;
        signers.reset_link();
        context.renew_link = [this, id]() -> std::optional<std::string> {
            const auto tokens = signers.renew_link(id, network->torrents().tls_key(), false);
            return tokens ? std::optional{tokens->token} : std::nullopt;
        };
        context.sign_join_request = [this, id] { return signers.sign_join_request(id); };
        context.when_refused = [this] {
            manager.set_ready();  // the wait can take days
            manager.set_status("Waiting for the admission to the closed network");
            api.leave_terminal();
        };
    }

    /// Returns the damage that has ended the loop, if any.
    std::optional<LoopDamage> run_loop(const GenesisBlocks& first_blocks) {
        manager.set_status("Reading the blocks on the disk");
        const auto& genesis = first_blocks.genesis;
        const std::string folder =
            disk.exists(store::kSnapshotFolder) ? store::kSnapshotFolder : "";
        chain_store::ChainStore store{
            disk,
            folder,
            genesis,
            {PinnedBlock{dir, genesis->id()}.read_for_store(), options.base_changes}};
        if (!folder.empty() && !store.saved_height())
            return LoopDamage{"The snapshot is damaged, or does not contain the pinned block."};
        try {
            Storage storage{options, disk, store, [this] { queue.push(WakeUp{}); }, log};
            Loop loop{{options, random_bytes, log, dir, disk, queue, signers, api, repairs, manager,
                       heartbeat},
                      *network,
                      storage,
                      first_blocks};
            loop.run();
            if (queue.is_stopped()) {
                manager.set_stopping();
                api.remove_key_file();
                if (has_backups()) api.send_last_changes();
                log.write("stopped", "stopped");
            }
        } catch (const private_data::DamagedIndex& error) {
            return LoopDamage{error.what(), false};
        } catch (const ledger::DamagedFile& error) {
            const auto files = store.damage();
            const auto is_derived = [](const auto& file) { return !file.segment; };
            return LoopDamage{error.what(),
                              files.empty() || std::ranges::any_of(files, is_derived)};
        }
        return std::nullopt;
    }

    void prepare_repair(const LoopDamage& damage) {
        const char* remedy = " The node opens its files again.";
        if (disk.exists(store::kSnapshotFolder)) {
            discard_damaged_snapshot(disk);
            remedy = " The node gets its state from the peers again.";
        } else if (damage.needs_rebuild) {
            chain_store::ChainStore::delete_derived(disk, "");
            remedy = " The node rebuilds its state from the blocks.";
        }
        if (!repairs.allow(std::chrono::steady_clock::now()))
            throw std::runtime_error{
                damage.message + " The node stops, because it has already repaired its files " +
                std::to_string(RepairLimit::kPerWeekMax) +
                " times within a week. Check the disk and the memory of this machine."};
        log.write("damaged", damage.message + remedy, base::Json::object(),
                  logging::Level::warning);
    }

    void open_network(const base::TorrentId& genesis) {
        network.emplace(options, genesis, random_bytes(16), dir, queue, log);
        options.swarm_port = network->torrents().port();  // it stays when the node reopens
    }

    void download_genesis(const wire::Magnet* link) {
        if (link == nullptr && disk.exists("blocks.log"))
            throw StartupError{options.home + '/' + store::kGenesisFile +
                               " is missing. Copy it from a backup or from another node of this "
                               "network, or get it with `jotchain join`."};
        if (link == nullptr)
            throw StartupError{"There is no network in " + options.home +
                               ". Create one with `jotchain network create`, or join one with "
                               "`jotchain join`. If its files are lost, use `jotchain restore`."};
        open_network(link->id);
        manager.set_status("Downloading the genesis file");
        network->download_genesis(*link, heartbeat);
        dir.remove_file(kAdmissionFile);
    }

    [[nodiscard]] std::string genesis_text() const {
        return dir.read_file(store::kGenesisFile, kGenesisBytesMax).value_or("");
    }

    GenesisBlocks read_genesis(bool was_downloaded) {
        const auto path = options.home + '/' + store::kGenesisFile;
        try {
            return read_genesis_file(path, genesis_text(), wall_clock(), log);
        } catch (const StartupError&) {
            if (was_downloaded) fs::remove(path);
            if (was_downloaded || !repair_genesis_file(options.home, wall_clock(), log)) throw;
        }
        return read_genesis_file(path, genesis_text(), wall_clock(), log);
    }

    /// `torrent` belongs to the genesis file in the data directory.
    void accept_link(const wire::Magnet& link, const base::TorrentId& torrent,
                     const chain::ValidBlock& genesis) {
        if (link.id != torrent)
            throw StartupError{options.home +
                               " belongs to a different network from the link. Choose another data "
                               "directory with --home."};
        log.write("joined",
                  "network " + chain::network_name(genesis) + ", id " + genesis.id().hex());
        if (!fs::exists(options.home + "/blocks.log"))
            PinnedBlock{dir, genesis.id()}.set_from_link(link);
        if (!options.only_join) return;
        KnownPeers known_peers{dir};  // for the next start
        known_peers.load();
        for (const auto& peer : link.peers) known_peers.add(peer);
        known_peers.add_names(link.origins);
        known_peers.add_names(options.peers);
    }
};

Node::Node(Options options, std::unique_ptr<jose::Signer> key,
           std::unique_ptr<jose::Signer> previous_key,
           std::function<std::string(std::size_t)> random_bytes) {
    refuse_newer_files(options.home);
    impl_ = std::make_unique<Impl>(std::move(options), std::move(key), std::move(previous_key),
                                   std::move(random_bytes));
}

Node::~Node() = default;

void Node::run(const wire::Magnet* link) { impl_->run(link); }

void Node::stop() { impl_->queue.stop(); }

std::chrono::seconds Node::stop_time() const {
    using namespace std::chrono_literals;
    return impl_->has_backups() ? 5s + backup::ContinuousBackup::kLastSendTime : 2s;
}

const std::string& Node::home() const { return impl_->options.home; }

}  // namespace node
