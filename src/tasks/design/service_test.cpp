// SPDX-License-Identifier: Apache-2.0
#include "design/service.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <ranges>
#include <string>
#include <string_view>

#include "client/client.hpp"
#include "lang/compiler.hpp"
#include "test_node/test_node.hpp"

namespace design {

namespace {

using base::Json;

/// The second version removes twelve renamed columns.  Only the earlier version tells which of the
/// removed names belong together, and the description needs about 700 bytes for that.
std::string write_office(int version, int further_columns) {
    auto source = fmt::format("contract office version {};\n", version);
    for (int table = 0; table < 4; ++table) {
        source += fmt::format("collection t{}s {{ key id: int; name?: private int;\n", table);
        for (int old = 0; table == 0 && old < 12; ++old) {
            const auto former = fmt::format("old_{}_as_it_was_called_in_the_first_year", old);
            source += version == 1 ? fmt::format("old_{}?: private int was {};\n", old, former)
                                   : fmt::format("removed old_{}, {};\n", old, former);
        }
        for (int column = table; column < further_columns; column += 4)
            source += fmt::format("c{}?: private string(1..200);\n", column);
        // With a reading right, the compiler cannot fall back to its smaller third generation.
        source += "create, update, erase by clerk; read name by trainee; }\n";
    }
    return source;
}

Json ask_compiler(const test_node::User& user, const Json& request) {
    const auto response = serve_compiler(
        {user.node, {}, user.wallet(), base::write_json(request), [](std::string_view) {}});
    return base::parse_json(response.body).value();
}

TEST(DesignService, says_what_is_full_if_only_the_earlier_names_leave_no_room_for_a_column) {
    const test_node::TestNode node{{.source = write_office(1, 0), .protocol_version = 3}};
    const auto counts = std::views::iota(0, 128);
    const int most = *std::ranges::partition_point(counts, [](int count) {
        return lang::compile(write_office(2, count), 4).has_value();
    }) - 1;
    const auto edit = Json::object({{"collection", "t1s"}, {"label", "A"}, {"verb", "add"}});
    const auto answer = ask_compiler(
        node.user("founder"),
        Json::object({{"edits", Json::Array{edit}}, {"source", write_office(2, most - 1)}}));
    const Json& compiled = client::member_of(answer, "compiled");
    EXPECT_TRUE(lang::compile(client::text_of(compiled, "source"), 4))
        << "it fits as a first version";
    const Json& error = client::list_of(compiled, "errors").at(0);
    EXPECT_EQ(client::text_of(error, "message"), "the description of this contract is too large");
    EXPECT_THAT(client::text_of(error, "hint"), testing::HasSubstr("29 KiB"));
    EXPECT_EQ(client::number_of(error, "needs_protocol"), 4);
}

}  // namespace

}  // namespace design
