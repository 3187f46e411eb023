// SPDX-License-Identifier: Apache-2.0
#include "design/service.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <string_view>

#include "client/client.hpp"
#include "lang/compiler.hpp"
#include "test_node/test_node.hpp"

namespace design {

namespace {

using base::Json;

Json ask_compiler(const test_node::User& user, const Json& request) {
    const auto response = serve_compiler(
        {user.node, {}, user.wallet(), base::write_json(request), [](std::string_view) {}});
    return base::parse_json(response.body).value();
}

TEST(DesignService, asks_an_older_network_to_switch_whose_records_stay_writable) {
    const test_node::TestNode node{{.protocol_version = 3}};
    const auto& admin = node.user("founder");
    const auto source = client::text_of(admin.node.get("/v1/contracts/club"), "source");
    const auto edit = Json::object({{"collection", "people"}, {"label", "A"}, {"verb", "add"}});
    const auto proposal =
        serve_proposal({admin.node, {}, admin.wallet(), "{}\nId\n1\n", [](std::string_view) {}});
    for (const Json& answer :
         {base::parse_json(proposal.body).value(),
          ask_compiler(admin, Json::object({{"edits", Json::Array{edit}}, {"source", source}})),
          ask_compiler(admin, Json::object({{"template", "buttons"}}))}) {
        const Json& refusal = client::member_of(answer, "refusal");
        EXPECT_EQ(client::text_of(refusal, "code"), "needs_switch");
        EXPECT_THAT(client::text_of(refusal, "message"),
                    testing::HasSubstr("`jotchain network params --protocol-version 4`."));
    }
    admin.register_source(lang::with_version(source, 9));
    EXPECT_EQ(lang::read_generation(admin.node.get("/v1/contracts/club")), 4);
    node.user("alice").import_table("people", test_node::make_people_csv(1));
    EXPECT_THAT(admin.export_table("people"), testing::HasSubstr("Person "));
}

}  // namespace

}  // namespace design
