// SPDX-License-Identifier: Apache-2.0
// For tests: engines in one process, connected by a swarm in memory.
#pragma once
#include <gtest/gtest.h>

#include <algorithm>
#include <deque>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/torrent.hpp"
#include "chain/test_network.hpp"
#include "chain_store/chain_store.hpp"
#include "disk/memory_disk.hpp"
#include "engine/driver.hpp"
#include "engine/sync/file_events.hpp"
#include "wire/memory_swarm.hpp"

namespace engine {

using base::Fault;
using chain::TestNetwork;

/// What happened in a network, for tests to check.
struct Observations {
    std::vector<Fault> disconnect_reasons;
    std::vector<std::string> shared_files;
    std::vector<std::string> fetched_files;
    int votes_signed = 0;
};

/// One engine with its own swarm and files.  The test decides when it mines a block.
class TestNode final : public Host {
  public:
    struct Setup {
        std::string miner = {};  // name of the wallet that mines; empty: the node does not mine
        bool is_witness = false;
        std::optional<VoteMemory> last_vote = std::nullopt;
        bool alone = false;
        chain::ValidBlockPtr saved = nullptr;
    };
    /// The test may change `now` and `mines_empty_blocks` at any time.
    TestNode(TestNetwork& net, wire::MemoryNetwork& swarm, const std::string& name,
             const Setup& setup, const base::Time& now, const bool& mines_empty_blocks,
             Observations& observed)
        : net_{net},
          files_{swarm},
          now_{now},
          mines_empty_blocks_{mines_empty_blocks},
          observed_{observed},
          folder_{'/' + name},
          miner_{setup.miner},
          driver_{options(net, setup), net.chain->genesis(), *this},
          swarm_{swarm, name, [this](wire::SwarmEvent event) { receive(std::move(event)); }} {}

    /// Handles an event.  Returns all effects that follow from it.
    Effects handle(Event event) {
        effects_.clear();
        driver_.handle(std::move(event));
        return effects_;
    }
    Effects handle_all(std::vector<Event> events) {
        effects_.clear();
        driver_.handle_all(std::move(events));
        return effects_;
    }
    /// Saves the final blocks in a real store, so that the engine removes them from its memory.
    Effects save() {
        const auto final = view_->final;
        if (final->parent == nullptr) return {};
        if (store_ == nullptr) {
            store_ = std::make_unique<chain_store::ChainStore>(disk, "", view_->genesis);
            EXPECT_FALSE(store_->next_to_replay().has_value());
        }
        auto height = store_->saved_height().value_or(base::Height{0});
        while (height < final->height()) store_->append(final->ancestor({++height.value})->content);
        return handle(BlockSaved{store_->save(final)});
    }
    /// Gives a file of blocks to the engine: the download with this id, or a file from the disk.
    Effects read_file(const std::string& name, const std::string& text,
                      std::optional<base::TorrentId> download = std::nullopt) {
        files_.write(folder_, name, text);
        Effects all;
        for (auto& event : file_events(name, text, download)) {
            auto effects = handle(std::move(event));
            std::ranges::move(effects, std::back_inserter(all));
        }
        return all;
    }
    /// Mines the block for which the engine has made a draft, if there is one.
    void mine_block() {
        if (!draft) return;
        const auto found = *std::exchange(draft, std::nullopt);
        handle(BlockMined{net_.make_block(found.header, found.entries, miner_)});
    }
    /// Returns the content of a file of this node, or an empty string.
    [[nodiscard]] std::string file(const std::string& name) const {
        const auto* text = files_.read(folder_, name);
        return text == nullptr ? "" : *text;
    }
    [[nodiscard]] const View& view() const { return *view_; }
    [[nodiscard]] std::int64_t download_bytes() const { return driver_.engine().download_bytes(); }
    [[nodiscard]] const Work& last_work() const { return driver_.engine().last_work(); }
    [[nodiscard]] wire::MemorySwarm& swarm() { return swarm_; }

    disk::MemoryDisk disk;
    std::optional<chain::Draft> draft;  // for which the miner searches a nonce
    std::int64_t received_bytes = 0;    // of messages from the swarm
    std::int64_t batch_ms = 0;          // see kGossipIntervalMs

    [[nodiscard]] base::Time now() const override { return now_; }
    [[nodiscard]] std::int64_t steady_ms() const override { return now_.seconds * 1'000; }
    [[nodiscard]] std::int64_t gossip_interval_ms() const override { return batch_ms; }
    void apply(Reply effect) override { keep(std::move(effect)); }
    void apply(SendMessage effect) override {
        swarm_.send(effect.peer, effect.bytes);
        keep(std::move(effect));
    }
    void apply(const Disconnect& effect) override {
        observed_.disconnect_reasons.push_back(effect.why.fault);
        swarm_.disconnect(effect.peer);
        keep(effect);
    }
    void apply(const SetPeerWallet& effect) override { keep(effect); }
    void apply(const DownloadFile& effect) override {
        swarm_.fetch({effect.offer.id, effect.offer.name, folder_, "",
                      static_cast<std::size_t>(effect.bytes_max), effect.from});
        keep(effect);
    }
    void apply(const RemoveFile& effect) override {
        swarm_.forget(effect.id);
        keep(effect);
    }
    void apply(const ShareFile& effect) override {
        const auto& name = effect.file.name;
        observed_.shared_files.push_back(name);
        if (const auto text = ::disk::read_file(disk, "segments/" + name, 1 << 24))
            files_.write(folder_, name, *text);
        if (effect.source == ShareFile::Source::chain) files_.write(folder_, name, text_of(effect));
        const auto torrent = base::torrent_v2(name, file(name));
        EXPECT_EQ(torrent.id, effect.file.id);
        swarm_.share({name, folder_, torrent.text});
        keep(effect);
    }
    void apply(const RequestDraft& effect) override {
        draft_requested_ = true;
        keep(effect);
    }
    void apply(StartMining effect) override {
        if (!effect.draft.entries.empty() || mines_empty_blocks_) draft = effect.draft;
        keep(std::move(effect));
    }
    void apply(const StopMining& effect) override {
        draft.reset();
        keep(effect);
    }
    void apply(const StoreBlock& effect) override { keep(effect); }
    void apply(StorePrivate effect) override { keep(effect); }
    void apply(PublishView effect) override {
        view_ = effect.view;
        keep(std::move(effect));
    }
    void apply(const LogLine& effect) override { keep(effect); }
    std::string sign(const SignVote& vote) override {
        ++observed_.votes_signed;
        keep(vote);
        return jose::sign_token(net_.signer(miner_), jose::Typ::vote, vote.payload);
    }

    void after_step() override {
        if (std::exchange(draft_requested_, false))
            driver_.handle(DraftAllowed{std::numeric_limits<std::int64_t>::max()});
    }

  private:
    static Options options(TestNetwork& net, const Setup& setup) {
        Options options;
        options.alone = setup.alone;
        options.is_only_member = true;  // these nodes prove no wallets
        options.saved = setup.saved;
        if (setup.miner.empty()) return options;
        options.miner = net.key(setup.miner).id();
        if (setup.last_vote || setup.is_witness)
            options.witnesses = {{*options.miner, setup.last_vote}};
        return options;
    }
    void keep(Effect effect) { effects_.push_back(std::move(effect)); }
    void receive(wire::SwarmEvent event) {
        if (const auto* fetched = std::get_if<wire::FileFetched>(&event)) {
            observed_.fetched_files.push_back(fetched->name);
            swarm_.forget(fetched->id);  // a node does not seed the file before it is validated
            read_file(fetched->name, *files_.read(fetched->folder, fetched->name), fetched->id);
        } else {
            driver_.receive(std::move(event));
            while (const auto report = driver_.handle_message())
                received_bytes += report->work.received_bytes;
        }
    }

    TestNetwork& net_;
    wire::MemoryNetwork& files_;
    const base::Time& now_;
    const bool& mines_empty_blocks_;
    Observations& observed_;
    std::string folder_;
    std::string miner_;
    std::unique_ptr<chain_store::ChainStore> store_;
    std::shared_ptr<const View> view_;
    Effects effects_;
    bool draft_requested_ = false;
    Driver driver_;
    wire::MemorySwarm swarm_;
};

/// The `hello` of a peer that has the chain of `net`.
inline wire::Hello hello_of(TestNetwork& net) {
    const auto& tip = *net.chain->tip();
    return {net.network(), tip.height(), tip.work(), tip.id(), {}, {}, {}};
}
/// The `hello` of a peer whose chain is worse than that of any node, so nobody downloads it.
inline wire::Hello weak_hello(TestNetwork& net) { return {net.network(), {2}, 0, {}, {}, {}, {}}; }

/// Nodes that share a clock and a swarm in memory.  Nodes are identified by their index.
class EngineNetwork {
  public:
    explicit EngineNetwork(TestNetwork& net) : net_{net} {}

    /// Adds a node that has blocks 0 to 2.
    std::size_t add_node(const std::optional<std::string>& miner = std::nullopt,
                         std::optional<VoteMemory> last_vote = std::nullopt,
                         bool is_witness = false) {
        const auto index = nodes_.size();
        nodes_.push_back(std::make_unique<TestNode>(
            net_, swarm_, std::to_string(index),
            TestNode::Setup{miner.value_or(""), is_witness, last_vote, alone, saved}, now,
            mines_empty_blocks, observed));
        restore_blocks(index, 1, 2);
        return index;
    }
    /// Gives blocks of the test's chain to this node, as if it read them from its disk.
    void restore_blocks(std::size_t index, std::int64_t first, std::int64_t last) {
        for (auto height = first; height <= last; ++height)
            handle(index, BlockRestored{net_.chain->tip()->ancestor({height})->content});
    }
    void restore_blocks(std::size_t index, std::int64_t first) {
        restore_blocks(index, first, net_.chain->tip()->height().value);
    }
    void connect(std::size_t a, std::size_t b) { swarm_.connect(node(a).swarm(), node(b).swarm()); }
    void disconnect(std::size_t a, std::size_t b) {
        swarm_.disconnect(node(a).swarm(), node(b).swarm());
    }
    TestNode& node(std::size_t index) { return *nodes_.at(index); }
    Effects handle(std::size_t index, Event event) { return node(index).handle(std::move(event)); }
    const View& view(std::size_t index) { return node(index).view(); }

    // Peers that are not nodes: the test itself sends their messages.
    Effects receive(std::size_t index, wire::PeerId from, wire::Message message) {
        return handle(index, PeerMessage{from, std::move(message)});
    }
    /// Returns the effects of `hello`.
    Effects connect_peer(std::size_t index, wire::PeerId peer, wire::Hello hello) {
        handle(index, PeerUp{peer});
        return receive(index, peer, std::move(hello));
    }

    /// Lets this node mine a block, then delivers all messages.
    void mine_block(std::size_t index) {
        node(index).mine_block();
        deliver();
    }
    /// In each second, every node saves and gets a tick, and one of those that mine finds a block.
    void run_seconds(int seconds) {
        for (int i = 0; i < seconds; ++i) {
            now.seconds += 1;
            for (const auto& node : nodes_) node->save();
            for (const auto& node : nodes_) node->handle(Tick{});
            deliver();
            if (const auto miner =
                    next_miner(static_cast<std::size_t>(now.seconds) % nodes_.size()))
                mine_block(*miner);
        }
    }
    /// Delivers messages and mines blocks until there is nothing left to do.
    void run_until_idle(bool mining = true) {
        deliver();
        while (const auto miner = mining ? next_miner(0) : std::nullopt) {
            now.seconds = std::max(now.seconds, node(*miner).draft->header.iat.seconds);
            mine_block(*miner);
        }
    }
    Effects read_file(std::size_t index, const std::string& name, const std::string& text,
                      std::optional<base::TorrentId> download = std::nullopt) {
        return node(index).read_file(name, text, download);
    }
    std::string file(std::size_t index, const std::string& name) { return node(index).file(name); }

    Observations observed;
    base::Time now{chain::kStart + 100};
    bool alone = false;               // nodes that are added from now on mine without peers too
    chain::ValidBlockPtr saved;       // nodes that are added from now on begin at this block
    bool mines_empty_blocks = false;  // otherwise drafts without entries are ignored

  private:
    void deliver() {
        while (swarm_.deliver()) {
        }
    }
    /// The first node from `start` on that has a draft.
    std::optional<std::size_t> next_miner(std::size_t start) {
        for (std::size_t i = 0; i < nodes_.size(); ++i) {
            const auto index = (start + i) % nodes_.size();
            if (node(index).draft) return index;
        }
        return std::nullopt;
    }

    TestNetwork& net_;
    wire::MemoryNetwork swarm_;
    std::vector<std::unique_ptr<TestNode>> nodes_;
};

/// Returns the first effect of this type, or null.
template <class Type>
const Type* find_effect(const Effects& effects) {
    for (const auto& effect : effects)
        if (const auto* found = std::get_if<Type>(&effect)) return found;
    return nullptr;
}
template <class Type>
bool has_effect(const Effects& effects) {
    return find_effect<Type>(effects) != nullptr;
}
/// Returns the position of the first effect of this type.  Requires: there is one.
template <class Type>
std::size_t position_of(const Effects& effects) {
    std::size_t position = 0;
    while (!std::holds_alternative<Type>(effects.at(position))) ++position;
    return position;
}
inline std::vector<wire::Message> sent_messages(const Effects& effects) {
    std::vector<wire::Message> messages;
    for (const auto& effect : effects)
        if (const auto* sent = std::get_if<SendMessage>(&effect))
            messages.push_back(*wire::decode(sent->bytes));
    return messages;
}

}  // namespace engine
