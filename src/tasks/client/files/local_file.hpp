// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <string>
#include <string_view>

#include "base/json.hpp"
#include "contract/file_schema.hpp"

namespace client {

/// A file of this machine that the user wants to attach.
struct LocalFile {
    std::string path;
    std::string name;
    std::string media_type;
    std::int64_t size = 0;
    bool is_private = false;

    /// Reads `PATH` or `PATH;type=TYPE`.  Throws UsageError if there is no such regular file, and
    /// RefusedError if it does not fit the limits of the field.
    static LocalFile inspect(std::string_view argument, const contract::FileLimits& limits,
                             const std::string& field);

    /// Returns a value that fits the schema of the field, for checks before the upload.
    [[nodiscard]] base::Json make_placeholder(const std::string& root,
                                              const std::string& sha256) const;
    [[nodiscard]] std::string compute_sha256() const;
};

/// Knows the usual extensions.  Other files are `application/octet-stream`.
std::string guess_media_type(std::string_view name);

/// The name of a stored file is anyone's text.  Returns one that stays in the current directory,
/// is not hidden, and cannot be taken for an option.
std::string make_safe_file_name(std::string_view name);

}  // namespace client
