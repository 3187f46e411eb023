// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/json.hpp"

namespace client {

/// A transaction that was signed for an idempotency key.  It may never have been sent.
struct SignedAttempt {
    std::string id;
    std::int64_t seq = 0;
    std::int64_t exp = 0;
    bool is_proposal = false;
};

/// Returns the folder in which commands remember what they have signed, if the user has one.
std::optional<std::string> find_state_folder();
/// Gives the same result for a repeated command.
std::string hash_actions(const std::string& salt, const std::vector<base::Json>& actions);

/// The attempts for one idempotency key, in the files that docs/BEHAVIOUR.md describes.  The
/// libraries use the same files.  Several processes can use a key at the same time.
class AttemptLog {
  public:
    /// `actions` have their private values in plain text.  Only a hash of them is stored.
    AttemptLog(const std::string& network, const std::string& wallet, const std::string& key,
               const std::vector<base::Json>& actions);

    /// Throws UsageError unless the key has 1 to 255 bytes of UTF-8.
    static void check_key(const std::string& key);

    /// Returns all attempts, oldest first.  Throws UsageError if they were for other actions.
    std::vector<SignedAttempt> read();
    /// Returns true when the attempt is on the disk, and false if another process has added one
    /// since `read`.  Throws std::system_error.
    bool add(const SignedAttempt& attempt);

  private:
    [[nodiscard]] std::string next_path() const;

    std::string folder_;
    std::string name_;
    std::string actions_hash_;
    std::vector<SignedAttempt> attempts_;
};

}  // namespace client
