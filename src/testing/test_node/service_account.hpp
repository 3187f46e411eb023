// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "test_node/user.hpp"

namespace test_node {

struct ServiceAccount {
    std::string wallet;
    std::string key_id;
    std::string key;
};

/// Returns when the account is staff of the manager's organisation.  Throws client::RefusedError.
ServiceAccount add_service_account(const User& manager, const std::string& name,
                                   const std::vector<std::string>& roles);

}  // namespace test_node
