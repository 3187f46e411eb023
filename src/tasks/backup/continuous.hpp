// SPDX-License-Identifier: Apache-2.0
// The part of a node that sends increments to its place, and knows the state of its backups.
//
// One thread runs restic, and may wait long.  Another one reads the files that the commands write,
// so that the status stays current meanwhile.  The node waits for neither.
#pragma once
#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>

#include "api/status/backup_status.hpp"
#include "backup/increment_writer.hpp"
#include "base/latest.hpp"
#include "os/worker.hpp"

namespace backup {

class ContinuousBackup {
  public:
    /// The threads of this class call these functions.
    struct NodeAccess {
        IncrementWriter::GetTip get_tip;
        /// Gets the files whose copy at the place counts, every second.  Null means none.
        std::function<void(const std::shared_ptr<const FileNames>&)> confirm_files;
        std::function<void(const std::string&)> warn;
    };
    ContinuousBackup(std::string home, NodeAccess node);

    static constexpr std::chrono::seconds kLastSendTime{10};
    /// Ends the regular sending, and sends what is left within that time.  If that fails, it warns
    /// and leaves kUnsentFile.
    void send_last_changes();

    /// Any thread may call it.
    [[nodiscard]] std::shared_ptr<const api::BackupInfo> info() const { return info_.get(); }

  private:
    using SteadyTime = std::chrono::steady_clock::time_point;
    struct Progress {
        std::optional<api::SentChanges> sent;
        std::shared_ptr<const FileNames> files;
        std::optional<SteadyTime> waiting_since;
        bool has_failed = false;
    };

    void watch();
    void follow_base();
    os::Worker::Pause run_round(const std::stop_token& stop);
    void send(const std::stop_token& stop);
    void publish();

    const std::string home_;
    const NodeAccess node_;
    base::Latest<Progress> published_;
    base::Latest<api::BackupInfo> info_;

    // Only the sending thread uses these.
    Place place_;
    std::optional<IncrementWriter> writer_;
    Progress progress_;
    SteadyTime next_send_;

    os::Worker watcher_;
    os::Worker sender_;
};

}  // namespace backup
