// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <mutex>

#include "api/status/node_info.hpp"
#include "api/tracker.hpp"
#include "attachments/file_api.hpp"

namespace node {

/// Answers `GET /announce` for the files of blocks and for attached files.  Any thread may call it.
class TrackerService {
  public:
    TrackerService(attachments::FileApi& files, int swarm_port)
        : files_{files}, swarm_port_{swarm_port} {}

    api::Response announce(const api::Request& request, const api::NodeInfo& info);

  private:
    attachments::FileApi& files_;
    int swarm_port_;
    std::mutex mutex_;
    api::Tracker tracker_;
};

}  // namespace node
