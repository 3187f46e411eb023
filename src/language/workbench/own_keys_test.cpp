// SPDX-License-Identifier: Apache-2.0
// Runs the code that `with own key` generates.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/loose_json.hpp"
#include "lang/registers/refusals.hpp"
#include "workbench/source_fixture.hpp"

namespace workbench {

namespace {

constexpr const char* kOwnKeyLots = R"(
collection lots owned {
    key id: int;
    tons: int;
    twice = 2 * tons;
    note?: private(owner) string;
    create by clerk;
    update by clerk with reason with own key;
    delete by clerk with own key with reason;
    sign seen "Seen" by clerk;
    sign released "Released" by head with own key, not author, locks;
}
action pay(lot: ref lots) by clerk for any owner with own key gas 200_000 { emit("Paid", lot); }
)";

}  // namespace

TEST(OwnKeys, are_demanded_before_all_other_checks) {
    const auto refused = " with held key fails " + base::quote_json(lang::kOwnKeyNeeded.pattern);
    std::string steps = R"(
        create_lot({ id: 1, tons: 5 }) by "ann" of "alpha" as clerk with held key;
        sign_lot_seen(1, 1) by "ann" of "alpha" as clerk with held key;)";
    for (const char* call : {R"(pay("missing"))", R"(delete_lot(1, "Wrong"))", "recompute_lot(1)",
                             "sign_lot_released(1, 2)"})
        steps += call + (R"( by "hal" of "alpha" as clerk, head)" + refused) + ';';
    run_contract_source(kOwnKeyLots + (R"(test "keys" {)" + steps) + R"(
        pay("1") by "hal" of "alpha" as clerk;
        sign_lot_released(1, 2) by "hal" of "alpha" as head;
        expect lots["1"].released.by == wallet("hal");
    })");
    EXPECT_EQ(lang::recognise_refusal(lang::kOwnKeyNeeded.pattern).value().code, "own_key");
}

TEST(OwnKeys, are_described_also_for_derived_rights) {
    const auto contract = compile_contract_source(kOwnKeyLots);
    std::set<std::string> demanding;
    for (const auto& [name, entry] : base::loose::members_or_none(contract.description, "actions"))
        if (entry.find("own_key") != nullptr) demanding.insert(name);
    EXPECT_THAT(demanding,
                testing::ElementsAre("delete_lot", "erase_lot", "pay", "recompute_lot",
                                     "sign_lot_released", "unsign_lot_released", "update_lot"));
}

TEST(OwnKeys, name_their_mistakes) {
    for (const auto& [source, error] : std::vector<std::pair<std::string, std::string>>{
             {"version 1; action a() with own key {}", "only an action of a contract"},
             {"contract c; action a() {} function f() with own key {}", "only an action"},
             {"contract c; action a() with own {}", "`key` is missing"},
             {"contract c; collection l { key id: int; create with key; }", "`with own key`"},
             {R"(contract c; action a() {} test "t" { a() by "ann" with own key; })",
              "`with held key`"}}) {
        const auto compiled = lang::compile(source);
        ASSERT_FALSE(compiled) << source;
        EXPECT_THAT(compiled.error()[0].message + compiled.error()[0].hint,
                    testing::HasSubstr(error));
    }
}

}  // namespace workbench
