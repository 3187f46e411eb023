// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>

#include "base/bucket.hpp"

namespace base {

/// A Bucket for each name, such as an address, in limited memory.
class Buckets {
  public:
    static constexpr std::size_t kNamesMax = 4'096;

    Buckets(std::int64_t per_second, std::int64_t burst) : per_second_{per_second}, burst_{burst} {}

    /// The reference is valid until the next call.
    Bucket& of(const std::string& name, std::int64_t now_ms) {
        if (buckets_.size() >= kNamesMax && !buckets_.contains(name)) make_space(now_ms);
        return buckets_.try_emplace(name, per_second_, burst_, now_ms).first->second;
    }
    [[nodiscard]] std::size_t size() const { return buckets_.size(); }

  private:
    /// Removing a full bucket loses nothing, because a new one is full too.  Others are removed
    /// only if an attacker has thousands of names, and limits per name do not stop such an
    /// attacker.
    void make_space(std::int64_t now_ms) {
        std::erase_if(buckets_, [&](const auto& entry) { return entry.second.full(now_ms); });
        if (buckets_.size() >= kNamesMax / 2) buckets_.clear();
    }

    std::int64_t per_second_;
    std::int64_t burst_;
    std::map<std::string, Bucket> buckets_;
};

}  // namespace base
