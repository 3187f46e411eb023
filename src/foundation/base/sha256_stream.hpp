// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <string_view>

#include "base/hash.hpp"

namespace base {

/// Computes the SHA-256 hash of bytes that arrive in pieces.
class Sha256Stream {
  public:
    Sha256Stream();
    ~Sha256Stream();
    Sha256Stream(const Sha256Stream&) = delete;
    Sha256Stream& operator=(const Sha256Stream&) = delete;

    void add(std::string_view bytes);
    /// Returns the hash of all bytes so far.
    [[nodiscard]] Hash hash() const;

  private:
    struct Context;
    std::unique_ptr<Context> context_;
};

}  // namespace base
