// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <atomic>
#include <cstddef>
#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "api/request.hpp"

namespace node {

using ResponsePtr = std::shared_ptr<const api::Response>;

/// Smaller responses are neither shared nor counted, because the number of connections limits them.
inline constexpr std::size_t kLargeResponseBytes = 64 << 10;
/// Limit for all large responses together.  If it is too low, only few clients can read large
/// states at the same time.  If it is too high, clients that read slowly make the node swap.
inline constexpr std::size_t kLargeResponsesBytesMax = 64 << 20;

/// Limits the memory for large responses that are being sent.  Without this class, 120 connections
/// that request a state of 10 MB and do not read it would need 2.5 GB.
///
/// Connections that request the same part of the same state share one response.  All responses
/// together have at most `bytes_max` bytes, except that a single one may be larger.  A response is
/// freed when the last connection has sent it.  Thread-safe.
class SharedResponses {
  public:
    explicit SharedResponses(std::size_t bytes_max = kLargeResponsesBytesMax)
        : bytes_max_{bytes_max} {}

    /// Returns the response for `target` in this state if a connection is still sending it,
    /// otherwise null.  `state` is only compared, not read.
    ResponsePtr find(const std::shared_ptr<const void>& state, const std::string& target);
    /// Counts a response that is not shared.  Returns null if it would exceed the limit.
    ResponsePtr admit(api::Response response);
    /// Like `admit`, but other connections can share the response from now on.
    ResponsePtr add(const std::shared_ptr<const void>& state, const std::string& target,
                    api::Response response);
    /// The size of all large responses that are being sent.
    [[nodiscard]] std::size_t bytes() const { return *bytes_; }

  private:
    ResponsePtr admit_locked(api::Response response);
    ResponsePtr find_locked(const std::shared_ptr<const void>& state, const std::string& target);

    const std::size_t bytes_max_;
    std::shared_ptr<std::atomic<std::size_t>> bytes_ =
        std::make_shared<std::atomic<std::size_t>>(0);
    std::mutex mutex_;                 // guards the members below
    std::weak_ptr<const void> state_;  // of the responses below
    std::map<std::string, std::weak_ptr<const api::Response>> responses_;  // by target
};

}  // namespace node
