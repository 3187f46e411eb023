// SPDX-License-Identifier: Apache-2.0
#include "api/events/event_cursor.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "api/functions/functions.hpp"
#include "api/records/old_blocks.hpp"

namespace api {

using base::Json;

namespace {

/// The record is canonical JSON, which has no line breaks.  So it is copied without being parsed.
std::string record_event(const BlockEvents::Event& event, base::Height height,
                         const Json::Array& referred) {
    const auto& [key, value] = *event.change;
    auto data = R"({"collection":)" + base::quote_json(key.collection) + R"(,"height":)" +
                std::to_string(height.value) + R"(,"key":)" + base::quote_json(key.key);
    if (!referred.empty()) data += R"(,"refers":)" + base::write_json(referred);
    if (event.receipt != nullptr) data += R"(,"transaction":")" + event.receipt->id.hex() + '"';
    if (value) data += R"(,"value":)" + *value;
    return data + '}';
}

std::string write_event_id(const base::BlockId& block, std::size_t events_left, base::Height final,
                           std::size_t final_entries) {
    return block.hex() + '.' + std::to_string(events_left) + '.' + std::to_string(final.value) +
           '.' + std::to_string(final_entries);
}

}  // namespace

std::string name_event_position(const engine::View& view) {
    return write_event_id(view.tip->id(), 0, view.final->height(), 0);
}

std::int64_t replay_blocks_max(const ledger::Rules& rules) {
    constexpr std::int64_t kCeiling = 200'000;
    if (!chain::has_follow_ups(rules)) return kReplayBlocksMax;
    const auto seconds = kReplayBlocksMax * rules.params.interval_seconds;
    return std::min(seconds * chain::kBlocksPerSecondMax, kCeiling);
}

EventCursor::EventCursor(EventRequest request, const engine::View& view, std::uint64_t attention)
    : request_{std::move(request)} {
    if (request_.last_event_id.empty()) {
        move_to_tip(view);
        attention_ = attention;
    } else {
        resume(request_.last_event_id, view);
    }
}

std::string EventCursor::id() const {
    return write_event_id(block_->id, events_left_, final_, final_entries_);
}

/// Leaves `block_` empty if the id cannot be used.
void EventCursor::resume(std::string_view event_id, const engine::View& view) {
    const auto hex = event_id.substr(0, event_id.find('.'));
    const auto block_id = base::id_from_hex<base::BlockId>(hex);
    if (!block_id) return;
    const auto* block = view.blocks.find(block_id->hash);
    const auto height = block ? (*block)->height() : find_archived(*view.tip, *block_id);
    if (!height) return;
    std::array<std::int64_t, 3> numbers{};
    const char* at = event_id.data() + hex.size();
    const char* end = event_id.data() + event_id.size();
    for (auto& number : numbers) {
        if (at == end || *at != '.') return;
        const auto parsed = std::from_chars(at + 1, end, number);
        if (parsed.ec != std::errc{} || number < 0) return;
        at = parsed.ptr;
    }
    if (at != end) return;
    block_ = ledger::Checkpoint{*height, *block_id};
    branch_ = block ? *block : view.tip;
    events_left_ = static_cast<std::size_t>(numbers[0]);
    final_ = {numbers[1]};
    final_entries_ = static_cast<std::size_t>(numbers[2]);
}

void EventCursor::move_to_tip(const engine::View& view) {
    move_to(view, view.tip->height());
    final_ = view.final->height();
    events_left_ = final_entries_ = 0;
}

void EventCursor::move_to(const engine::View& view, base::Height height) {
    block_ = ledger::Checkpoint{height, view.tip->id_at(height)};
    branch_ = view.tip;
}

/// Returns the height of the last block that the listener's chain shares with the best one.
std::optional<base::Height> EventCursor::find_fork(const engine::View& view) const {
    if (!block_) return std::nullopt;
    return std::min(block_->height, chain::common_ancestor(*branch_, *view.tip).height());
}

bool EventCursor::needs_reset(const engine::View& view, base::Height fork) const {
    // This happens if the operator has pinned a block of another branch.
    const bool reverts_final = fork < final_ || (fork == final_ && final_entries_ > 0);
    const auto blocks_max = replay_blocks_max(view.tip->rules);
    return reverts_final || view.tip->height().value - fork.value > blocks_max ||
           view.final->height().value - final_.value > blocks_max;
}

std::optional<std::string> EventCursor::read(EventIndex& index) {
    const auto& view = index.view();
    try {
        if (const auto fork = find_fork(view); fork && !needs_reset(view, *fork))
            return read_after(*fork, index);
    } catch (const chain::BeforeSnapshot&) {
        // The position is from a node that has older blocks.
    }
    move_to_tip(view);
    return message("reset", "{}");
}

std::optional<std::string> EventCursor::read_after(base::Height fork, EventIndex& index) {
    const auto& view = index.view();
    if (fork < block_->height) {
        move_to(view, fork);
        events_left_ = 0;
        return message("reorg", base::write_json(Json::object({{"height", fork.value}})));
    }
    branch_ = view.tip;
    if (fork < view.tip->height() || events_left_ > 0) return read_block(index);
    if (final_ < view.final->height()) return read_final(index);
    if (request_.attention && std::exchange(attention_, index.attention()) != index.attention())
        return message("attention", "{}");
    if (request_.status && (status_.empty() || index.is_status_due()) && status_ != index.status())
        return message("status", status_ = index.status());
    return read_unmined(index);
}

std::string EventCursor::read_block(EventIndex& index) {
    if (events_left_ == 0) {
        move_to(index.view(), block_->height.next());
        const bool wants_content = !request_.records.empty() || !request_.referred.empty() ||
                                   !request_.collections.empty() || !request_.wallets.empty();
        events_left_ = wants_content ? SIZE_MAX : 1;
    }
    const auto& events = index.events_of(block_->height);
    events_left_ = std::min(events_left_, events.all().size());
    std::string text;
    while (events_left_ > 0 && text.size() < kEventBatchBytes) {
        const auto& event = events.all()[events.all().size() - events_left_];
        --events_left_;
        text += write(event, events);
    }
    return text;
}

std::string EventCursor::read_final(EventIndex& index) {
    const auto& view = index.view();
    std::string text;
    if (request_.wallets.empty()) {
        final_ = view.final->height();
    } else {
        const auto& receipts = index.events_of(final_.next()).receipts();
        while (final_entries_ < receipts.size()) {
            const auto& receipt = receipts[final_entries_++];
            if (ledger::is_transaction(receipt)) text += write(receipt, final_.next(), true);
            if (text.size() >= kEventBatchBytes) return text;
        }
        final_ = final_.next();
    }
    final_entries_ = 0;
    if (!request_.finality || final_ < view.final->height()) return text;
    const auto data = Json::object({{"height", final_.value}, {"id", view.final->id().hex()}});
    return text + message("final", base::write_json(data));
}

std::optional<std::string> EventCursor::read_unmined(EventIndex& index) {
    if (request_.wallets.empty()) return std::nullopt;
    const auto& all = index.unmined();
    auto next = all.upper_bound(unmined_);
    if (next == all.end()) return std::nullopt;
    std::string text;
    for (; next != all.end() && text.size() < kEventBatchBytes; ++next) {
        unmined_ = next->first;
        if (request_.wallets.contains(next->second.wallet))
            text += message("transaction", next->second.data);
    }
    return text;
}

/// Returns an empty text if the listener does not want the event.
std::string EventCursor::write(const BlockEvents::Event& event, const BlockEvents& all) const {
    using enum BlockEvents::Kind;
    switch (event.kind) {
        case block: return write_block(all);
        case transaction: return write(*event.receipt, block_->height, false);
        case record: return write_record(event, all);
    }
    std::unreachable();
}

std::string EventCursor::write_block(const BlockEvents& all) const {
    if (request_.changed.empty()) return request_.blocks ? message("block", all.summary()) : "";
    auto changed = all.subjects(*branch_).find_changed(request_.changed);
    if (changed.empty() && !request_.blocks) return {};
    auto data = *base::parse_json(all.summary());
    data.set("changed", std::move(changed));
    return message("block", base::write_json(data));
}

std::string EventCursor::write_record(const BlockEvents::Event& event,
                                      const BlockEvents& all) const {
    const auto& key = event.change->first;
    const auto referred =
        request_.referred.empty()
            ? Json::Array{}
            : all.subjects(*branch_).find_referred(*event.change, request_.referred);
    if (referred.empty() && !request_.collections.contains(key.collection) &&
        !request_.records.contains(key))
        return {};
    return message("record", record_event(event, block_->height, referred));
}

std::string EventCursor::write(const ledger::Receipt& receipt, base::Height height,
                               bool is_final) const {
    if (!request_.wallets.contains(receipt.sender)) return {};
    auto data = transaction_event(receipt.id, receipt.sender, "in_block", is_final);
    data.set("height", height.value);
    if (receipt.status != contract::Status::applied)
        data.set("refusal", receipt.message.empty() ? failure_reason(receipt) : receipt.message);
    return message("transaction", base::write_json(data));
}

std::string EventCursor::message(std::string_view name, std::string_view data) const {
    std::string text = "event: ";
    text.append(name).append("\ndata: ").append(data).append("\nid: ").append(id()).append("\n\n");
    return text;
}

std::string EventCursor::heartbeat() const {
    return !block_ ? ": heartbeat\n\n" : ": heartbeat\nid: " + id() + "\n\n";
}

}  // namespace api
