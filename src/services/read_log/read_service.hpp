// SPDX-License-Identifier: Apache-2.0
// Records who was given private values, and answers the requests for this log.
#pragma once
#include <cstdint>
#include <functional>
#include <string>

#include "api/request.hpp"
#include "base/latest.hpp"
#include "engine/view.hpp"
#include "http/http_server.hpp"
#include "log/logger.hpp"
#include "os/job_queue.hpp"
#include "os/worker.hpp"
#include "read_log/log_writer.hpp"

namespace read_log {

/// Any thread may call it.
class ReadService {
  public:
    /// A read expires after `days`.  The references must outlive the service.
    ReadService(std::string home, std::int64_t days, std::function<base::Time()> now,
                const base::Latest<engine::View>& view, const logging::Logger& log);

    /// Gives the caller of the request its notes.  The result records them before it passes on a
    /// successful reply with a body.  Only a reply without notes may come after the end of the
    /// service.
    [[nodiscard]] http::Respond watch(api::Request& request, http::Respond respond);
    /// Does not block.  Requires: the caller may see the log.
    void answer(const api::Request& request, const http::Respond& respond);

    [[nodiscard]] api::ReadLogInfo info() const { return writer_.info(); }
    void stop();

  private:
    void delete_expired();
    void warn(const std::string& problem) const;

    const std::string home_;
    const std::int64_t days_;
    const std::function<base::Time()> now_;
    const base::Latest<engine::View>& view_;
    const logging::Logger& log_;
    LogWriter writer_{home_};
    std::int64_t cleaned_day_ = 0;  // only for the worker
    os::JobQueue searches_{{.name = "read log search", .jobs_max = 32}};
    os::Worker worker_;
};

}  // namespace read_log
