// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory_resource>
#include <string>
#include <vector>

#include "base/json.hpp"

namespace contract {

/// The size of a value in bytes, as ports charge for it.  A number, a boolean or null has 8 bytes,
/// a string 8 plus its length, and an array 32 plus the sizes of its items.  An object has 32 plus,
/// for each member, 16, the length of its name and the size of its value.  The memory that a node
/// needs depends on the number of values more than on the length of the JSON.
std::int64_t size_of(const base::Json& value);
/// The length of the canonical JSON in bytes, computed without writing it.
std::int64_t text_length(const base::Json& value);
/// The number of levels below the value: 0 if it has no items or members.
int depth_of(const base::Json& value);

inline constexpr std::size_t kHandlesMax = 4'096;  // in a call, besides the constants
/// Limit for the total size of the values that a call makes.
inline constexpr std::int64_t kMadeBytesMax = 1 << 20;
// Most calls need no more than this, and so allocate no memory for handles.
inline constexpr std::size_t kUsualHandles = 32;
inline constexpr std::size_t kUsualBytes = 2'048;

/// The JSON values of one call, by handle.  Values never change, so a handle can refer to a member
/// or an item of another value without a copy.
class Values {
  public:
    /// The constants have the handles from 1 on.  They must outlive this object.
    explicit Values(const std::vector<base::Json>& constants)
        : constants_{constants}, made_(&pool_), others_(&pool_) {
        others_.reserve(kUsualHandles);
    }
    Values(const Values&) = delete;  // handles point into it
    Values& operator=(const Values&) = delete;

    /// Returns null if the handle is invalid.
    [[nodiscard]] const base::Json* find(std::int64_t handle) const {
        if (handle < 1) return nullptr;
        const auto index = static_cast<std::size_t>(handle - 1);
        if (index < constants_.size()) return &constants_[index];
        const auto other = index - constants_.size();
        return other < others_.size() ? others_[other] : nullptr;
    }
    /// Returns null if the handle is invalid or the value is not a string.
    [[nodiscard]] const std::string* find_string(std::int64_t handle) const {
        const base::Json* value = find(handle);
        return value == nullptr ? nullptr : value->string();
    }

    /// Returns a new handle for a value that is not copied, or 0 if there are too many handles. The
    /// value must outlive this object or be part of a value passed to `add`.
    std::int64_t add_reference(const base::Json& value);
    /// Stores the value and returns its handle, or 0 if there are too many handles or bytes.
    std::int64_t add(base::Json value);

  private:
    const std::vector<base::Json>& constants_;
    std::array<std::byte, kUsualBytes> buffer_;
    std::pmr::monotonic_buffer_resource pool_{buffer_.data(), buffer_.size()};
    std::pmr::deque<base::Json> made_;            // a deque, because its elements do not move
    std::pmr::vector<const base::Json*> others_;  // by handle, after the constants
    std::int64_t made_bytes_ = 0;
};

}  // namespace contract
