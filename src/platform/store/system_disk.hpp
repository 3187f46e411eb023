// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <utility>

#include "disk/disk.hpp"

namespace store {

/// The files below a folder of the operating system.  Thread-safe.
class SystemDisk final : public disk::Disk {
  public:
    /// Requires: the folder exists.
    explicit SystemDisk(std::string root) : root_{std::move(root)} {}

    [[nodiscard]] std::unique_ptr<disk::File> open(const std::string& path) override;
    [[nodiscard]] std::unique_ptr<disk::File> create(const std::string& path) override;
    void rename(const std::string& from, const std::string& to) override;
    [[nodiscard]] bool link(const std::string& from, const std::string& to) override;
    void remove(const std::string& path) override;
    [[nodiscard]] bool exists(const std::string& path) const override;
    void create_folder(const std::string& path) override;
    [[nodiscard]] std::vector<std::string> list(const std::string& folder) const override;
    void sync_folder(const std::string& folder) override;
    [[nodiscard]] std::uint64_t free_bytes() const override;

  private:
    [[nodiscard]] std::string full(const std::string& path) const { return root_ + '/' + path; }

    std::string root_;
};

}  // namespace store
