// SPDX-License-Identifier: Apache-2.0
#include "node/serving/services.hpp"

#include "attachments/file_keeper.hpp"
#include "backup/continuous.hpp"
#include "inbox/inbox.hpp"
#include "mail/mail_service.hpp"
#include "node/peers/network.hpp"
#include "node/vouching/voucher_service.hpp"
#include "read_model/read_model.hpp"
#include "webhooks/webhook_service.hpp"

namespace node {

namespace {

std::shared_ptr<backup::ContinuousBackup> start_backups(
    const std::string& home, const base::Latest<engine::View>& view,
    const std::shared_ptr<attachments::FileKeeper>& files, const logging::Logger& log) {
    const auto confirm_files = [files](const attachments::Copies::Paths& paths) {
        files->use_parts([&paths](const auto& parts) { parts.copies.confirm_sent(paths); });
    };
    const auto warn = [&log](const std::string& text) {
        log.write("backup", text, base::Json::object(), logging::Level::warning);
    };
    return std::make_shared<backup::ContinuousBackup>(
        home, backup::ContinuousBackup::NodeAccess{[&view] { return view.get()->tip; },
                                                   confirm_files, warn});
}

}  // namespace

Services::Services(const Options& options, Network& network, std::optional<base::KeyId> key,
                   const base::Latest<engine::View>& view,
                   const base::Latest<api::NodeInfo>& node_info, const logging::Logger& log) {
    // Files must not use the space with which the node warns, or pauses.
    const auto files = std::make_shared<attachments::FileKeeper>(
        attachments::FileOptions{options.home, key, options.keeps_all_files,
                                 options.file_quota << 20, 2 * (options.disk_reserve << 20),
                                 options.file_expiry},
        network.services(), network.torrents().attachments(), view.get(), log);
    files_ = files.get();
    services_.push_back({[files](const auto& next) { files->follow(next); },
                         [files](auto& info) { info.attachments = files->info(); }});

    const auto vouchers = std::make_shared<VoucherService>(
        options.vouchers != nullptr ? *options.vouchers : VoucherSettings{}, options.home,
        [&view] { return view.get()->tip; }, network.services(), log);
    services_.push_back(
        {[](const auto&) {}, [vouchers](auto& info) { info.vouchers = vouchers->info(); }});

    const auto hooks =
        std::make_shared<webhooks::WebhookService>(options.home, view.get()->tip, log);
    services_.push_back({[hooks](const auto& next) { hooks->follow(next->tip); },
                         [hooks](auto& info) { info.webhooks = hooks->info(); }});

    const auto backups = start_backups(options.home, view, files, log);
    backups_ = backups.get();
    services_.push_back(
        {[](const auto&) {}, [backups](auto& info) { info.backups = backups->info(); }});

    std::shared_ptr<read_model::ReadModel> lists;
    if (options.read_model) {
        constexpr std::int64_t kReserveBytesMax = 32 << 20;
        const auto reserve = std::min((options.disk_reserve << 20) / 4, kReserveBytesMax);
        lists = std::make_shared<read_model::ReadModel>(
            options.home + "/read_model.db", view.get(),
            [&log](const std::string& text) {
                log.write("read_model", text, base::Json::object(), logging::Level::warning);
            },
            static_cast<std::uint64_t>(reserve));
        lists_ = lists.get();
        services_.push_back({[lists](const auto& next) { lists->follow(next); },
                             [lists](auto& info) { info.read_model = lists->info(); }});
    }
    const auto waiting = std::make_shared<inbox::Inbox>(
        inbox::NodeAccess{options.home, options.data_keys, view, node_info, log});
    entries_ = waiting.get();
    services_.push_back(
        {[](const auto&) {}, [waiting](auto& info) { info.inbox = waiting->info(); }});
    if (options.mail) {
        const auto daily = std::make_shared<mail::MailService>(
            *options.mail,
            mail::NodeAccess{options.home, key, lists, waiting, view, node_info, log});
        mail_ = daily.get();
        services_.push_back(
            {[](const auto&) {}, [daily](auto& info) { info.mail = daily->info(); }});
    }

    if (options.make_view_observer) {
        const auto observer = options.make_view_observer(log);
        const auto last = std::make_shared<api::ReplicationInfo>(observer(view.get()));
        services_.push_back({[observer, last](const auto& next) { *last = observer(next); },
                             [last](auto& info) { info.replication = *last; }});
    }
}

void Services::send_last_changes() { backups_->send_last_changes(); }

void Services::follow(const std::shared_ptr<const engine::View>& view) {
    for (const auto& service : services_) service.follow(view);
}

void Services::describe(api::NodeInfo& info) const {
    for (const auto& service : services_) service.describe(info);
}

}  // namespace node
