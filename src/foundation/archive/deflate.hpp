// SPDX-License-Identifier: Apache-2.0
// DEFLATE (RFC 1951) and CRC-32, with zlib.
#pragma once
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

struct z_stream_s;

namespace archive {

/// Continues a checksum, which begins as 0.
std::uint32_t add_to_crc(std::uint32_t crc, std::string_view bytes);

/// Returns the shortest form in the format of RFC 1950.
std::string compress_as_zlib(std::string_view bytes);

/// Prefers speed to size.
class Deflater {
  public:
    /// The packed bytes can refer to `dictionary`, which the Inflater must get too.
    explicit Deflater(std::string_view dictionary = {});
    /// Returns the next packed bytes.  Requires: fewer than 4 GiB.
    std::string pack(std::string_view bytes, bool is_last);

  private:
    std::unique_ptr<z_stream_s, void (*)(z_stream_s*)> stream_;
};

class Inflater {
  public:
    explicit Inflater(std::string_view dictionary = {});
    /// Returns up to `count` bytes, and removes from `packed` what it has used.  Throws `Error`.
    std::string unpack(std::string_view& packed, std::size_t count);
    [[nodiscard]] bool has_ended() const { return has_ended_; }

  private:
    std::unique_ptr<z_stream_s, void (*)(z_stream_s*)> stream_;
    bool has_ended_ = false;
};

}  // namespace archive
