// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <expected>
#include <memory>
#include <optional>

#include "api/access/limits.hpp"
#include "api/request.hpp"
#include "base/bucket.hpp"

namespace api {

/// Limits the requests for published views.  An address gets a tenth of the node's rate, and all
/// addresses together get half of it.  No other request uses these budgets, so staff who share an
/// address with strangers can still log in.  Not thread-safe.
class StrangerLimits {
  public:
    static constexpr int kWaitingMax = 16;
    static constexpr int kPicturesWaitingMax = 100;  // with HTTP/2, a browser asks for all at once

    /// A request counts as waiting until the last copy of its slot is destroyed, on any thread.
    using Slot = std::shared_ptr<const void>;

    /// `rate` is --api-rate.  With 0, only the number of waiting requests is limited.
    explicit StrangerLimits(std::int64_t rate, int waiting_max = kWaitingMax);
    /// Pictures have limits of their own, so that a gallery takes nothing from pages and forms.
    static StrangerLimits make_for_pictures(std::int64_t rate) {
        return StrangerLimits{2 * rate, kPicturesWaitingMax};
    }

    /// Returns 429 if a budget is used up.
    std::optional<Response> charge(const Request& request, std::int64_t now_ms);
    /// Returns 429 if all slots are taken.
    std::expected<Slot, Response> take_slot();

  private:
    int waiting_max_;
    Limits addresses_;
    std::optional<base::Bucket> all_;
    Slot waiting_ = std::make_shared<int>();  // each slot holds one further reference
};

}  // namespace api
