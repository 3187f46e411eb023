// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <atomic>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "client/clock.hpp"
#include "disk/memory_disk.hpp"
#include "engine/driver.hpp"
#include "jose/data_keys.hpp"
#include "node/event_queue.hpp"
#include "private_data/store.hpp"

namespace test_node {

/// Takes the place of node::Loop for the only miner and witness of a network.  It has no peers, and
/// its blocks stay in memory.  It is also the clock, and time passes only in `sleep_for`.  Other
/// threads may read the time and use the queue.
class LoneHost final : public client::Clock, private engine::Host {
  public:
    using Publish = std::function<void(std::shared_ptr<const engine::View>)>;

    /// Begins one second after the tip.  `key` must outlive this object.
    LoneHost(const chain::Chain& first_blocks, jose::Signer& key, Publish publish);

    [[nodiscard]] base::Time now() const override { return {time_ms_ / 1'000}; }
    [[nodiscard]] Instant steady_now() const override;
    /// Runs the node meanwhile.  An idle node skips most of a long time.
    void sleep_for(Duration duration) override;

    [[nodiscard]] node::EventQueue& queue() { return queue_; }
    /// Executes the commands in the queue, and makes all blocks that need no later time.
    void run();
    [[nodiscard]] bool owes_answer() const { return !tickets_.empty(); }
    [[nodiscard]] std::int64_t count_contract_calls() const {
        return driver_.engine().count_contract_calls();
    }
    [[nodiscard]] std::int64_t count_private_syncs() const { return private_syncs_; }
    [[nodiscard]] bool is_idle() const { return is_idle_; }
    [[nodiscard]] std::shared_ptr<const jose::DataKeys> data_keys() const { return data_keys_; }

  private:
    engine::Options make_engine_options();

    [[nodiscard]] std::int64_t steady_ms() const override { return time_ms_; }
    [[nodiscard]] std::int64_t gossip_interval_ms() const override { return 0; }
    void apply(engine::Reply reply) override;
    void apply(const engine::RequestDraft& request) override { draft_request_ = request; }
    void apply(engine::StartMining start) override;
    void apply(const engine::StopMining&) override;
    void apply(engine::StorePrivate) override;
    void apply(engine::PublishView published) override;
    std::string sign(const engine::SignVote& vote) override;

    // These effects are for peers, for a restart and for the operator.
    void apply(engine::SendMessage) override {}
    void apply(const engine::Disconnect&) override {}
    void apply(const engine::SetPeerWallet&) override {}
    void apply(const engine::DownloadFile&) override {}
    void apply(const engine::RemoveFile&) override {}
    void apply(const engine::ShareFile&) override {}
    void apply(const engine::StoreBlock&) override {}
    void apply(const engine::LogLine&) override {}

    jose::Signer& key_;
    Publish publish_;
    std::atomic<std::int64_t> time_ms_;
    disk::MemoryDisk disk_;
    std::shared_ptr<const jose::DataKeys> data_keys_;
    private_data::Store store_;
    node::EventQueue queue_;
    std::map<engine::Ticket, std::function<void(engine::Answer)>> tickets_;
    engine::Ticket next_ticket_ = 1;
    std::optional<engine::RequestDraft> draft_request_;
    std::optional<chain::Draft> draft_;
    std::int64_t private_syncs_ = 0;
    bool is_idle_ = false;  // all transactions are final
    engine::Driver driver_;
};

}  // namespace test_node
