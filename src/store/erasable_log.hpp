// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "base/hash.hpp"

namespace store {

/// A file with one line `KEY TEXT` for each key, from which lines can be deleted.  New lines are
/// appended, and old ones are overwritten with spaces, so their text does not remain in the file.
///
/// After a crash during `write`, each key has its old or its new text, and there may be lines with
/// a part of a text.  So the owner must be able to recognise a complete text.  All functions throw
/// std::system_error.  Not thread-safe.
class ErasableLog {
  public:
    /// Returns false if the text is damaged.
    using Reader = std::function<bool(const base::Hash& key, std::string_view text)>;
    /// Creates the file with mode 0600 if it does not exist, and reads all lines.  If a key occurs
    /// twice, the later text counts.  Does not change the file.
    ErasableLog(std::string path, const Reader& read);
    ~ErasableLog();
    ErasableLog(const ErasableLog&) = delete;
    ErasableLog& operator=(const ErasableLog&) = delete;

    /// The number of complete lines that could not be read.
    [[nodiscard]] std::int64_t damaged_lines() const { return damaged_lines_; }
    /// Removes everything but the current lines.  Must be called once before `write`.
    void compact();

    /// A new text without a newline, or nullopt to delete the key.
    using Change = std::pair<base::Hash, std::optional<std::string>>;
    /// Returns when the changes are on the disk.  If the disk was full, the call can be repeated.
    void write(std::span<const Change> changes);

  private:
    struct Line {
        std::size_t offset = 0;
        std::size_t length = 0;  // without the newline
    };
    void write_at(std::size_t offset, std::string_view text) const;
    void sync() const;

    std::string path_;
    int file_ = -1;
    std::size_t size_ = 0;
    std::map<base::Hash, Line> lines_;
    std::int64_t damaged_lines_ = 0;
};

}  // namespace store
