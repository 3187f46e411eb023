// SPDX-License-Identifier: Apache-2.0
// Remembers which transactions were signed for an idempotency key.
//
//     FOLDER/DAY/HASH    {"attempts":[{"exp","id","seq"}],"request":HASH}
//
// Both hashes are HMACs with a secret that follows from the node's data keys, so nobody can guess
// values from the disk.  No answer is stored, so an erasure has nothing to remove here.
#pragma once
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "base/id.hpp"
#include "client/files/attempt_log.hpp"
#include "jose/data_keys.hpp"

namespace plain_api {

using Attempts = std::vector<client::SignedAttempt>;

struct KeyedRequest {
    std::string wallet;
    std::string key;
    std::string content;  // all that a repeat must have too
};

/// Any thread may call it, but only one at a time for each key.  Throws std::system_error.
class AttemptStore {
  public:
    /// After the day of the last attempt.  That is longer than any transaction is valid.
    static constexpr std::int64_t kKeptDays = 2;

    /// A node without `keys` cannot sign either, and finds no attempts.
    AttemptStore(std::string folder, std::shared_ptr<const jose::DataKeys> keys);

    /// Throws Refusal if the attempts were for other content, or if their file is damaged.
    Attempts read(const KeyedRequest& request, base::Time now);
    /// Returns when they are on the disk.  A key without attempts is free for any content.
    void write(const KeyedRequest& request, const Attempts& attempts, base::Time now);
    void remove_expired(base::Time now);

  private:
    [[nodiscard]] std::string hash(const KeyedRequest& request, const std::string& content) const;
    /// Returns the folder of today, or of a later day if the clock was set back.
    std::string open_newest_folder(base::Time now);
    /// Returns the folders by their days.
    [[nodiscard]] std::map<std::int64_t, std::string> list_folders() const;

    const std::string folder_;
    const std::shared_ptr<const jose::DataKeys> keys_;
    std::mutex mutex_;  // no thread uses a new folder before it is on the disk
};

}  // namespace plain_api
