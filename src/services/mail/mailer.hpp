// SPDX-License-Identifier: Apache-2.0
// Sends the mails that are due, one at a time.
//
// A person gets at most one daily mail, and a lost one costs little, because the next day brings
// another.  So the day is saved before the mail is sent, and is released only if the server has
// certainly not taken it.  If the server itself fails, all mails wait together, so that a wrong
// password does not cause one login for each person.
#pragma once
#include <cstdint>
#include <expected>
#include <optional>
#include <string>

#include "api/status/node_info.hpp"
#include "http/smtp.hpp"
#include "log/logger.hpp"
#include "mail/message.hpp"
#include "mail/subscriptions.hpp"

namespace mail {

struct LocalTime {
    base::Time time;
    std::int64_t offset_seconds = 0;  // east of UTC

    [[nodiscard]] std::int64_t day() const;
    [[nodiscard]] std::int64_t hour() const;
};

/// What a Mailer needs from the ledger and from the mail server.
class MailerHost {
  public:
    virtual ~MailerHost() = default;

    /// Returns false while rights and records may be out of date.
    virtual bool is_current() = 0;
    virtual bool has_right(const base::WalletId& wallet) = 0;
    /// Returns nullopt if nothing waits.  The error is a sentence for the status.
    virtual std::expected<std::optional<Letter>, std::string> write(const Recipient& recipient,
                                                                    std::int64_t day) = 0;
    virtual std::optional<http::SmtpFailure> send(const std::string& address,
                                                  const Letter& letter) = 0;
    virtual std::optional<http::SmtpFailure> check_server() = 0;
    /// Returns true if the node is stopping, so that a failure means nothing.
    virtual bool is_stopping() = 0;
};

/// Only one thread may use it.
class Mailer {
  public:
    Mailer(Subscriptions& subscriptions, MailerHost& host, std::int64_t hour,
           const logging::Logger& log)
        : subscriptions_{subscriptions}, host_{host}, hour_{hour}, log_{log} {}

    /// Handles one mail.  Returns false if none was due.  In that case, it checks a server that has
    /// failed or was never used, so that the status is right before the next mail.
    bool step(const LocalTime& now);
    [[nodiscard]] api::MailInfo info() const;

  private:
    void deliver(const Recipient& recipient, const LocalTime& now);
    void record_failure(const Recipient& recipient, const http::SmtpFailure& failure,
                        const LocalTime& now);
    void pause_all(const std::string& problem, base::Time now);
    void resume_all();

    Subscriptions& subscriptions_;
    MailerHost& host_;
    const std::int64_t hour_;
    const logging::Logger& log_;
    bool has_worked_ = false;  // since the start and since the last problem
    Backoff backoff_;
    api::MailInfo info_;
};

}  // namespace mail
