// SPDX-License-Identifier: Apache-2.0
#include "test_node/service_account.hpp"

#include "base/json.hpp"
#include "client/client.hpp"

namespace test_node {

ServiceAccount add_service_account(const User& manager, const std::string& name,
                                   const std::vector<std::string>& roles) {
    const auto body = base::Json::object(
        {{"name", name}, {"roles", base::Json::Array(roles.begin(), roles.end())}});
    const auto account = manager.node.post("/v1/service-accounts", base::write_json(body));
    manager.submit(base::write_json(client::member_of(account, "actions")));
    return {client::text_of(account, "wallet"), client::text_of(account, "key_id"),
            client::text_of(account, "key")};
}

}  // namespace test_node
