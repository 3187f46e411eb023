// SPDX-License-Identifier: Apache-2.0
#include "mail/subscriptions.hpp"

#include <algorithm>
#include <cstdlib>
#include <ranges>
#include <utility>

#include "api/access/credentials.hpp"
#include "base/loose_json.hpp"
#include "contract/formats.hpp"
#include "mail/address.hpp"

namespace mail {

namespace loose = base::loose;
using base::Json;

namespace {

/// After a clock that was far ahead, mail must not wait until that day comes.
bool is_day_used(std::int64_t used_day, std::int64_t day) {
    return used_day == day || used_day == day + 1;
}

bool is_within(std::int64_t seconds, base::Time time, base::Time now) {
    return std::abs(now.seconds - time.seconds) < seconds;
}

}  // namespace

void Backoff::add_failure(base::Time now) {
    failed_ = now;
    pause_seconds_ = std::clamp<std::int64_t>(2 * pause_seconds_, 2, 900);
}

bool Subscriptions::OpenCode::is_valid(base::Time now) const {
    return guesses < kGuessesMax && is_within(kCodeSeconds, issued, now);
}

Subscriptions::Subscriptions(std::string_view saved, Save save) : save_{std::move(save)} {
    for (const auto line : std::views::split(saved, '\n')) load_line({line.begin(), line.end()});
}

void Subscriptions::load_line(std::string_view line) {
    const auto json = base::parse_json(line).value_or(Json{});
    const auto wallet = base::id_from_text<base::WalletId>(loose::text_or_empty(json, "wallet"));
    const auto address = loose::text_or_empty(json, "address");
    if (!wallet) return;
    if (auto mailbox = loose::text_or_empty(json, "mailbox"); !mailbox.empty())
        saved_.codes.push_back({*wallet, std::move(mailbox), {loose::number_or(json, "iat", 0)}});
    else if (address.empty() || is_address(address))
        saved_.subscribers[*wallet] = {address, loose::text_or_empty(json, "language"),
                                       loose::number_or(json, "sent", 0),
                                       loose::number_or(json, "barred", 0)};
}

void Subscriptions::replace(Saved next) {
    std::string text;
    const auto add_line = [&](const base::WalletId& wallet, Json line) {
        line.set("wallet", base::text(wallet));
        text += base::write_json(line) + '\n';
    };
    for (const auto& [wallet, one] : next.subscribers)
        add_line(wallet, Json::object({{"address", one.address},
                                       {"barred", one.barred_day},
                                       {"language", one.language},
                                       {"sent", one.sent_day}}));
    for (const auto& code : next.codes)
        add_line(code.wallet,
                 Json::object({{"iat", code.time.seconds}, {"mailbox", code.mailbox}}));
    save_(text);
    saved_ = std::move(next);
}

void Subscriptions::replace(const base::WalletId& wallet, Subscriber subscriber) {
    auto next = saved_;
    next.subscribers[wallet] = std::move(subscriber);
    replace(std::move(next));
}

Subscriptions::Subscriber Subscriptions::find_subscriber(const base::WalletId& wallet) const {
    const auto found = saved_.subscribers.find(wallet);
    return found == saved_.subscribers.end() ? Subscriber{} : found->second;
}

bool Subscriptions::has_room_for(const base::WalletId& wallet) const {
    return saved_.subscribers.size() < kSubscribersMax || saved_.subscribers.contains(wallet);
}

Subscription Subscriptions::find(const base::WalletId& wallet, base::Time now) const {
    const std::scoped_lock lock{mutex_};
    const auto subscriber = find_subscriber(wallet);
    Subscription found{subscriber.address,
                       subscriber.language,
                       {},
                       daily_.contains(wallet) && daily_.at(wallet).is_refused};
    if (const auto open = open_codes_.find(wallet);
        open != open_codes_.end() && open->second.is_valid(now)) {
        found.unconfirmed_address = open->second.recipient.address;
        found.is_refused = open->second.attempts.is_refused;
    }
    return found;
}

std::optional<Subscriptions::Refusal> Subscriptions::subscribe(const Recipient& recipient,
                                                               base::Time now) {
    const std::scoped_lock lock{mutex_};
    const auto& wallet = recipient.wallet;
    if (auto own = find_subscriber(wallet); own.address == recipient.address) {
        if (std::exchange(own.language, recipient.language) != recipient.language)
            replace(wallet, std::move(own));
        open_codes_.erase(wallet);
        return std::nullopt;
    }
    std::erase_if(open_codes_, [&](const auto& entry) { return !entry.second.is_valid(now); });
    std::erase_if(saved_.codes, [&](const IssuedCode& code) {
        return !is_within(contract::kSecondsPerDay, code.time, now);
    });
    // The local day differs from that in UTC by at most one.
    std::erase_if(saved_.subscribers, [&](const auto& entry) {
        return entry.second.address.empty() &&
               entry.second.sent_day < (now.seconds / contract::kSecondsPerDay) - 1;
    });
    if (!has_room_for(wallet)) return Refusal::full;
    const auto mailbox = base::hex(base::sha256(mailbox_of(recipient.address)));
    if (std::ssize(saved_.codes) >= kCodesPerNodeMax ||
        std::ranges::count(saved_.codes, wallet, &IssuedCode::wallet) >= kCodesPerWalletMax ||
        std::ranges::count(saved_.codes, mailbox, &IssuedCode::mailbox) >= kCodesPerMailboxMax)
        return Refusal::too_many_codes;
    auto next = saved_;
    next.codes.push_back({wallet, mailbox, now});
    replace(std::move(next));
    open_codes_[wallet] = {recipient, now};
    return std::nullopt;
}

std::optional<Subscriptions::Refusal> Subscriptions::confirm(const base::WalletId& wallet,
                                                             std::string_view code,
                                                             base::Time now) {
    const std::scoped_lock lock{mutex_};
    const auto found = open_codes_.find(wallet);
    if (found == open_codes_.end() || !found->second.is_valid(now)) return Refusal::no_code;
    auto& open = found->second;
    if (!api::is_same_secret(code, open.recipient.code))
        return ++open.guesses < kGuessesMax ? Refusal::wrong_code : Refusal::no_code;
    if (!has_room_for(wallet)) return Refusal::full;
    replace(wallet,
            {open.recipient.address, open.recipient.language, find_subscriber(wallet).sent_day});
    open_codes_.erase(found);
    daily_.erase(wallet);
    return std::nullopt;
}

void Subscriptions::unsubscribe(const base::WalletId& wallet) {
    const std::scoped_lock lock{mutex_};
    if (const auto own = find_subscriber(wallet); !own.address.empty())
        replace(wallet, {{}, {}, own.sent_day});
    open_codes_.erase(wallet);
    daily_.erase(wallet);
}

std::optional<Recipient> Subscriptions::find_due(base::Time now,
                                                 std::optional<std::int64_t> day) const {
    const std::scoped_lock lock{mutex_};
    for (const auto& open : open_codes_ | std::views::values)
        if (open.is_valid(now) && open.attempts.done_day == 0 && open.attempts.backoff.is_over(now))
            return open.recipient;
    if (!day) return std::nullopt;
    for (const auto& [wallet, one] : saved_.subscribers) {
        const auto attempts = daily_.contains(wallet) ? daily_.at(wallet) : Attempts{};
        if (!one.address.empty() && !is_day_used(one.sent_day, *day) && attempts.done_day != *day &&
            attempts.backoff.is_over(now))
            return Recipient{wallet, one.address, one.language};
    }
    return std::nullopt;
}

bool Subscriptions::reserve_day(const Recipient& recipient, std::int64_t day) {
    const std::scoped_lock lock{mutex_};
    auto own = find_subscriber(recipient.wallet);
    if (own.address != recipient.address) return false;
    own.sent_day = day;
    replace(recipient.wallet, std::move(own));
    return true;
}

void Subscriptions::release_day(const base::WalletId& wallet) {
    const std::scoped_lock lock{mutex_};
    auto own = find_subscriber(wallet);
    own.sent_day = 0;
    replace(wallet, std::move(own));
}

void Subscriptions::record_right(const base::WalletId& wallet, bool has_right, std::int64_t day) {
    const std::scoped_lock lock{mutex_};
    auto own = find_subscriber(wallet);
    if (own.address.empty()) return;
    if (has_right != (own.barred_day == 0)) {
        own.barred_day = has_right ? 0 : day;
        replace(wallet, std::move(own));
    } else if (!has_right && day - own.barred_day >= kBarredDaysMax) {
        replace(wallet, {});
    }
}

void Subscriptions::record_result(const Recipient& recipient, Result result, base::Time now,
                                  std::int64_t day) {
    const std::scoped_lock lock{mutex_};
    const auto& wallet = recipient.wallet;
    const auto open = open_codes_.find(wallet);
    const bool is_daily = recipient.code.empty();
    // The person may have changed something while the mail was on its way.
    if (is_daily ? find_subscriber(wallet).address != recipient.address
                 : open == open_codes_.end() || open->second.recipient.code != recipient.code) {
        if (is_daily) daily_.erase(wallet);
        return;
    }
    auto& attempts = is_daily ? daily_[wallet] : open->second.attempts;
    if (result == Result::deferred)
        attempts.backoff.add_failure(now);
    else
        attempts = {day};
    attempts.is_refused = result != Result::done;
}

Subscriptions::Counts Subscriptions::count() const {
    const std::scoped_lock lock{mutex_};
    return {std::ranges::count_if(saved_.subscribers | std::views::values,
                                  [](const Subscriber& one) { return !one.address.empty(); }),
            std::ranges::count_if(daily_ | std::views::values, &Attempts::is_refused)};
}

}  // namespace mail
