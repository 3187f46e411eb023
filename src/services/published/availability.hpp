// SPDX-License-Identifier: Apache-2.0
// Finds the views that are switched on, but that visitors do not get.
//
// Only an extract shows whether a view has outgrown its limits.  Visitors cause most extracts.  So
// that a manager need not wait for one, the node also tries a view after a change.  That takes at
// most a fiftieth of the time.
#pragma once
#include <chrono>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "engine/view.hpp"
#include "published/extract.hpp"
#include "published/publication.hpp"
#include "read_model/read_model.hpp"

namespace published {

/// Any thread may call the functions, but only one may call `update`.
class Availability : public std::enable_shared_from_this<Availability> {
  public:
    /// Keeps the result of a visit or a trial, but none of its values.
    void note(const Publication& publication, api::Queries& queries, const engine::View& node,
              const ExtractOrError& extract);
    /// Says why the last extract has failed, if the view is on.  The sentence is not for strangers.
    [[nodiscard]] std::optional<std::string> find_failure(const Publication& publication,
                                                          const engine::View& node) const;
    /// Returns the paths of the views that had a failure or an obstacle at the last `update`.
    [[nodiscard]] std::vector<std::string> list_unavailable() const;
    /// Also begins a trial if one is due, and does not wait for it.
    void update(const std::vector<Publication>& declared, const engine::View& node,
                read_model::ReadModel& lists);

  private:
    using Clock = std::chrono::steady_clock;

    struct Result {
        std::string token = {};   // of the contract
        std::string inputs = {};  // empty if the read model was behind the node
        std::optional<std::string> failure = {};
        Clock::time_point time = {};
    };

    /// Returns the view whose result is outdated for the longest time, unless the trials pause.
    std::optional<ViewName> choose_trial(const std::vector<const Publication*>& views,
                                         const engine::View& node);
    void begin_trial(const ViewName& name, read_model::ReadModel& lists);

    mutable std::mutex mutex_;
    std::map<std::string, Result> results_;  // by the path of the view
    std::vector<std::string> unavailable_;
    Clock::time_point next_trial_;  // the maximum while one runs
};

}  // namespace published
