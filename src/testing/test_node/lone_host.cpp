// SPDX-License-Identifier: Apache-2.0
#include "test_node/lone_host.hpp"

#include <algorithm>
#include <chrono>
#include <utility>
#include <variant>

#include "engine/consensus/miner_policy.hpp"
#include "node/command_event.hpp"
#include "os/random.hpp"
#include "private_data/exchange.hpp"
#include "testnet/testnet.hpp"

namespace test_node {

namespace {

/// Returns the time up to which an idle node need not run.  Values expire by the time of a final
/// block, so it makes its last few empty blocks.  It then needs some ticks to delete the values.
std::int64_t find_end_of_skip_ms(std::int64_t now_ms, std::int64_t end_ms) {
    constexpr std::int64_t kIdleMs = engine::kIdleSeconds * 1'000;
    constexpr std::int64_t kLastBlocksMs = 3 * kIdleMs;
    constexpr std::int64_t kLastTicksMs = 10'000;
    return std::min(std::max(now_ms + kIdleMs, end_ms - kLastBlocksMs), end_ms - kLastTicksMs);
}

}  // namespace

LoneHost::LoneHost(const chain::Chain& first_blocks, jose::Signer& key, Publish publish)
    : key_{key},
      publish_{std::move(publish)},
      time_ms_{(first_blocks.tip()->header().iat.seconds + 1) * 1'000},
      data_keys_{new jose::DataKeys{jose::Secret{os::random_bytes(32)},
                                    jose::Secret{os::random_bytes(32)}}},
      store_{disk_, data_keys_, os::random_bytes, {}},
      driver_{make_engine_options(), first_blocks.genesis(), *this} {
    const auto& tip = *first_blocks.tip();
    for (base::Height height{1}; height <= tip.height(); height = height.next())
        driver_.handle(engine::BlockRestored{tip.ancestor(height)->content});
    driver_.handle(engine::Tick{});
    run();
}

engine::Options LoneHost::make_engine_options() {
    const auto id = key_.key().id();
    return {.miner = id,
            .alone = true,
            .witnesses = {{id, engine::VoteMemory{}}},
            .exchange = std::make_shared<private_data::Exchange>(id, store_, data_keys_,
                                                                 os::random_bytes, true),
            .wallet_key = id};
}

client::Clock::Instant LoneHost::steady_now() const {
    return Instant{std::chrono::milliseconds{steady_ms()}};
}

void LoneHost::sleep_for(Duration duration) {
    const std::int64_t end_ms =
        time_ms_ + std::chrono::ceil<std::chrono::milliseconds>(duration).count();
    while (time_ms_ < end_ms) {
        const auto before = now();
        auto next_ms = (before.seconds + 1) * 1'000;
        if (is_idle_) next_ms = std::max(next_ms, find_end_of_skip_ms(time_ms_, end_ms));
        time_ms_ = std::min(next_ms, end_ms);
        if (now() != before) driver_.handle(engine::Tick{});
        run();
    }
}

void LoneHost::run() {
    while (auto event = queue_.pop({})) {
        auto& command = std::get<node::ApiCommand>(*event);
        tickets_.emplace(next_ticket_, std::move(command.respond));
        driver_.handle_command(node::to_event(next_ticket_++, std::move(command.command)),
                               queue_.begins_with_token());
    }
    driver_.handle_message();  // requests a follow-up block whose time has come
    while (const auto request = std::exchange(draft_request_, std::nullopt)) {
        driver_.handle(engine::DraftAllowed{request->gas});
        if (const auto draft = std::exchange(draft_, std::nullopt))
            driver_.handle(engine::BlockMined{testnet::make_block(*draft, key_)});
    }
}

void LoneHost::apply(engine::StorePrivate) {
    if (store_.has_new_lines()) ++private_syncs_;
    store_.write();
}

void LoneHost::apply(engine::Reply reply) {
    // No client may learn of a value that a power cut could take away.
    JOT_ASSERT(!std::holds_alternative<engine::Acceptance>(reply.answer) ||
               !store_.has_new_lines());
    tickets_.at(reply.ticket)(std::move(reply.answer));
    tickets_.erase(reply.ticket);
}

void LoneHost::apply(engine::StartMining start) { draft_ = std::move(start.draft); }

void LoneHost::apply(const engine::StopMining&) {
    draft_request_.reset();
    draft_.reset();
}

void LoneHost::apply(engine::PublishView published) {
    is_idle_ = published.view->pending_count == 0 && !published.view->finality_pending;
    publish_(std::move(published.view));
}

std::string LoneHost::sign(const engine::SignVote& vote) {
    return jose::sign_token(key_, jose::Typ::vote, vote.payload);
}

}  // namespace test_node
