// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <optional>
#include <stop_token>
#include <string>

#include "base/latest.hpp"
#include "inbox/inbox_api.hpp"
#include "mail/mail_api.hpp"
#include "mail/mailer.hpp"
#include "mail/settings.hpp"
#include "os/worker.hpp"
#include "read_model/read_model.hpp"

namespace mail {

/// What the service reads of its node.  The references must outlive the service.
struct NodeAccess {
    std::string home;
    std::optional<base::KeyId> key;                // of the node's wallet
    std::shared_ptr<read_model::ReadModel> lists;  // null only if the settings have a mistake
    std::shared_ptr<inbox::Inbox> entries;
    const base::Latest<engine::View>& view;
    const base::Latest<api::NodeInfo>& info;
    const logging::Logger& log;
};

/// Runs a Mailer on a thread of its own, with the real clock, file, ledger and server.
class MailService final : MailerHost {
  public:
    MailService(Settings settings, NodeAccess node);

    /// Answers a request below /v1/mail.  Waits for the disk, but not for the mail server.
    api::Response answer(api::WorkerRequest what, const api::Request& request, base::Time now);
    /// Waits for nothing.
    [[nodiscard]] api::MailInfo info() const { return *info_.get(); }

  private:
    void warn(const std::string& text) const;
    /// Reports why the service does not start.
    void give_up(const std::string& problem);
    os::Worker::Pause run_round(const std::stop_token& stop);
    base::Json ask_read_model(const api::Request& request, api::Query query);

    bool is_current() override;
    bool has_right(const base::WalletId& wallet) override;
    std::expected<std::optional<Letter>, std::string> write(const Recipient& recipient,
                                                            std::int64_t day) override;
    std::optional<http::SmtpFailure> send(const std::string& address,
                                          const Letter& letter) override;
    std::optional<http::SmtpFailure> check_server() override;
    bool is_stopping() override { return stop_.stop_requested(); }

    const Settings settings_;
    const NodeAccess node_;
    base::Latest<api::MailInfo> info_;
    std::optional<Subscriptions> subscriptions_;  // empty if the service has not started
    std::optional<Mailer> mailer_;                // only the thread uses this and `stop_`
    std::stop_token stop_;
    os::Worker worker_;
};

}  // namespace mail
