// SPDX-License-Identifier: Apache-2.0
// Declared collections, dates and decimals, from their source to their results.
#include <gtest/gtest.h>

#include "workbench/testing.hpp"

namespace workbench {

namespace {

void expect_tests_to_pass(const std::string& declarations) {
    const auto source = "contract shop version 2;\n" + declarations;
    const auto contract = lang::compile(source);
    ASSERT_TRUE(contract) << lang::format_diagnostic(contract.error().front(), source, "shop");
    ASSERT_FALSE(contract->tests.empty());
    for (const auto& result : run_tests(*contract))
        if (result.failure)
            ADD_FAILURE() << lang::format_diagnostic(*result.failure, source, "shop");
}

}  // namespace

TEST(Registers, generate_actions_that_keep_the_declared_rules) {
    expect_tests_to_pass(R"(
collection entries {
    key id: string(1..8);
    type: string("in", "out") default "in";
    day: date default 2027-01-31;
    end?: date;
    price: decimal(2) initial 5;
    paid_on?: date initial none;
    note: private text;
    phone?: private string;
    check end > day + 1 day, "it must end later";
    check type == "in" || exists(end);
    create by clerk;
    update, delete by clerk if !exists(paid_on);
}
action pay(entry: ref entries) { entries[entry].paid_on = entries[entry].day + 30 days; }
action undo(entry: ref entries) { delete entries[entry].paid_on; }
action copy(entry: ref entries) { entries["other"] = entries[entry] with { price: 1 }; }

test "create" {
    create_entry({ id: "A", note: "n" }) by "ann" as clerk;
    expect entries["A"] ==
        { id: "A", type: "in", day: "2027-01-31", price: "5.00", note: "n", revision: 1 };
    create_entry({ id: "A", note: "n" }) by "ann" as clerk fails "entry A exists already";
    create_entry({ id: "B", note: "n" }) by "eve" fails "create_entry: clerk";
    create_entry({ id: "B\n", note: "n" }) by "ann" as clerk
        fails "/record/id: must have 1 to 128 bytes and no control characters";
    create_entry({ id: "B", note: "n", end: "2027-02-01" }) by "ann" as clerk
        fails "it must end later";
    create_entry({ id: "B", note: "n", type: "out" }) by "ann" as clerk
        fails "entries[\"B\"] must satisfy `type == \"in\" || exists(end)`";
    copy("A") by "ann" fails "entries[\"other\"] would have another key in its members";
}
test "update keeps defaults and private values, and removes optional members" {
    create_entry({ id: "A", note: "n", day: "2027-01-01", end: "2027-02-01" }) by "ann" as clerk;
    update_entry({ id: "A", phone: "1" }, 1) by "ann" as clerk;
    expect entries["A"] == { id: "A", type: "in", day: "2027-01-01", price: "5.00", note: "n",
                             phone: "1", revision: 2 };
    update_entry({ id: "A" }, 1) by "ben" as clerk fails "entry A has changed since revision 1";
    update_entry({ id: "B" }, 1) by "ben" as clerk fails "there is no entry B";
}
test "a condition stops update and delete, but no erasure" {
    create_entry({ id: "A", note: "n" }) by "ann" as clerk;
    pay("B") by "ann" fails "there is no entry B";
    pay("A") by "ann";
    expect entries["A"].paid_on == "2027-03-02";
    delete_entry("A") by "ann" as clerk
        fails "this entry can only be deleted if `!exists(paid_on)`";
    erase_entry("A", ["note", "phone"]) by "ann" as clerk;
    expect entries["A"].note == none && !exists(entries["A"].phone) && entries["A"].revision == 3;
    undo("A") by "ann";
    delete_entry("A") by "ann" as clerk;
    expect !exists(entries["A"]);
})");
}

TEST(Registers, keep_unique_values_and_references) {
    expect_tests_to_pass(R"(
collection people owned, singular person {
    key id: int;
    code: string unique;
    boss?: ref people;
    create, update, delete;
}
collection seats { key person: ref people; key row: string; create, delete; }
action leave(person: string, row: string) { delete seats[person, row]; }

test "unique holds for each organisation" {
    create_person({ id: 1, code: "a" }) by "ann" of "alpha";
    create_person({ id: 2, code: "a" }) by "ben" of "beta";
    create_person({ id: 3, code: "a" }) by "ann" of "alpha"
        fails "people[\"3\"].code is already used by another record";
    delete_person(1) by "ben" of "beta" fails "this person belongs to another organisation";
    update_person({ id: 1, code: "b" }, 1) by "ann" of "alpha";
    create_person({ id: 3, code: "a" }) by "ann" of "alpha";
}
test "a record stays while another one refers to it" {
    create_person({ id: 1, code: "a", boss: "1" }) by "ann" of "alpha";
    create_seat({ person: "2", row: "x" }) by "ann"
        fails "seats[\"[\"2\",\"x\"]\"].person refers to no record of people";
    create_seat({ person: "1", row: "x" }) by "ann";
    delete_person(1) by "ann" of "alpha"
        fails "people[\"1\"] cannot be deleted while a record of seats refers to it";
    leave("1", "x") by "ann";
    delete_person(1) by "ann" of "alpha";
})");
}

TEST(Registers, read_the_records_of_earlier_versions) {
    expect_tests_to_pass(R"(
collection tools {
    key id: string;
    brand: string was maker, make;
    place: string default "unknown";
    removed fax;
    update;
}
action show(id: string) { emit("tool", tools[id]); }

test "an old record is read and written in the new form" {
    given tools["A"] = { id: "A", make: "Kern", fax: 1 };
    show("A") by "ann";
    expect event "tool", { id: "A", brand: "Kern", place: "unknown", revision: 0 };
    update_tool({ id: "A", brand: "Ohaus" }, 0) by "ann";
    expect tools["A"] == { id: "A", brand: "Ohaus", place: "unknown", revision: 1 };
})");
}

TEST(Registers, check_limits_wherever_a_value_is_stored) {
    expect_tests_to_pass(R"(
collection counts: int(0..5);
collection notes: { state: string("a", "b"); lines: [{ text?: string(2..3); }](0..1); };
action count(n: int) { counts["k"] = n; }
action note(state: string, lines: [{ text?: string; }]) { notes["k"] = { state, lines }; }
action mark(state: string) { notes["k"].state = state; }

test "limits" {
    count(5) by "ann";
    count(6) by "ann" fails "counts[\"k\"] must be from 0 to 5";
    note("a", [{}, {}]) by "ann" fails "notes[\"k\"].lines must have 0 to 1 items";
    note("a", [{ text: "x" }]) by "ann" fails "notes[\"k\"].lines.text must have 2 to 3 characters";
    note("a", [{}]) by "ann";
    mark("c") by "ann" fails "notes[\"k\"].state is not one of the allowed values";
})");
}

TEST(Registers, calculate_with_dates_and_decimals) {
    expect_tests_to_pass(R"(
const RATE = 0.19;
function half(x: decimal(3)): decimal(3) { return x / 2; }
action money(x: decimal(2)) {
    emit("x", { sum: x + 1, tax: x * RATE, cents: round(x * RATE, 2), whole: round(-x, 0),
                half: half(x), list: [1, x, 2.5], less: x < 3, text: "€" + text(x) });
}
action days(d: date) { emit("d", { next: d + 1 day, since: d - 2024-01-01, past: d < today }); }

test "results" {
    money("2.50") by "ann";
    expect event "x", { sum: "3.50", tax: "0.4750", cents: "0.48", whole: -3, half: "1.250",
                        list: ["1.00", "2.50", "2.50"], less: true, text: "€2.50" };
    days("2024-02-28") by "ann";
    expect event "d", { next: "2024-02-29", since: 58, past: false };
    days("2023-02-29") by "ann" fails "/d: must be a date such as 2027-03-01";
})");
}

TEST(Registers, begin_their_day_at_the_declared_offset) {
    expect_tests_to_pass(R"(utc_offset "-08:00";
collection fees { key id: string(1..9); day: date default today; create; }
action now() { emit("now", { today, hour: time / 3600 % 24 }); }

test "the evening in the west" {
    at 2027-03-01;
    now() by "ann";
    expect event "now", { today: "2027-03-01", hour: 8 };
    at time + 23 * 3600;
    create_fee({ id: "F1" }) by "ann";
    expect fees["F1"].day == 2027-03-01;
    at time + 3600;
    now() by "ann";
    expect event "now", { today: "2027-03-02", hour: 8 };
})");
    for (const std::string offset : {"8", "-8:00", "+14:01", "+01:60", "Europe/Oslo"})
        EXPECT_FALSE(lang::compile("contract c; action a() {} utc_offset \"" + offset + "\";"));
    EXPECT_TRUE(lang::compile(R"(contract c; action a() {} utc_offset "+14:00";)"));
}

}  // namespace workbench
