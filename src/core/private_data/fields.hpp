// SPDX-License-Identifier: Apache-2.0
// The fields of a line and of its entry in the index.  Numbers are unsigned and big-endian.
#pragma once
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/assert.hpp"
#include "base/hash.hpp"
#include "base/id.hpp"

namespace private_data {

inline constexpr std::size_t kTimeBytes = 5;

inline void append_number(std::string& bytes, std::uint64_t number, std::size_t size) {
    while (size-- > 0) bytes += static_cast<char>(number >> (8 * size));
}

inline void append_time(std::string& bytes, base::Time time) {
    append_number(bytes, static_cast<std::uint64_t>(time.seconds), kTimeBytes);
}

/// Requires: the bytes have the fields.  For those from a file, a tag or a checksum shows that.
class FieldReader {
  public:
    explicit FieldReader(std::string_view bytes) : rest_{bytes} {}

    std::string_view take(std::size_t size) {
        JOT_ASSERT(size <= rest_.size());
        const auto field = rest_.substr(0, size);
        rest_.remove_prefix(size);
        return field;
    }
    std::uint64_t take_number(std::size_t size) {
        std::uint64_t number = 0;
        for (const char byte : take(size))
            number = (number << 8U) | static_cast<std::uint8_t>(byte);
        return number;
    }
    base::Time take_time() { return {static_cast<std::int64_t>(take_number(kTimeBytes))}; }
    base::Hash take_hash() { return *base::hash_from_bytes(take(sizeof(base::Hash))); }
    [[nodiscard]] std::string_view rest() const { return rest_; }

  private:
    std::string_view rest_;
};

}  // namespace private_data
