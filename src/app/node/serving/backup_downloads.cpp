// SPDX-License-Identifier: Apache-2.0
#include "node/serving/backup_downloads.hpp"

#include <pthread.h>

#include <chrono>
#include <cstdint>
#include <functional>
#include <utility>

#include "api/json_response.hpp"
#include "api/status/backup_status.hpp"
#include "backup/backup_key.hpp"
#include "backup/encryption/sealed_file.hpp"
#include "backup/records.hpp"
#include "backup/stream.hpp"
#include "base/base64url.hpp"
#include "node/serving/line_stream.hpp"

namespace node {

using base::Json;

namespace {

constexpr std::chrono::hours kBackupDownloadTimeMax{6};

}  // namespace

BackupDownloads::BackupDownloads(std::string home, const logging::Logger& log)
    : home_{std::move(home)}, log_{log} {}

void BackupDownloads::answer(api::BackupRequest what, const std::string& body,
                             const std::string& who, const http::Respond& respond) {
    const bool is_download = what == api::BackupRequest::download;
    const std::scoped_lock lock{mutex_};
    auto& thread = is_download ? download_ : receipt_;
    if (stop_.stop_requested() ||
        (thread.valid() && thread.wait_for(std::chrono::seconds{0}) != std::future_status::ready)) {
        auto response = api::problem(503, "Service Unavailable",
                                     "The node sends another backup, or is stopping. Try again.");
        response.headers.emplace_back("Retry-After", "2");
        return respond(std::move(response));
    }
    thread = std::async(std::launch::async, [this, is_download, body, who, respond] {
        pthread_setname_np(pthread_self(), "backup");
        try {
            if (is_download) return send(who, respond);
            respond(take_receipt(body, who));
        } catch (const std::exception& error) {
            log_.write("backup",
                       "The download of a backup by " + who + " has failed: " + error.what(),
                       Json::object(), logging::Level::warning);
            respond(
                api::problem(500, "Internal Server Error", "The log of the node has the reason."));
        }
    });
}

void BackupDownloads::send(const std::string& who, const http::Respond& respond) {
    const auto key = backup::read_backup_key(home_);
    if (!key)
        return respond(
            api::problem(409, "Conflict", describe_backup_problem(api::BackupProblem::no_key)));
    log_.write("backup", who + " downloads a backup");
    LineStream stream{respond, stop_.get_token(), "application/octet-stream",
                      kBackupDownloadTimeMax};
    std::int64_t bytes = 0;
    backup::Sealer sealer{*key, [&](std::string_view piece) {
                              bytes += std::ssize(piece);
                              stream.write(piece);
                          }};
    backup::StreamOutput output{std::bind_front(&backup::Sealer::write, &sealer)};
    auto result = backup::write_backup(home_, output, backup::find_contents(home_));
    auto last = sealer.finish();
    const auto end = base::base64url(last.substr(last.size() - backup::kRecordTagBytes));
    {
        const std::scoped_lock lock{mutex_};
        sent_ = Sent{Json::object({{"bytes", bytes + std::ssize(last)}, {"end", end}}),
                     std::move(result)};
    }
    stream.finish(api::Response{200, {}, std::move(last), {}});
}

api::Response BackupDownloads::take_receipt(const std::string& body, const std::string& who) {
    const auto receipt = base::parse_json(body).value_or(Json{});
    if (!base::has_members(receipt, {"bytes", "end"}))
        return api::problem(400, "Bad Request", R"(The body must be {"bytes":SIZE,"end":TEXT}.)");
    std::unique_lock lock{mutex_};
    if (!sent_ || sent_->receipt != receipt)
        return api::problem(409, "Conflict",
                            "The download is not complete, or another one has followed it. "
                            "Download the backup again.");
    const auto sent = sent_->backup;
    lock.unlock();
    backup::note_copied_backup(home_, sent.manifest);
    log_.write("backup", who + " has received a backup up to block " +
                             std::to_string(sent.manifest.height.value));
    return api::json_response(Json::object({{"created", sent.manifest.created.seconds},
                                            {"damaged", std::ssize(sent.damaged_files)},
                                            {"height", sent.manifest.height.value}}));
}

void BackupDownloads::stop() {
    std::unique_lock lock{mutex_};
    stop_.request_stop();
    const auto threads = std::pair{std::move(download_), std::move(receipt_)};  // they wait
    lock.unlock();
}

}  // namespace node
