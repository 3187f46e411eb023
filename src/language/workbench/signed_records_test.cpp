// SPDX-License-Identifier: Apache-2.0
// Runs generated code on records that earlier versions have signed.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "workbench/source_fixture.hpp"

namespace workbench {

TEST(SignedRecords, no_new_formula_or_check_prevents_a_withdrawal) {
    run_contract_source(R"(
collection lots {
    key id: int; count: int(0..9); due: date; share = 10 / count;
    state: string("issued", "withdrawn") initial "issued";
    check due >= today, "too late"; check count > 0; check exists(seen) && count > 0 || count > 1;
    create, update, delete; sign seen "Seen" by reviewer, not author, locks;
}
action withdraw(lot: ref lots) { lots[lot].state = "withdrawn"; }
test "locked" {
    given lots["1"] = { id: 1, count: 0, due: 2001-01-01, revision: 2,
                        seen: { at: "2000-01-01T00:00:00Z", by: wallet("rita"), meaning: "Seen" } };
    withdraw("1") by "ann";
    expect exists(lots["1"].seen) && !exists(lots["1"].share);
    unsign_lot_seen(1, 3, " \t\u00a0") by "rita" as reviewer fails "a reason is required";
    unsign_lot_seen(1, 3, " Late") by "rita" as reviewer;
    update_lot({ id: 1, count: 2, due: 2001-01-01 }, 4) by "ann" fails "too late";
    delete_lot(1) by "ann";
}
test "recomputing makes no author" {
    given lots["1"] = { id: 1, count: 2, due: 2090-01-01, revision: 1 };
    recompute_lot(1) by "rita";
    sign_lot_seen(1, 2) by "rita" as reviewer;
})");
}

TEST(SignedRecords, an_inherited_erase_lifts_no_lock) {
    const auto contract = run_contract_source(R"(
collection lots {
    key id: int; note: private int; create by clerk; sign seen "Seen" by head, locks;
}
action close(reason: string(1..9)) {}
test "t" {
    create_lot({ id: 1, note: 1 }) by "ann" as clerk;
    sign_lot_seen(1, 1) by "hal" as head;
    erase_lot(1, ["note"]) by "ann" as clerk
        fails "this lot is locked until its sign-off seen is withdrawn";
    unsign_lot_seen(1, 2, "Asked") by "hal" as head;
    erase_lot(1, ["note"]) by "ann" as clerk;
    close(" ") by "ann" fails "a reason is required";
})");
    ASSERT_EQ(contract.warnings.size(), 1U);
    EXPECT_THAT(contract.warnings[0].message, testing::HasSubstr("deleted after a week"));
}

TEST(SignedRecords, a_certificate_shows_only_what_was_signed) {
    const auto contract = run_contract_source(R"(
collection tools { key id: string(1..9); made?: date; user: private int; create, update; }
collection lots {
    key id: int; tool?: ref tools; unit: string(1..9) default "g"; issued: bool initial false;
    create; sign seen "Seen" by clerk, locks;
}
action issue(lot: ref lots) { lots[lot].issued = true; }
certificate "C" for lots { show unit, issued, tool.made, tool.user; issue by clerk; }
test "t" {
    let id = ")" + std::string(45, 'a') + R"(";
    let link = ")" + std::string(66, 'a') + R"(";
    let hash = ")" + std::string(64, 'a') + R"(";
    set_lot_site("https://a.example", "A") by "ann" as admin;
    create_tool({ id: "T", made: 2001-02-03, user: 1 }) by "ann";
    given lots["1"] = { id: 1, tool: "T", revision: 2,
                        seen: { at: "2000-01-01T00:00:00Z", by: wallet("rita"), meaning: "Seen" } };
    issue("1") by "ann";
    certify_lot(id, "1", link, hash) by "ann" as clerk
        fails "this lot was not signed with its present unit";
    unsign_lot_seen(1, 3, "Unit") by "rita" as clerk;
    sign_lot_seen(1, 4) by "rita" as clerk;
    update_tool({ id: "T", made: 2001-02-03, user: 2 }, 1) by "ann";
    certify_lot(id, "1", link, hash) by "ann" as clerk
        fails "this lot was not signed with its present tool.user";
    erase_tool("T", ["user"]) by "ann";
    certify_lot(id, "1", link, hash) by "ann" as clerk;
    expect lots_certificates[id].signed == [{ path: "tool.made",
        hash: "d864d24493ceab4fb948a2d876ce089b7e5a3fac3f70650ade0ee626838d484e" }];
})");
    ASSERT_EQ(contract.warnings.size(), 1U);
    EXPECT_THAT(contract.warnings[0].message, testing::HasSubstr("`issued`, which no sign-off"));
}

}  // namespace workbench
