// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cerrno>
#include <system_error>

namespace node {

/// Calls `write`.  Returns false if it fails because the disk is full or a quota is used up.
template <class Write>
bool write_if_space(const Write& write) {
    try {
        write();
        return true;
    } catch (const std::system_error& error) {
        if (error.code().value() != ENOSPC && error.code().value() != EDQUOT) throw;
        return false;
    }
}

}  // namespace node
