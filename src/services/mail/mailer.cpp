// SPDX-License-Identifier: Apache-2.0
#include "mail/mailer.hpp"

#include <system_error>
#include <utility>

#include "api/status/mail_status.hpp"
#include "contract/formats.hpp"

namespace mail {

namespace {

std::string describe_server_failure(const http::SmtpFailure& failure) {
    return failure.reason + " Check the settings with `jotchain mail test ADDRESS`.";
}

}  // namespace

std::int64_t LocalTime::day() const {
    return (time.seconds + offset_seconds) / contract::kSecondsPerDay;
}

std::int64_t LocalTime::hour() const {
    return (time.seconds + offset_seconds) % contract::kSecondsPerDay / 3'600;
}

bool Mailer::step(const LocalTime& now) {
    if (!backoff_.is_over(now.time)) return false;
    const bool is_time = now.hour() >= hour_ && host_.is_current();
    const auto due =
        subscriptions_.find_due(now.time, is_time ? std::optional{now.day()} : std::nullopt);
    try {
        if (due) deliver(*due, now);
    } catch (const std::system_error& error) {
        pause_all("It cannot write its file mail.txt: " + error.code().message() + '.', now.time);
    }
    if (due || has_worked_) return due.has_value();
    if (const auto failure = host_.check_server())
        pause_all(describe_server_failure(*failure), now.time);
    else
        resume_all();
    return false;
}

void Mailer::deliver(const Recipient& recipient, const LocalTime& now) {
    const bool is_daily = recipient.code.empty();
    const bool has_right = host_.has_right(recipient.wallet);
    if (is_daily) subscriptions_.record_right(recipient.wallet, has_right, now.day());
    const auto letter = has_right ? host_.write(recipient, now.day()) : std::optional<Letter>{};
    if (!letter) return pause_all(letter.error(), now.time);
    if (letter->has_value()) {
        if (is_daily && !subscriptions_.reserve_day(recipient, now.day())) return;
        if (const auto failure = host_.send(recipient.address, **letter))
            return record_failure(recipient, *failure, now);
        ++info_.sent;
        resume_all();
    }
    subscriptions_.record_result(recipient, Subscriptions::Result::done, now.time, now.day());
}

void Mailer::record_failure(const Recipient& recipient, const http::SmtpFailure& failure,
                            const LocalTime& now) {
    using Kind = http::SmtpFailure::Kind;
    using Result = Subscriptions::Result;
    const auto record = [&](Result result) {
        subscriptions_.record_result(recipient, result, now.time, now.day());
    };
    if (recipient.code.empty() && failure.kind != Kind::uncertain)
        subscriptions_.release_day(recipient.wallet);
    switch (failure.kind) {
        case Kind::uncertain: record(Result::done); [[fallthrough]];
        case Kind::server: return pause_all(describe_server_failure(failure), now.time);
        case Kind::deferred: record(Result::deferred); break;
        case Kind::rejected: record(Result::rejected); break;
    }
    ++info_.failures;
    resume_all();
    const auto wallet = base::text(recipient.wallet);
    log_.write("mail_refused", "The mail for the wallet " + wallet + " fails. " + failure.reason,
               base::Json::object({{"wallet", wallet}}), logging::Level::warning);
}

void Mailer::pause_all(const std::string& problem, base::Time now) {
    if (host_.is_stopping()) return;
    ++info_.failures;
    has_worked_ = false;
    backoff_.add_failure(now);
    if (std::exchange(info_.problem, problem) != problem)
        log_.write("mail_fails", api::mail_advice(info_), base::Json::object(),
                   logging::Level::warning);
}

void Mailer::resume_all() {
    has_worked_ = true;
    backoff_ = {};
    if (!std::exchange(info_.problem, {}).empty())
        log_.write("mail_works", "The node can send mail again.");
}

api::MailInfo Mailer::info() const {
    auto info = info_;
    const auto counts = subscriptions_.count();
    info.subscribers = counts.subscribers;
    info.refused = counts.refused;
    return info;
}

}  // namespace mail
