// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cerrno>
#include <system_error>

namespace base {

/// Returns true if the disk is full or a quota is used up.
inline bool is_no_space(const std::system_error& error) {
    return error.code().value() == ENOSPC || error.code().value() == EDQUOT;
}

/// Calls `write`.  Returns false if it fails for lack of space.
template <class Write>
bool write_if_space(const Write& write) {
    try {
        write();
        return true;
    } catch (const std::system_error& error) {
        if (!is_no_space(error)) throw;
        return false;
    }
}

}  // namespace base
