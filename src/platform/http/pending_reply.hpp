// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <mutex>
#include <optional>
#include <utility>

#include "http/http_server.hpp"

namespace http {

/// The response to one HTTP request.  Any thread may set it, and the connection waits for it.
class PendingReply {
  public:
    explicit PendingReply(std::function<void()> wake) : wake_{std::move(wake)} {}

    /// The first call stores the response and calls `wake`.  Later calls do nothing.
    void set(Reply value) {
        const std::scoped_lock lock{mutex_};
        if (reply_) return;
        reply_ = std::move(value);
        std::exchange(wake_, {})();  // it refers to the server, which a Respond can outlive
    }
    [[nodiscard]] bool is_set() const {
        const std::scoped_lock lock{mutex_};
        return reply_.has_value();
    }
    /// Requires: `is_set` is true, and this is the first call.
    Reply take() {
        const std::scoped_lock lock{mutex_};
        return std::move(*reply_);
    }

  private:
    mutable std::mutex mutex_;
    std::optional<Reply> reply_;
    std::function<void()> wake_;
};

}  // namespace http
