// SPDX-License-Identifier: Apache-2.0
// Archives in files.  All functions throw std::system_error, and archive::Error if a file shrinks.
#pragma once
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "archive/bytes.hpp"
#include "client/files/partial_file.hpp"
#include "client/user_files.hpp"

namespace statement_files {

class DiskInput : public archive::Input {
  public:
    /// Throws UsageError for a pipe, and TooLargeError.  The file must outlive this.
    explicit DiskInput(const client::InputFile& file);
    [[nodiscard]] std::uint64_t size() const override { return size_; }
    [[nodiscard]] std::string read(std::uint64_t offset, std::size_t count) const override;

  private:
    const client::InputFile& file_;
    std::uint64_t size_;
};

/// Only its owner can read it.  Nothing remains of it unless `keep` is called.
class DiskOutput : public archive::Output {
  public:
    explicit DiskOutput(const std::string& path) : path_{path}, file_{path, 0600} {}
    [[nodiscard]] std::uint64_t size() const override { return size_; }
    [[nodiscard]] std::string read(std::uint64_t offset, std::size_t count) const override;
    void write(std::uint64_t offset, std::string_view bytes) override;
    /// Throws UsageError if the path exists and must not be replaced.
    void keep(bool may_replace) const { file_.complete(may_replace); }

  private:
    std::string path_;
    client::PartialFile file_;
    std::uint64_t size_ = 0;
};

}  // namespace statement_files
