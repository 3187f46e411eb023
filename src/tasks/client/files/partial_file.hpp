// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <sys/types.h>

#include <cstdint>
#include <string>
#include <string_view>

#include "os/file.hpp"

namespace client {

/// A file that grows without a name, or under one that nobody can predict.  It is removed unless it
/// is completed.  All functions throw std::system_error.
class PartialFile {
  public:
    /// Throws UsageError if something else than a regular file has this path, or if a node uses
    /// it.
    PartialFile(const std::string& path, mode_t mode);
    ~PartialFile();
    PartialFile(const PartialFile&) = delete;
    PartialFile& operator=(const PartialFile&) = delete;

    /// It is open for reading too.
    [[nodiscard]] int descriptor() const { return file_.descriptor(); }
    void write_at(std::uint64_t offset, std::string_view bytes) const;
    /// Gives it its name.  Throws as `refuse_existing_file` does.
    void complete(bool may_replace) const;

  private:
    void check(bool has_succeeded) const;

    std::string path_;
    std::string draft_;
    os::File file_;
    bool is_unnamed_ = false;
};

/// Throws UsageError.
[[noreturn]] void refuse_existing_file(const std::string& path);

}  // namespace client
