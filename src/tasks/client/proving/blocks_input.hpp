// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <string>
#include <string_view>

#include "client/user_files.hpp"

namespace client {

/// The text of a user's file of blocks, with one token in each line.
///
/// A file in this form is mapped, so it needs no memory of its own.  A pipe, or a file that an
/// editor has changed, is unwrapped into memory.  The copy ends after a line that is too long for a
/// token, which the validation then refuses.
class BlocksInput {
  public:
    /// `start` has been read from the file before.  Throws TooLargeError and UsageError.
    BlocksInput(const InputFile& file, const std::string& start);
    ~BlocksInput() { unmap(); }
    BlocksInput(const BlocksInput&) = delete;
    BlocksInput& operator=(const BlocksInput&) = delete;

    [[nodiscard]] std::string_view text() const { return text_; }

  private:
    void map(int descriptor, std::size_t size, const std::string& name);
    void unmap();
    void map_unwrapped_copy(const InputFile& file, const std::string& start);

    void* mapping_ = nullptr;
    std::size_t mapped_bytes_ = 0;
    std::string_view text_;
};

}  // namespace client
