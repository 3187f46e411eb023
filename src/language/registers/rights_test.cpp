// SPDX-License-Identifier: Apache-2.0
#include "registers/rights.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "registers/differences/offline_registry.hpp"

namespace registers {

using testing::ElementsAre;
using testing::IsEmpty;

namespace {

std::vector<std::string> list_rights_changes(const std::string& before, const std::string& after) {
    const auto write = [](const std::string& version, const std::string& body) {
        return "contract c version " + version + R"(; collection t { key id: int; n: int;
            b: private int; s: string("x", "y"); create, erase by clerk;)" +
               body + '}';
    };
    OfflineRegistry network;
    network.add(lang::compile(write("1", before)).value(), write("1", before));
    const auto draft = make_contract_draft(lang::compile(write("2", after)).value(), "");
    auto texts =
        list_english(compare_contract(draft, network.records(), network.functions()).sentences);
    std::erase_if(texts, [](auto& text) { return !text.starts_with("In the table t, "); });
    for (auto& text : texts) text.erase(0, text.find(',') + 2);
    return texts;
}

}  // namespace

TEST(DescribedRights, are_never_widened_by_a_malformed_part) {
    const auto rights = parse_table("t", base::parse_json(R"({"rights":{"read":[7,{"roles":[]},
        {"roles":[1]},{"roles":["a"],"where":{}},{"roles":["a"],"condition":"n == 1"},
        {"roles":["b"],"columns":"name"}],"update":[{}],"steps":3,"states":[]}})")
                                             .value())
                            .rights;
    ASSERT_EQ(rights.reads.size(), 1U);
    EXPECT_FALSE(rights.reads[0].covers("name"));
    EXPECT_FALSE(rights.divides_update());
}

TEST(DescribedRights, differ_in_what_each_role_gains_and_loses) {
    EXPECT_THAT(list_rights_changes("a: private int; read a, b by p;",
                                    "a: private int; read a by p, q; read by r if n == 1;"),
                ElementsAre("wallets with the role p may no longer read b.",
                            "wallets with the role q may read a.",
                            "wallets with the role r may read all private columns. This is for "
                            "records with `n == 1`."));
    EXPECT_THAT(
        list_rights_changes("",
                            R"(step s from "x" to "y" by p with reason; create with any s by q;)"),
        ElementsAre(
            R"(s changes only by steps, and begins as "x".)",
            R"(wallets with the role p may change s from "x" to "y". This right needs a reason.)",
            "wallets with the role q may create records with any s."));
    EXPECT_THAT(
        list_rights_changes("update by p; update n by q;", "update by p, q;"),
        ElementsAre(
            "wallets with the role q may change all columns except those that have steps."));
}

TEST(DescribedRights, say_once_that_a_role_with_few_columns_sets_all_of_a_new_record) {
    EXPECT_THAT(list_rights_changes("", "update n by clerk, q;"),
                ElementsAre("wallets with the role clerk or q may change n.",
                            "wallets with the role clerk can set all columns of a new record, also "
                            "those that they may not change afterwards."));
    EXPECT_THAT(list_rights_changes("update n by clerk;", "update n, b by clerk;"),
                ElementsAre("wallets with the role clerk may change b."));
}

TEST(DescribedRights, do_not_differ_after_a_rename_or_a_change_of_type) {
    const std::string before = "a?: private int; read a by p if a == 1; update a by q;";
    for (const std::string members :
         {"c?: private int was a;", "c?: private int(0..9); a?: private int replaced by c;"})
        EXPECT_THAT(list_rights_changes(before, members + "read c by p if c == 1; update c by q;"),
                    IsEmpty());
}

}  // namespace registers
