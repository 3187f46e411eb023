// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <filesystem>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"

namespace certificates {

/// The metadata of an issuer of SD-JWT VCs, with its keys.
inline constexpr const char* kSignerKeysFile = ".well-known/jwt-vc-issuer";

/// The directory of a website for certificates.  All functions throw std::system_error.
class SiteDirectory {
  public:
    /// Throws UsageError if the directory has visible files, but is not a site of this network.
    SiteDirectory(std::filesystem::path path, const std::string& network);

    /// Returns an empty text unless the name is that of a regular file.
    [[nodiscard]] std::string read(const std::string& name) const;
    /// Returns null unless the file contains JSON.
    [[nodiscard]] base::Json read_json(const std::string& name) const;
    /// Replaces the file atomically, unless it has this content.  Requires: the name has no slash,
    /// or is kSignerKeysFile.
    void write(const std::string& name, std::string_view text);
    void write_json(const std::string& name, const base::Json& value);
    /// Returns the certificates, keys and status lists for which `write` was not called.
    [[nodiscard]] std::vector<std::string> list_unused() const;
    /// Deletes the file if it exists.
    void remove(const std::string& name);

    [[nodiscard]] int written() const { return written_; }
    [[nodiscard]] int deleted() const { return deleted_; }

  private:
    std::filesystem::path path_;
    std::set<std::string> used_;
    int written_ = 0;
    int deleted_ = 0;
};

}  // namespace certificates
