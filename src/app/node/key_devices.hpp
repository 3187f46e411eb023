// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <memory>
#include <stdexcept>
#include <string>
#include <vector>

#include "jose/jws.hpp"
#include "log/logger.hpp"

namespace node {

/// The HSM cannot sign now.  The reason is in the log already.
class SigningError : public std::runtime_error {
  public:
    using runtime_error::runtime_error;
};

/// Keeps a node running while the HSM of one of its keys fails or does not answer.
///
/// The HSM is called on another thread, and the loop waits at most five seconds for it.  After a
/// failure, the loop does not wait at all: signing throws SigningError until a test signature in
/// the background succeeds.  Only the loop thread may use this class and the signers from `watch`.
class KeyDevices {
  public:
    explicit KeyDevices(const logging::Logger& log) : log_{log} {}

    /// Returns the signer to use instead of `key`.  That is `key` itself unless it is in an HSM.
    /// The result must exist as long as this object is used.
    std::shared_ptr<jose::Signer> watch(std::shared_ptr<jose::Signer> key);

    /// Returns the token of a vote, or an empty string if the HSM fails.  The engine asks for a
    /// vote only once, so this class then keeps the newest vote of the key for `poll`.
    std::string sign_vote(jose::Signer& key, const std::string& payload);

    /// Tests the HSMs from time to time.  Returns the kept votes that it could sign now.
    std::vector<std::string> poll();

    [[nodiscard]] bool is_failing() const;

  private:
    class Device;

    const logging::Logger& log_;
    std::vector<Device*> devices_;
    std::map<jose::Signer*, std::string> unsigned_votes_;
};

}  // namespace node
