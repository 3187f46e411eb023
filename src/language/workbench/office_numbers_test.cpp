// SPDX-License-Identifier: Apache-2.0
// Tests running numbers that are not the key.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "workbench/source_fixture.hpp"

namespace workbench {

namespace {

TEST(OfficeNumbers, continue_after_the_highest_one_in_use) {
    run_contract_source(R"(
collection fees { key no: number; invoice?: number "INV-{0000}" unique; create, update, delete; }
test "a number is given once" {
    create_fee({ invoice: "INV-1160" }) by "ann";
    create_fee({ invoice: "old 7" }) by "ann";
    create_fee({ invoice: "INV-0002" }) by "ann";
    create_fee({}) by "ann";
    expect fees[4].invoice == "INV-1161";
    update_fee({ no: 4 }, 1) by "ann";
    expect fees[4].invoice == "INV-1161";
    create_fee({ invoice: "INV-1161" }) by "ann"
        fails "fees[\"5\"].invoice is already used by another record";
    delete_fee(4) by "ann";
    create_fee({}) by "ann";
    expect fees[5].invoice == "INV-1162";
    create_fee({ invoice: "INV-11630" }) by "ann"
        fails "fee INV-11630 cannot have this number; leave it out to get the next one";
    create_fee({ invoice: "INV-1200" }) by "ann";
    create_fee({}) by "ann";
    expect fees[7].invoice == "INV-1201";
})");
}

TEST(OfficeNumbers, count_for_each_column_organisation_and_year) {
    run_contract_source(R"(
collection fees owned {
    key id: string(1..9); file: number unique; invoice?: number "{0}/{year}" unique; create;
}
test "ranges" {
    at 2027-12-31;
    create_fee({ id: "A", file: 7 }) by "ann" of "north";
    create_fee({ id: "B" }) by "ann" of "north";
    create_fee({ id: "C" }) by "bob" of "south";
    expect fees["B"].file == 8 && fees["B"].invoice == "2/2027";
    expect fees["C"].file == 1 && fees["C"].invoice == "1/2027";
    at 2028-01-01;
    create_fee({ id: "D" }) by "ann" of "north";
    expect fees["D"].file == 9 && fees["D"].invoice == "1/2028";
})");
}

TEST(OfficeNumbers, are_public_and_unique) {
    for (const char* type : {R"(number "A{0}")", R"(number "A" unique)", "number unique default 1",
                             R"(private number "A{0}" unique)"})
        EXPECT_FALSE(lang::compile(std::string{"contract c; collection fees { key id: int; no: "} +
                                   type + "; create; }"))
            << type;
    compile_contract_source("collection number { key id: int; create; }\n"
                            "collection fees { key id: int; no: ref number; create; }");
}

}  // namespace

}  // namespace workbench
