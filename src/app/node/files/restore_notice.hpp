// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>

#include "api/status/node_info.hpp"
#include "engine/view.hpp"
#include "log/logger.hpp"
#include "store/data_dir.hpp"

namespace node {

/// The file `restore_notice` has the key of an incident that the ledger lacks.  The node is no
/// admin, so it can only show the notice until one has signed the entry.  Nothing waits for that.
class RestoreNotice {
  public:
    RestoreNotice(const store::DataDir& dir, const logging::Logger& log);

    /// Notes that the changes after this block may be lost.  It extends an open notice.
    void open(const chain::ValidBlock& last, base::Time now);
    /// Removes the notice if the last final block has its entry.
    void close_if_recorded(const engine::View& view);
    [[nodiscard]] const std::optional<api::RestoreInfo>& period() const { return period_; }

  private:
    const store::DataDir& dir_;
    const logging::Logger& log_;
    std::optional<api::RestoreInfo> period_;
};

}  // namespace node
