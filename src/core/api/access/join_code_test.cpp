// SPDX-License-Identifier: Apache-2.0
#include "api/access/join_code.hpp"

#include <gtest/gtest.h>

#include <set>
#include <string>

#include "testnet/testnet.hpp"
#include "tests/keys/test_keys.hpp"

namespace api {

namespace {

struct RequestParts {
    std::string manager_key = "alice";
    std::string manager_name = "Ann";
    std::string subject = "first_manager.alpha";
    std::string node_key = "bob";
    std::string node_name = "Alpha node";
    std::string name = "Alpha";
    std::string network = "one";

    /// Returns an empty text if they are no request.
    [[nodiscard]] std::string find_code() const {
        const base::NetworkId id{base::sha256(network)};
        const base::Time time{testnet::kStart};
        const auto request = read_organisation_request(to_json(OrganisationRequest{
            name,
            testnet::sign_consent(*test_keys::signer(manager_key), manager_name, subject, id, time),
            testnet::sign_wallet(*test_keys::signer(node_key), node_name, &id, time, time)}));
        return request ? request->manager.code : "";
    }
};

}  // namespace

TEST(OrganisationRequest, its_code_covers_every_part) {
    std::set<std::string> codes{""};
    for (const auto& parts :
         {RequestParts{}, RequestParts{.manager_key = "carol"}, RequestParts{.manager_name = "Eve"},
          RequestParts{.subject = "first_manager.beta"}, RequestParts{.node_key = "carol"},
          RequestParts{.node_name = "Node"}, RequestParts{.name = "Beta"},
          RequestParts{.network = "two"}})
        EXPECT_TRUE(codes.insert(parts.find_code()).second) << codes.size();
}

TEST(OrganisationRequest, needs_a_first_manager_a_second_key_and_a_name) {
    for (const auto& parts : {RequestParts{.subject = "organisation.alpha"},
                              RequestParts{.node_key = "alice"}, RequestParts{.name = "a\nb"}})
        EXPECT_EQ(parts.find_code(), "");
}

}  // namespace api
