// SPDX-License-Identifier: Apache-2.0
// The bytes of an archive, which can be in a file or in memory.
#pragma once
#include <cstddef>
#include <cstdint>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>

namespace archive {

/// The archive is damaged or too large.  The message is a clause, such as "its end is missing".
class Error : public std::runtime_error {
  public:
    using runtime_error::runtime_error;
};

class Input {
  public:
    virtual ~Input() = default;
    [[nodiscard]] virtual std::uint64_t size() const = 0;
    /// Requires: these bytes exist.
    [[nodiscard]] virtual std::string read(std::uint64_t offset, std::size_t count) const = 0;
};

class Output : public Input {
  public:
    /// Overwrites or appends.  Requires: the offset is not above the size.
    virtual void write(std::uint64_t offset, std::string_view bytes) = 0;
};

class Memory : public Output {
  public:
    explicit Memory(std::string bytes = {}) : bytes_{std::move(bytes)} {}

    [[nodiscard]] std::uint64_t size() const override { return bytes_.size(); }
    [[nodiscard]] std::string read(std::uint64_t offset, std::size_t count) const override {
        return bytes_.substr(offset, count);
    }
    void write(std::uint64_t offset, std::string_view bytes) override {
        bytes_.replace(offset, bytes.size(), bytes);
    }
    [[nodiscard]] std::string take() { return std::exchange(bytes_, {}); }

  private:
    std::string bytes_;
};

}  // namespace archive
