// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "lang/cursor.hpp"

namespace lang {

/// Parses a right, a `step` or a `read` in the body of a collection, without its `;`.
void parse_right(Cursor& cursor, Declaration& declared);

/// Parses a `read` in a collection or a certificate, without its `;`.
ReadRight parse_read_right(Cursor& cursor);
/// Leaves one right for each generated action, after the whole body is parsed.
void merge_rights(Declaration& declared);

}  // namespace lang
