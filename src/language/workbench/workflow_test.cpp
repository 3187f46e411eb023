// SPDX-License-Identifier: Apache-2.0
// Runs the code of running numbers, formulas, times, parties, readers and optional parameters.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <random>
#include <set>
#include <string>

#include "base/loose_json.hpp"
#include "lang/format.hpp"
#include "lang/registers/refusals.hpp"
#include "workbench/source_fixture.hpp"

namespace workbench {

namespace {

using base::Json;
using base::loose::part_or_null;

Json parse_expected(std::string_view text) { return base::parse_json(text).value(); }

std::string find_refusal_code(const MadeCall& made) {
    const auto found = lang::recognise_refusal(made.report.refusal);
    return found ? std::string{found->code} : made.report.refusal;
}

constexpr const char* kTradedLots = R"(
collection lots owned {
    key id: int; buyer?: organisation; agent?: wallet; note: string default "";
    price?: private(owner, buyer) int;
    scans?: [private(owner, buyer) file](0..2);
    create, update, delete;
}
action give(lot: ref lots, to: organisation) { lots[lot].owner = to; }
action quote(lot: ref lots, price: private(owner, lot.buyer, lot.owner) int) for owner, buyer {
    lots[lot].price = price;
}
action take(lot: ref lots) for buyer {
    lots[lot] = lots[lot] with { owner: organisation, buyer: lots[lot].owner };
}
)";

}  // namespace

TEST(RunningNumbers, have_no_gaps_and_are_never_used_again) {
    run_contract_source(R"(
collection notes { key no: number; n: int(0..9); check n > 0, "zero"; create, update, delete; }
action copy(note: ref notes) {
    let a = next_number(notes);
    let b = next_number(notes);
    notes[text(b)] = notes[note] with { no: b };
    notes[text(a)] = notes[note] with { no: a };
}
action force(no: int(1..99)) { notes[text(no)] = { no, n: 1 }; }
test "a first import, in any order" {
    create_note({ no: 7, n: 1 }) by "a";
    create_note({ no: 3, n: 1 }) by "a";
    create_note({ no: 1_000_000_000_000, n: 1 }) by "a"
        fails "note 1000000000000 cannot have this number; leave it out to get the next one";
    create_note({ n: 0 }) by "a" fails "zero";
    create_note({ n: 1 }) by "a";
    expect event "Created note", { key: "8" };
    create_note({ no: 4, n: 1 }) by "a"
        fails "note 4 cannot have this number; leave it out to get the next one";
    force(10) by "a" fails "note 10 cannot have this number; leave it out to get the next one";
    create_note({ no: 9, n: 1 }) by "a";
    delete_note(9) by "a";
    delete_note(3) by "a";
    copy("7") by "a";
    expect exists(notes[10]) && exists(notes[11]) && !exists(notes[9]);
    create_note({ no: 3, n: 2 }) by "a";
    expect notes[3].revision == 2;
    create_note({ no: 3, n: 2 }) by "a" fails "note 3 exists already";
})");
}

TEST(RunningNumbers, skip_ahead_with_a_reason) {
    run_contract_source(R"(
collection notes { key no: number; create by clerk; }
collection lots owned { key no: number "{year}-{00}"; create by clerk; }
test "a lost record can get its number again" {
    skip_notes_numbers(4, "Restore") by "c" as clerk fails "skip_notes_numbers: admin";
    skip_notes_numbers(4, " ") by "a" as admin fails "a reason is required";
    skip_notes_numbers(10_002, "Restore") by "a" as admin
        fails "the next number is 1, and you can skip 1 to 10000 numbers";
    skip_notes_numbers(4, "Restore") by "a" as admin;
    expect event "Skipped numbers", { first: "1", last: "3", reason: "Restore" };
    create_note({}) by "c" as clerk;
    create_note({ no: 2 }) by "c" as clerk;
    expect exists(notes[4]);
    skip_notes_numbers(3, "Back") by "a" as admin
        fails "the next number is 5, and you can skip 1 to 10000 numbers";
}
test "an organisation skips only its own numbers" {
    at 2027-03-01;
    skip_lots_numbers(7, "Restore") by "a" of "alpha" as clerk;
    create_lot({}) by "a" of "alpha" as clerk;
    create_lot({}) by "b" of "beta" as clerk;
    expect exists(lots["alpha-2027-07"]) && exists(lots["beta-2027-01"]);
})");
}

TEST(RunningNumbers, the_action_that_skips_makes_no_source_invalid) {
    std::string source = "contract c; collection notes { key no: number; create; }";
    EXPECT_EQ(lang::compile(source, 3).value().actions.size(), 1U);
    EXPECT_EQ(lang::compile(source + "action skip_notes_numbers() {}", 4).value().file.generation,
              4);
    for (int i = 1; i < 64; ++i) source += "action a" + std::to_string(i) + "() {}";
    EXPECT_EQ(lang::compile(source, 4).value().file.generation, 4);
}

TEST(RunningNumbers, have_a_range_for_each_organisation_and_year) {
    run_contract_source(R"(utc_offset "+02:00";
collection lots owned { key no: number "TR-{year}-{000}"; create, delete; }
collection tags { key no: number "Ü{00}/{year}"; create; }
action give(lot: ref lots, to: organisation) { lots[lot].owner = to; }
test "t" {
    at "2026-12-31T21:59:59Z";
    create_lot({}) by "a" of "alpha";
    create_lot({}) by "b" of "beta";
    give("alpha-TR-2026-001", "beta") by "a" of "alpha";
    create_lot({ no: "alpha-TR-2026-002" }) by "b" of "beta"
        fails "lot alpha-TR-2026-002 cannot have this number; leave it out to get the next one";
    create_lot({ no: "alpha-TR-2026-2" }) by "a" of "alpha"
        fails "lot alpha-TR-2026-2 cannot have this number; leave it out to get the next one";
    create_lot({ no: "alpha-TR-2019-1234" }) by "a" of "alpha";
    at now + 1 second;
    create_lot({}) by "a" of "alpha";
    expect exists(lots["alpha-TR-2027-001"]) && exists(lots["beta-TR-2026-001"]);
    delete_lot("alpha-TR-2026-001") by "b" of "beta";
    create_lot({ no: "alpha-TR-2026-001" }) by "a" of "alpha"
        fails "this lot belongs to another organisation";
    create_lot({ no: "alpha-TR-2026-001" }) by "b" of "beta";
    create_lot({}) by "x" fails "only the staff of an organisation can do this";
    create_tag({ no: "Ü07/20x7" }) by "a"
        fails "tag Ü07/20x7 cannot have this number; leave it out to get the next one";
    create_tag({ no: "Ü99/2027" }) by "a";
    given tags["Ü100/2027"] = { no: "Ü100/2027" };
    create_tag({}) by "a";
    expect event "Created tag", { key: "Ü101/2027" };
})");
}

TEST(RunningNumbers, agree_with_a_plain_model) {
    const auto contract =
        compile_contract_source("collection notes { key no: number; create, delete; }");
    const auto functions = make_functions(contract);
    for (unsigned seed = 1; seed <= 20; ++seed) {
        std::mt19937 random{seed};
        Session session{contract, functions};
        std::set<std::int64_t> stored;
        std::set<std::int64_t> used{0};
        bool has_given = false;
        for (int step = 0; step < 40; ++step) {
            const auto choice = random() % 8;
            const auto next = *used.rbegin() + 1;
            const auto no = choice == 0 ? next : 1 + static_cast<std::int64_t>(random() % 15);
            const auto key = choice == 0 ? Json::object() : Json::object({{"no", no}});
            if (choice > 5) {
                session.call({"delete_note", key, "a", "", {}});
                stored.erase(no);
                continue;
            }
            const bool is_allowed =
                !stored.contains(no) && (!has_given || used.contains(no) || no == next);
            const auto made =
                session.call({"create_note", Json::object({{"record", key}}), "a", "", {}});
            ASSERT_EQ(made.report.refusal.empty(), is_allowed) << seed << ": " << no;
            if (!is_allowed) continue;
            has_given = has_given || choice == 0;
            stored.insert(no);
            used.insert(no);
            ASSERT_TRUE(session.read({"notes", std::to_string(no)}));
        }
    }
}

TEST(Formulas, are_computed_at_each_write) {
    const auto contract = run_contract_source(R"(const VAT = 0.19;
collection fees {
    key id: int; gross = round(net + net * VAT, 2); net = price * count label "Net";
    price: decimal(2); count: int(0..99); day?: date; months: int(-9..99) default 12;
    until = day + months months; each: decimal(3) = gross / count; is_dated = exists(day);
    name = text(id) + "/" + text(count);
    check count > 0, "none"; check price < 1_000 && price > -1_000; check gross < 500, "dear";
    create, update by clerk;
}
action double(fee: ref fees) { fees[fee].count = fees[fee].count % 50 * 2; }
test "t" {
    create_fee({ id: 1, price: 10.50, count: 0 }) by "a" as clerk fails "none";
    create_fee({ id: 1, price: 500, count: 1 }) by "a" as clerk fails "dear";
    create_fee({ id: 1, price: 1, count: 1, day: 9999-01-01 }) by "a" as clerk
        fails "fees[\"1\"].until is out of range";
    create_fee({ id: 1, price: 10.50, count: 2, day: 2028-02-29 }) by "a" as clerk;
    expect fees[1].gross == 24.99 && fees[1].until == 2029-02-28 && fees[1].name == "1/2";
    double("1") by "b";
    expect fees[1].net == 42 && fees[1].each == 12.50 && fees[1].is_dated;
    update_fee({ id: 1, price: 1, count: 1 }, 2) by "a" as clerk;
    expect !exists(fees[1].until) && !fees[1].is_dated;
    given fees[2] = { id: 2, price: 2.00, count: 3, net: 1.00 };
    recompute_fee(2) by "b" fails "recompute_fee: clerk";
    recompute_fee(2) by "a" as clerk;
    recompute_fee(2) by "a" as clerk;
    expect fees[2].net == 6 && fees[2].revision == 2;
})");
    const auto& fees = *contract.collections.find("fees");
    EXPECT_EQ(part_or_null(fees, {"computed", "gross"}), Json{"round(net + net * 0.19, 2)"});
    EXPECT_EQ(part_or_null(fees, {"schema", "properties", "until", "format"}), Json{"date"});
    EXPECT_EQ(part_or_null(contract.description, {"actions", "recompute_fee"}),
              parse_expected(R"({"collection":"fees","verb":"recompute"})"));
    EXPECT_TRUE(part_or_null(find_action(contract, "update_fee").params,
                             {"properties", "record", "properties", "net"})
                    .is_null());
}

TEST(Formulas, are_covered_by_sign_offs_and_stop_no_erasure_or_withdrawal) {
    run_contract_source(R"(
collection lots {
    key id: int; n: int(0..9); twice = n * 2; note: private string; state: int initial 0;
    create; update by clerk if state == 0 && caller != ""; erase;
    sign seen "Seen" by head, locks;
}
const AT = "2023-01-01T00:00:00Z";
test "t" {
    let old = { id: 1, n: 2, twice: 5, note: "x", state: 1, revision: 1 };
    given lots[1] = old;
    sign_lot_seen(1, 1) by "h" as head fails "this lot must be recomputed before it is signed";
    recompute_lot(1) by "a" as clerk;
    sign_lot_seen(1, 2) by "h" as head;
    recompute_lot(1) by "a" as clerk;
    expect lots[1].twice == 4 && exists(lots[1].seen);
    given lots[1] = old with { seen: { at: AT, by: wallet("h"), meaning: "Seen" } };
    recompute_lot(1) by "a" as clerk
        fails "this lot is locked until its sign-off seen is withdrawn";
    let large = old with { n: 9_000_000_000_000_000 };
    given lots[1] = large with { seen: { at: AT, by: wallet("h"), meaning: "Seen" } };
    erase_lot(1, ["note"]) by "a";
    expect lots[1].note == none && lots[1].twice == 5;
    given lots[1] = old with { seen: { at: AT, by: wallet("h"), meaning: "Seen" } };
    unsign_lot_seen(1, 1, "New formula") by "h" as head;
    expect lots[1].twice == 5;
})");
}

// The tests compute with the texts of dates, and the contract with their numbers.
TEST(Times, months_and_days_agree_with_the_calendar) {
    const auto contract = run_contract_source(R"(utc_offset "-08:00";
collection sums {
    key id: int(0..9); day: date; n: int(-3_000..3_000); at: time;
    later = day + n months; earlier = day - n years; local = date(at); start = time(day);
    moved = at - n hours; span = at - time(day);
    create, update, delete;
}
invariant "i" {
    for (s in sums) {
        expect s.later == s.day + s.n months && s.earlier == s.day - s.n years;
        expect s.local == date(s.at) && s.start == time(s.day) && s.span == s.at - s.start;
        expect s.moved == s.at - s.n hours;
    }
}
test "t" {
    create_sum({ id: 1, day: 2000-01-31, n: 1, at: "1969-12-31T07:59:59Z" }) by "a";
    expect sums[1].later == 2000-02-29 && sums[1].local == 1969-12-30;
    expect sums[1].start == "2000-01-31T08:00:00Z" && sums[1].moved == "1969-12-31T06:59:59Z";
    for (n in [-13, -12, -1, 0, 1, 2, 11, 13, 25, 1_200]) {
        for (day in [1899-12-31, 1900-02-28, 2024-02-29, 2027-03-31, 2099-12-29]) {
            update_sum({ id: 1, day, n, at: now }, sums[1].revision) by "a";
        }
    }
})");
    const auto failure = fuzz(contract, 1'000, 2).failure;
    EXPECT_FALSE(failure) << failure->reason << '\n' << failure->test;
}

TEST(Times, begin_with_the_block_and_can_be_compared) {
    const auto contract = run_contract_source(R"(const GRACE = 1 day;
collection visits {
    key id: int; begin: time default now; end?: time; check end > begin, "early"; create;
}
action leave(visit: ref visits) {
    require(now - GRACE <= visits[visit].begin && now > "2023-01-01T00:00:00Z", "late");
    visits[visit].end = now + 30 minutes;
}
view "Old" = visits where begin < "2024-01-01T00:00:00Z";
test "t" {
    at "2027-03-01T09:30:00Z";
    create_visit({ id: 1, end: now }) by "a" fails "early";
    create_visit({ id: 1 }) by "a";
    leave("1") by "a";
    expect visits[1].end == "2027-03-01T10:00:00Z" && visits[1].end > visits[1].begin;
    at now + GRACE + 1 second;
    leave("1") by "a" fails "late";
})");
    EXPECT_EQ(part_or_null(contract.collections, {"visits", "now"}),
              parse_expected(R"(["begin"])"));
}

TEST(Parties, must_be_active_only_when_a_record_begins_to_name_them) {
    run_contract_source(kTradedLots + std::string{R"(test "t" {
    create_lot({ id: 1, buyer: "unknown" }) by "a" of "alpha"
        fails "lots[\"1\"].buyer names an organisation that is unknown or suspended";
    create_lot({ id: 1, agent: "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA" }) by "a" of "alpha"
        fails "lots[\"1\"].agent names a wallet that is unknown or revoked";
    given lots[1] = { id: 1, buyer: "unknown", owner: "alpha", revision: 1 };
    update_lot({ id: 1, buyer: "unknown", agent: wallet("b"), note: "x" }, 1) by "a" of "alpha";
})"});
}

TEST(Parties, change_only_the_records_that_name_them) {
    run_contract_source(kTradedLots + std::string{R"(test "t" {
    create_lot({ id: 1, buyer: "beta", price: 5 }) by "a" of "alpha";
    create_lot({ id: 2 }) by "a" of "alpha";
    take("1") by "c" of "gamma" fails "this lot does not name your organisation as buyer";
    take("2") by "b" of "beta" fails "this lot does not name your organisation as buyer";
    take("1") by "x" fails "only the staff of an organisation can do this";
    give("1", "beta") by "b" of "beta" fails "this lot belongs to another organisation";
    quote("1", 6) by "c" of "gamma" fails "this lot belongs to another organisation";
    quote("1", 6) by "b" of "beta";
    expect lots[1].owner == "alpha";
    quote("1", 7) by "a" of "alpha";
    take("1") by "b" of "beta";
    expect lots[1].owner == "beta" && lots[1].buyer == "alpha" && lots[1].price == 7;
})"});
    run_contract_source(R"(collection lots owned { key id: int; to: organisation was buyer; }
action drop(lot: ref lots) for to { delete lots[lot]; }
test "a former name counts" {
    given lots[1] = { id: 1, buyer: "beta", owner: "alpha" };
    drop("1") by "b" of "beta";
})");
}

TEST(Readers, of_a_stored_value_cannot_change) {
    run_contract_source(kTradedLots + std::string{R"(test "t" {
    create_lot({ id: 1, buyer: "beta", price: 5, scans: [file("a", "a/b")] }) by "a" of "alpha";
    update_lot({ id: 1, buyer: "beta", note: "kept" }, 1) by "a" of "alpha";
    for (record in [{ id: 1 }, { id: 1, buyer: "gamma" }]) {
        update_lot(record, 2) by "a" of "alpha"
            fails "lots[\"1\"].price gets other readers, so submit it again or clear it";
    }
    give("1", "gamma") by "a" of "alpha"
        fails "lots[\"1\"].price gets other readers, so submit it again or clear it";
    update_lot({ id: 1, buyer: "gamma", price: 5 }, 2) by "a" of "alpha"
        fails "lots[\"1\"].scans gets other readers, so submit it again or clear it";
    update_lot({ id: 1, buyer: "gamma", price: 5, scans: [] }, 2) by "a" of "alpha";
    update_lot({ id: 1, price: none }, 3) by "a" of "alpha";
    give("1", "gamma") by "a" of "alpha";
})"});
}

TEST(Readers, must_be_in_the_call_and_are_described_for_clients) {
    const auto contract = compile_contract_source(kTradedLots);
    const auto functions = make_functions(contract);
    Session session{contract, functions};
    const auto create = [&](const char* readers) {
        const auto arguments = parse_expected(fmt::format(
            R"({{"@readers":{},"record":{{"id":1,"buyer":"beta","price":5}}}})", readers));
        return session.call({"create_lot", arguments, "a", "alpha", {}});
    };
    EXPECT_EQ(create("[]").report.refusal, R"(lots["1"].price needs the reader beta)");
    EXPECT_EQ(find_refusal_code(create(R"(["gamma"])")), "reader_missing");
    EXPECT_EQ(find_refusal_code(create(R"(["gamma","beta"])")), "");
    const auto quote = parse_expected(R"({"@readers":[],"lot":"1","price":6})");
    EXPECT_EQ(session.call({"quote", quote, "b", "beta", {}}).report.refusal,
              R"(lots["1"].price needs the reader alpha)");

    const auto readers_of = [](const lang::Contract& one, const char* action) {
        const auto& schema =
            part_or_null(find_action(one, action).params, {"properties", "@readers"});
        return base::loose::text_or_empty(schema, "description").substr(std::size("readers"));
    };
    EXPECT_EQ(part_or_null(contract.collections, {"lots", "readers"}),
              parse_expected(R"(["buyer"])"));
    EXPECT_EQ(readers_of(contract, "update_lot"), R"([{"argument":"record.buyer"}])");
    EXPECT_EQ(readers_of(contract, "quote"),
              R"([{"collection":"lots","key":"lot","member":"buyer"},)"
              R"({"collection":"lots","key":"lot","member":"owner"}])");
    const auto kept = run_contract_source(R"(collection lots owned { key id: int;
        a: organisation default "beta"; b?: organisation initial none; p: private(owner, a, b) int;
        create, update; })");
    EXPECT_EQ(readers_of(kept, "create_lot"), R"([{"argument":"record.a"}])");
    EXPECT_EQ(readers_of(kept, "update_lot"),
              R"([{"argument":"record.a","collection":"lots","key":"record.id","member":"a"},)"
              R"({"collection":"lots","key":"record.id","member":"b"}])");
}

TEST(OptionalParameters, can_be_tested_read_and_passed_on) {
    run_contract_source(R"(
collection notes { key id: int; n?: decimal(2); see?: ref notes; day: date; }
action put(id: int, n?: int(0..9), see?: ref notes) {
    notes[text(id)] = { id, n, see, day: today };
}
action move(note: ref notes, day?: date, reason?: string(1..9)) {
    notes[note] = notes[note] with { day };
    if (exists(reason)) { emit(reason, { day }); }
}
test "t" {
    put(1) by "a";
    expect !exists(notes[1].n) && !exists(notes[1].see);
    put(2, _, "3") by "a" fails "there is no note 3";
    put(2, 5, "1") by "a";
    expect notes[2].n == 5.00 && notes[2].see == "1";
    move("1", _, "why") by "a";
    expect event "why", {};
    expect notes[1].day == today;
    move("1", 2027-03-01) by "a";
    expect notes[1].day == 2027-03-01;
})");
    const auto careless =
        compile_contract_source(R"(action a(m?: int, n: int) { emit("m", m + 0); })");
    const auto failure = fuzz(careless, 50, 1).failure;
    ASSERT_TRUE(failure);
    EXPECT_THAT(failure->test, testing::HasSubstr("a(_, 0)"));
}

TEST(ReplacedMembers, keep_or_lose_their_value) {
    run_contract_source(R"(
collection lots {
    key id: int; a?: string replaced by c; b?: private string replaced by c; c?: int;
    create, update;
}
test "t" {
    given lots[1] = { id: 1, a: "1", b: "2" };
    update_lot({ id: 1, a: "3" }, 0) by "a" fails "lots[\"1\"].a was replaced by c";
    update_lot({ id: 1, a: "1", b: "2" }, 0) by "a" fails "lots[\"1\"].b was replaced by c";
    update_lot({ id: 1, a: "1", c: 1 }, 0) by "a";
    expect lots[1].b == "2";
    update_lot({ id: 1, b: none, c: 1 }, 1) by "a";
    update_lot({ id: 1, a: "1" }, 2) by "a" fails "lots[\"1\"].a was replaced by c";
})");
}

TEST(NewWords, stay_usable_as_names) {
    for (const int generation : {2, 3}) {
        const auto contract = lang::compile(R"(contract c;
type wallet { time: int; number: int; }
collection time_table { key number: int; organisation: string; wallet: wallet; now: int; hours: int;
    recompute: int; check now < hours; create by clerk; }
function date(n: int): int { return n; }
function next_number(n: int): int { return n + 1; }
action a(now: int, months: int) { emit("a", date(now) + next_number(months) days); }
view "V" = time_table where hours == 1 sort number;)",
                                            generation);
        EXPECT_TRUE(contract) << contract.error().front().message;
    }
}

TEST(Views, describe_attention_groups_and_columns_and_keep_their_format) {
    const std::string declarations = R"(collection lots owned {
    key no: number "L{00}" label "No";
    buyer: organisation;
    month: wallet;
    day: date;
    until = day + 1 year;
    price?: private(owner, buyer) int;
    create by clerk;
}
action a(n?: int) by clerk for owner, buyer {}
view "A" attention = lots where buyer == organisation sort -day group month(day) show no, price;
view "B" = lots where month == caller group month;
)";
    EXPECT_EQ(lang::format_source(declarations).value(), declarations);
    EXPECT_EQ(*compile_contract_source(declarations).description.find("views"), parse_expected(R"([
        {"attention":true,"collection":"lots","columns":["no","price"],"group":"month:day",
         "name":"A","sort":"-day",
         "where":[{"member":"buyer","op":"eq","variable":"organisation"}]},
        {"collection":"lots","group":"month","name":"B",
         "where":[{"member":"month","op":"eq","variable":"caller"}]}])"));
}

}  // namespace workbench
