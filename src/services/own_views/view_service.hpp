// SPDX-License-Identifier: Apache-2.0
// Keeps the views that people save with filters of private columns.  A browser must not store their
// values, because no erasure could reach them there.
#pragma once
#include <memory>
#include <string>

#include "api/records/queries.hpp"
#include "api/service_requests.hpp"
#include "base/latest.hpp"
#include "engine/view.hpp"
#include "log/logger.hpp"
#include "os/worker.hpp"
#include "read_model/read_model.hpp"

namespace own_views {

class ViewStore;

/// Its thread applies erasures even if nobody asks for a view.  Any thread may call it.
class ViewService {
  public:
    /// `lists` may be null.  The references must outlive the service and its queries.
    ViewService(const std::string& home, read_model::ReadModel* lists,
                const base::Latest<engine::View>& view, const logging::Logger& log);

    /// The query answers with the views of the caller, when its change is on the disk.
    [[nodiscard]] api::Query make_query(api::OwnViewRequest what,
                                        const api::Request& request) const;
    void stop() { worker_.stop(); }

  private:
    std::shared_ptr<ViewStore> store_;
    os::Worker worker_;
};

}  // namespace own_views
