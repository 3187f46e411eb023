// SPDX-License-Identifier: Apache-2.0
// The types `file` and `private file`.  Both are records (contract/file_schema.hpp).  In their
// TypeExpr and TypeLimits, `max` is the limit of bytes, and `choices` has the media types.
#pragma once
#include <functional>
#include <string>

#include "contract/file_schema.hpp"
#include "lang/cursor.hpp"

namespace lang {

/// Parses `20 MB, "image/*")`, which follows `file(`.
void parse_file_limits(Cursor& cursor, TypeExpr& type);
/// `type` is `file`, with or without limits.
contract::FileLimits limits_of_file(const TypeExpr& type, bool is_private = false);

Type make_file_type(const contract::FileLimits& limits, bool is_for_owner = false);
bool is_file(const Type& type);
/// Returns true for a file, and for a list of files.
bool is_file_or_files(const Type& type);

/// Calls `require` with a condition and its message for each limit of a declared file.
void list_file_tests(
    const std::string& value, const Type& type,
    const std::function<void(const std::string& test, const std::string& message)>& require);

inline constexpr const char* kFixedFileHint =
    "assign a whole file; `f.secret = none` erases a private file";

}  // namespace lang
