// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <map>

#include "base/id.hpp"

namespace engine {

/// The keys of miners that have lately signed a block whose execution failed.  The node executes
/// their blocks only if a peer calls them valid, and forwards them only afterwards.
class FailedMiners {
  public:
    static constexpr std::int64_t kKeepSeconds = 3'600;
    static constexpr std::size_t kKeysMax = 1'024;  // with that many, `contains` is true for all

    void add(const base::KeyId& key, base::Time now) {
        if (since_.size() < kKeysMax) since_[key] = now;
    }
    [[nodiscard]] bool contains(const base::KeyId& key) const {
        return since_.size() == kKeysMax || since_.contains(key);
    }
    void expire(base::Time now) {
        std::erase_if(since_, [&](const auto& miner) {
            return now.seconds > miner.second.seconds + kKeepSeconds;
        });
    }

  private:
    std::map<base::KeyId, base::Time> since_;
};

}  // namespace engine
