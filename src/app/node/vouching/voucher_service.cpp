// SPDX-License-Identifier: Apache-2.0
#include "node/vouching/voucher_service.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "node/tick.hpp"

namespace node {

using vouchers::Voucher;

namespace {

constexpr const char* kVoucherService = "vouchers";
constexpr std::int64_t kOutsiderClockErrorSecondsMax = 3600;
constexpr std::int64_t kRetrySeconds = 5;  // pauses grow up to this time, or to a longer interval
constexpr std::chrono::seconds kVoucherOfferPause{10};
/// Bounds the work that a member can cause, because only some messages wait for each round.
constexpr std::chrono::milliseconds kVoucherRoundPause{2};

}  // namespace

VoucherService::VoucherService(const VoucherSettings& settings, const std::string& home,
                               CurrentTip tip, swarm::ServiceChannel& channel,
                               const logging::Logger& log)
    : interval_seconds_{settings.interval_seconds},
      tip_{std::move(tip)},
      channel_{channel},
      log_{log},
      stored_{std::make_shared<LockedFile>(home)} {
    std::vector<Outsider> all;
    all.reserve(settings.authorities.size() + settings.witnesses.size());
    for (const auto& url : settings.authorities) all.push_back(make_authority(url));
    for (const auto& one : settings.witnesses) all.push_back(make_witness(one, open_log_key(home)));
    for (std::map<std::string, int> counts; const auto& one : all) {
        const int count = ++counts[one.kind + one.host];  // each needs its own label in the metrics
        outsiders_.push_back({one.kind, one.host + (count > 1 ? fmt::format(" ({})", count) : "")});
    }
    for (std::size_t i = 0; i < all.size(); ++i)
        askers_.emplace_back().start(
            {"outsider", [this, asked = Asked{all[i], i}](const std::stop_token& stop) mutable {
                 return ask(asked, stop);
             }});
    const auto warn = [this](const std::string& problem) {
        log_.write("vouchers_not_shared", "The node cannot exchange vouchers: " + problem,
                   base::Json::object(), logging::Level::warning);
    };
    channel_.open(kVoucherService, [this] { exchange_.wake(); });
    exchange_.start(
        {"vouchers", [this](const std::stop_token&) { return talk_to_members(); }, warn});
}

VoucherService::~VoucherService() {
    channel_.close(kVoucherService);
    for (auto& asker : askers_) asker.request_stop();
}

std::shared_ptr<const api::VoucherInfo> VoucherService::info() const {
    const auto find = [stored = stored_](const chain::ValidBlock& tip, base::Height at) {
        const std::scoped_lock lock{stored->mutex};
        return api::FoundVouchers{stored->file.find(tip, at), stored->file.last_heights()};
    };
    const std::scoped_lock lock{mutex_};
    return std::make_shared<const api::VoucherInfo>(
        api::VoucherInfo{outsiders_, interval_seconds_, find});
}

os::Worker::Pause VoucherService::ask(Asked& asked, const std::stop_token& stop) {
    auto& [outsider, index, last, pause_seconds] = asked;
    try {
        if (!last) {
            const std::scoped_lock lock{stored_->mutex};
            last = stored_->file.last_from({true, outsider.name});
        }
        if (is_due(last)) last = obtain(outsider, last, stop);
        report(index, last, "");
        pause_seconds = 1;
    } catch (const std::system_error& error) {
        report(index, last, "The node cannot save its answer: " + error.code().message() + '.');
        pause_seconds = interval_seconds_;
    } catch (const std::exception& error) {
        if (!stop.stop_requested()) report(index, last, error.what());
        pause_seconds =
            std::min((2 * pause_seconds) + 1, std::max(interval_seconds_, kRetrySeconds));
        if (const auto* refusal = dynamic_cast<const OutsiderRefusal*>(&error))
            pause_seconds = std::max<std::int64_t>(pause_seconds, refusal->retry_after_seconds);
    }
    return {std::chrono::seconds{pause_seconds}};
}

bool VoucherService::is_due(const std::optional<Voucher>& last) const {
    const auto tip = tip_();
    const auto final = tip->finality.final;
    // A node that has started from a snapshot vouches for nothing before it has validated it.
    if (tip->first_height().value > 0) return false;
    if (!last) return true;
    if (std::abs(wall_clock().seconds - last->time.seconds) < interval_seconds_) return false;
    // A node that is behind its last voucher may have lost blocks, which a witness then tells.
    return last->block.height > final || tip->id_at(last->block.height) != last->block.id ||
           tip->summary_at(final).last_transaction > last->block.height;
}

Voucher VoucherService::obtain(const Outsider& outsider, const std::optional<Voucher>& last,
                               const std::stop_token& stop) {
    const auto block = tip_()->finality.final;
    const auto content =
        outsider.ask(block, last ? std::optional{last->block.height} : std::nullopt, tip_, stop);
    auto voucher = vouchers::check_voucher(content, *tip_(), block);
    if (!voucher) throw std::runtime_error{voucher.error()};
    if (std::abs(voucher->time.seconds - wall_clock().seconds) > kOutsiderClockErrorSecondsMax)
        throw std::runtime_error{"Its clock and that of this node differ by more than an hour."};
    const std::scoped_lock lock{stored_->mutex};
    stored_->file.add(*voucher, {true, outsider.name});
    log_.write("vouched", fmt::format("{} has vouched for block {}.", outsider.host, block.value),
               base::Json::object({{"height", block.value}, {"host", outsider.host}}));
    return std::move(*voucher);
}

void VoucherService::report(std::size_t index, const std::optional<Voucher>& last,
                            const std::string& problem) {
    std::unique_lock lock{mutex_};
    auto& info = outsiders_[index];
    if (last) info.last = {last->block.height, last->time};
    if (std::exchange(info.problem, problem) == problem || problem.empty()) return;
    const auto text = api::describe_problem(info);
    lock.unlock();
    log_.write("outsider_fails", text, base::Json::object(), logging::Level::warning);
}

os::Worker::Pause VoucherService::talk_to_members() {
    const auto messages = channel_.take(kVoucherService);
    const auto members = channel_.members();
    const auto now = std::chrono::steady_clock::now();
    const std::scoped_lock lock{stored_->mutex};
    auto& file = stored_->file;
    std::erase_if(connections_, [&](const auto& one) {
        return !std::ranges::contains(members, one.first, &swarm::ServiceChannel::Member::peer);
    });
    for (const auto& [peer, wallet] : members) {
        auto& connection =
            connections_.try_emplace(peer, Connection{{file, base::text(wallet)}}).first->second;
        if (file.count() == 0 ||
            (connection.offered == file.count() && now < connection.next_offer))
            continue;
        connection.offered = file.count();
        connection.next_offer = now + kVoucherOfferPause;
        channel_.send(peer, kVoucherService, vouchers::VoucherExchange::offer(file));
    }
    for (const auto& [from, body] : messages)
        if (const auto found = connections_.find(from.peer); found != connections_.end())
            if (const auto answer = found->second.exchange.receive(body, *tip_()))
                channel_.send(from.peer, kVoucherService, base::write_json(*answer));
    return {kVoucherRoundPause, std::chrono::seconds{1}};
}

}  // namespace node
