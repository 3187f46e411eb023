// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <mutex>
#include <string>

#include "base/bucket.hpp"

namespace published {

/// Limits the entries of each address, for all forms together.  Any thread may call it.
class EntryLimits {
  public:
    /// An address can send a quarter of `rate` (--api-rate) at once, and again in each hour.  With
    /// 0, there is no limit.
    explicit EntryLimits(std::int64_t rate);

    /// Counts an entry, or returns false if the address has sent too many.
    bool take(const std::string& address, std::int64_t now_ms);
    /// Does the same for files, whose quota is 100 MB a day.  `weight` is from inbox::weigh_files.
    bool take_files(const std::string& address, std::int64_t weight, std::int64_t now_ms);

  private:
    const std::int64_t per_hour_;
    std::mutex mutex_;
    std::map<std::string, base::Bucket> buckets_;
    std::map<std::string, base::Bucket> file_buckets_;
};

}  // namespace published
