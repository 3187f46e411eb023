// SPDX-License-Identifier: Apache-2.0
// The schema of an attached file.  The consensus rules see an ordinary object:
//
//     file           {"@file":ROOT,"size":N,"sha256":HEX,"type":TYPE,"name":NAME}
//     private file   {"@file":ROOT,"size":N,"secret":PRIVATE VALUE}
//
// In a closed network, the first form also has `key`.  The secret has `key`, `sha256`, `type` and
// `name`.  The `description` of `@file` lists the allowed media types, with commas between them.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"

namespace contract {

inline constexpr const char* kFileRootMember = "@file";
inline constexpr const char* kFileSecretMember = "secret";
/// In the record that a generated `update` takes: the optional files that it removes.
inline constexpr const char* kRemoveFilesMember = "remove_files";

struct FileLimits {
    std::int64_t bytes_max = 0;
    std::vector<std::string> media_types = {};  // such as `image/*`; if empty, all are allowed
    bool is_private = false;

    /// `media_type` can also be a pattern such as `image/*`.
    [[nodiscard]] bool allows(std::string_view media_type) const;
    /// Returns the type as a source has it, such as `private file(20 MB, "application/pdf")`.
    [[nodiscard]] std::string to_source() const;
};

base::Json make_file_schema(const FileLimits& limits);
/// Returns nullopt if the schema is not that of a file.  It need not be valid.
std::optional<FileLimits> read_file_limits(const base::Json& schema);

/// Returns the bytes of `bytes`, `KB`, `MB`, `GB`, `KiB`, `MiB` or `GiB`.
std::optional<std::int64_t> find_size_unit(std::string_view name);
/// Uses the largest unit that is exact: `20 MB`, `1500 bytes`.
std::string write_exact_size(std::int64_t bytes);

/// Returns the part of a file's value that has `name`, `type`, `sha256` and `key`.  Returns null
/// for other values, and for a private file that is erased or not revealed.
const base::Json* find_file_details(const base::Json& value);

}  // namespace contract
