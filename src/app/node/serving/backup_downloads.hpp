// SPDX-License-Identifier: Apache-2.0
// Sends a backup to the page while it is being made, so it needs no space on the disk.
//
// Behind a proxy, the node cannot see whether the client has got all of it.  So the backup counts
// only when the client sends a receipt with its size and its last bytes.
#pragma once
#include <future>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>

#include "api/service_requests.hpp"
#include "backup/backup_writer.hpp"
#include "base/json.hpp"
#include "http/http_server.hpp"
#include "log/logger.hpp"

namespace node {

/// Any thread may call it.  One download runs at a time, on a thread of its own.
class BackupDownloads {
  public:
    BackupDownloads(std::string home, const logging::Logger& log);

    /// Returns at once.  `who` names the caller in the log.  Requires: the caller is allowed.
    void answer(api::BackupRequest what, const std::string& body, const std::string& who,
                const http::Respond& respond);
    /// Ends the download, and waits for its thread.  None begins afterwards.
    void stop();

  private:
    struct Sent {
        base::Json receipt;
        backup::BackupResult backup;
    };

    void send(const std::string& who, const http::Respond& respond);
    api::Response take_receipt(const std::string& body, const std::string& who);

    const std::string home_;
    const logging::Logger& log_;
    std::stop_source stop_;
    std::mutex mutex_;  // guards the next three members
    std::optional<Sent> sent_;
    std::future<void> download_;
    std::future<void> receipt_;
};

}  // namespace node
