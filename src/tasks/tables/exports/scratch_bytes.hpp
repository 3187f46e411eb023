// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "archive/bytes.hpp"
#include "jose/secret.hpp"
#include "os/file.hpp"

namespace tables {

/// Holds the bytes of an export, of which only the first ones stay in memory.
///
/// The others go to a file without a name in TMPDIR.  They can have private values, so they are
/// encrypted with a key that ends with this object.  What that folder does not take stays in memory
/// too, as in a container without a writable one.  Only one thread may use it.
class ScratchBytes final : public archive::Output {
  public:
    static constexpr std::size_t kMemoryBytes = 4 << 20;

    explicit ScratchBytes(std::size_t memory_bytes = kMemoryBytes);

    [[nodiscard]] std::uint64_t size() const override { return size_; }
    /// Both throw std::system_error if the file has lost bytes.
    [[nodiscard]] std::string read(std::uint64_t offset, std::size_t count) const override;
    void write(std::uint64_t offset, std::string_view bytes) override;

    [[nodiscard]] std::size_t count_bytes_in_memory() const;

  private:
    struct Page {
        std::string bytes;  // unless it is in the file
        std::string nonce;  // if it is in the file
    };

    [[nodiscard]] const std::string& load(std::size_t index) const;
    void move_to_file(std::size_t index);

    std::size_t memory_bytes_;
    jose::Secret key_;
    os::File file_;
    std::vector<Page> pages_;
    std::uint64_t size_ = 0;
    mutable Page last_read_;
};

}  // namespace tables
