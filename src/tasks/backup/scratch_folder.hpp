// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdlib>
#include <filesystem>
#include <string>
#include <system_error>

#include "os/file.hpp"

namespace backup {

/// A new directory below TMPDIR that only its owner can read.  It is deleted with its content.
class ScratchFolder {
  public:
    ScratchFolder() {
        std::error_code error;
        path_ = std::filesystem::temp_directory_path(error) / "jotchain-backup-XXXXXX";
        if (error)
            throw std::system_error{error, "TMPDIR must name a directory for temporary files"};
        if (::mkdtemp(path_.data()) == nullptr) os::throw_errno(path_);
    }
    ~ScratchFolder() {
        std::error_code ignored;
        std::filesystem::remove_all(path_, ignored);
    }
    ScratchFolder(const ScratchFolder&) = delete;
    ScratchFolder& operator=(const ScratchFolder&) = delete;

    [[nodiscard]] const std::string& path() const { return path_; }

  private:
    std::string path_;
};

}  // namespace backup
