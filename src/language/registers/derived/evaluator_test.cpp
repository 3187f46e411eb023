// SPDX-License-Identifier: Apache-2.0
#include "registers/derived/evaluator.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <utility>

#include "base/loose_json.hpp"
#include "contract/formats.hpp"
#include "lang/compiler.hpp"
#include "lang/format.hpp"
#include "registers/derived/fraction.hpp"
#include "registers/differences/description_difference.hpp"
#include "registers/parser/parser.hpp"

namespace registers {

namespace {

using base::Json;
using testing::HasSubstr;
using DerivedCases = std::vector<std::pair<std::string, std::string>>;

std::string write_school(const std::string& items, const std::string& rest = {}) {
    return fmt::format(R"(contract school version 1;
utc_offset "+02:00";
const VAT = 0.19;
collection rooms {{ key id: int; seats: int; }}
collection courses {{
    key id: int; room: ref rooms; spare?: ref rooms; fee: private decimal(2); extra?: private int;
    start: private date; end?: private date; at: time; hidden: private int;
    size_2?: int; size?: string replaced by size_2; age_2?: int; age?: string replaced by age_2;
    {}
}}
collection bookings {{
    key id: int; course: ref courses; paid?: private decimal(2); state: private string; on?: date;
    hidden?: private int;
    derived share = paid / 3;
}}
action nothing() {{}}
{}
)",
                       items, rest);
}

Json describe_school(const std::string& items, const std::string& rest = {}) {
    const auto source = write_school(items, rest);
    const auto compiled = lang::compile(source);
    EXPECT_TRUE(compiled) << lang::format_diagnostic(compiled.error()[0], source, "school");
    return lang::contract_payload(compiled.value(), source, {});
}

/// The reader lacks each value that is "?".
class SchoolSource final : public DerivedSource {
  public:
    Cell read(const DerivedInput& input, const std::string& key) override {
        ++reads;
        auto value = base::loose::part_or_null(records_, {input.collection, key, input.member});
        if (value == Json{"?"}) return std::unexpected{Cause::withheld};
        return value;
    }
    std::expected<std::vector<std::string>, Cause> list_referring(const DerivedInput& reference,
                                                                  const std::string& key) override {
        std::vector<std::string> keys;
        for (const auto& [name, record] : *records_.find(reference.collection)->members())
            if (*record.find(reference.member) == Json{key}) keys.push_back(name);
        return keys;
    }

    int reads = 0;

  private:
    Json records_ = *base::parse_json(R"({"rooms": {"7": {"seats": 12}},
      "courses": {"1": {"room": "7", "fee": "850.15", "start": "2000-02-29", "hidden": "?",
                        "at": "2027-02-27T23:00:00Z", "size": "15", "age": "about 9"}},
      "bookings": {
        "1": {"id": 1, "course": "1", "paid": "10.00", "state": "Überfällig", "hidden": 1},
        "2": {"id": 2, "course": "1", "paid": "10.00", "state": "off", "on": "2027-01-05"},
        "3": {"id": 3, "course": "1", "state": "on", "hidden": "?", "on": "2027-01-09"},
        "4": {"id": 4, "course": "2", "paid": "99.00", "state": "on"}}})");
};

void expect_derived(const DerivedCases& cases) {
    std::string items;
    for (std::size_t i = 0; i < cases.size(); ++i)
        items += fmt::format("derived d{} = {};\n", i, cases[i].first);
    const auto columns = parse_register(describe_school(items))->formulas;
    SchoolSource source;
    DerivedEvaluator evaluator{columns, source, *contract::parse_date("2027-02-28")};
    for (int i = 0; const auto& [formula, expected] : cases) {
        const auto* column = columns.find("courses", fmt::format("d{}", i++));
        ASSERT_NE(column, nullptr) << formula;
        const auto result = evaluator.evaluate(*column, "1");
        auto shown =
            result ? base::write_json(*result) : std::string{name_cause(result.error().cause)};
        std::erase(shown, '"');
        EXPECT_EQ(shown, expected) << formula;
    }
}

TEST(Derived, an_aggregate_can_calculate_and_take_the_best_row_of_each_group) {
    expect_derived(
        {{"sum(bookings.(paid * id) by course)", "30.00"},
         {"sum(bookings.id by course with lowest id per course)", "1"},
         {"sum(bookings.id by course with highest on per state)", "5"},
         {"sum(bookings.id by course with lowest paid per course)", "2"},
         {R"(count(bookings by course where state != "on" with highest id per paid))", "1"},
         {"sum(bookings.id by course with lowest hidden per course)", "withheld"},
         {"sum(bookings.id by course with lowest id per hidden)", "withheld"}});
}

TEST(Derived, an_average_skips_empty_values_and_is_never_partial) {
    expect_derived({{"average(bookings.paid by course)", "10.00"},
                    {"average(bookings.share by course)", "2.22"},
                    {"d1 * 9", "20.00"},
                    {R"(average(bookings.hidden by course where state != "on"))", "1.00"},
                    {R"(average(bookings.paid by course where state == "on"))", "null"},
                    {"average(bookings.hidden by course)", "withheld"}});
}

TEST(Derived, a_record_that_an_earlier_condition_leaves_out_needs_no_further_input) {
    expect_derived(
        {{R"(count(bookings by course where state != "on" && hidden > 0))", "1"},
         {R"(count(bookings by course where state == "on" && hidden > 0))", "withheld"}});
}

TEST(Derived, columns_round_only_the_result_and_count_a_blank_as_zero) {
    expect_derived({{"500 / 7", "71.43"},
                    {"d0 * 7", "500.00"},
                    {"fee / 30 * 15", "425.08"},
                    {"-fee / 2", "-425.08"},
                    {"15 + extra", "15"},
                    {"extra", "null"},
                    {"min(extra, 3, 4)", "3"},
                    {"fee * (1 + VAT)", "1011.6785"},
                    {"round(fee, -2) + round_up(-0.11, 1) + round_down(0.19, 1)", "899.9"},
                    {"mod(-7, 3) + floor(-0.5) + abs(-2)", "3"},
                    {"if (extra == 0 && extra == none, 1, 1 / extra)", "1.00"},
                    {"size_2 + 1", "16"}});
}

TEST(Derived, columns_calculate_with_dates_and_leave_a_blank_one_blank) {
    expect_derived({{"years(start, today)", "26"},
                    {"years(start, today + 1 day)", "27"},
                    {"months(today, 2026-12-29)", "-1"},
                    {"start - 1 year", "1999-02-28"},
                    {"date(year(start), month(start) + 11, 0)", "2000-12-31"},
                    {"floor(at)", "2027-02-28"},
                    {"at + 1 / 24", "2027-02-28T00:00:00Z"},
                    {"end + 30 days", "null"},
                    {"max(0, end - start + 1)", "null"},
                    {"max(end, start)", "2000-02-29"},
                    {R"(if (end < today, "late", "open"))", "null"},
                    {"exists(end) && end < today", "false"}});
}

TEST(Derived, columns_read_linked_records) {
    expect_derived({{"fee - sum(bookings.paid by course)", "830.15"},
                    {R"(room.seats - count(bookings by course where state != "off"))", "10"},
                    {R"(count(bookings by course where state == "üBERFÄLLIG"))", "1"},
                    {"sum(bookings.share by course)", "6.67"},
                    {"sum(bookings.course.room.seats by course where on < today)", "24"},
                    {"min(bookings.on by course)", "2027-01-05"},
                    {"max(bookings.paid by course where false)", "null"},
                    {"sum(bookings.paid by course where false)", "0.00"},
                    {"spare.seats", "null"}});
}

TEST(Derived, columns_give_a_mark_and_never_a_partial_result) {
    expect_derived({{"fee + hidden", "withheld"},
                    {"if_error(d0, 0)", "withheld"},
                    {"exists(hidden)", "withheld"},
                    {"max(1, hidden)", "withheld"},
                    {"sum(bookings.hidden by course)", "withheld"},
                    {"count(bookings by course where hidden > 0)", "withheld"},
                    {"age_2 + 1", "not_converted"},
                    {"fee / extra", "division_by_zero"},
                    {"if_error(fee / extra, 0)", "0.00"},
                    {"9000000000000000 * 9000000000000000", "too_large"},
                    {"d9 * d9 * 0", "too_large"},
                    {"start + 9000000", "too_large"}});
}

TEST(Derived, sums_of_many_quotients_stay_precise) {
    Fraction sum;
    for (int i = 1; i <= 1000; ++i) sum = sum + Fraction{1, i};
    EXPECT_EQ((sum * Fraction{1'000'000'000'000}).to_integer(Rounding::nearest), 7'485'470'860'550);
}

TEST(Derived, chains_read_each_input_once_and_have_a_limit) {
    std::string items = "derived d1 = fee + year(today);";
    for (int i = 2; i <= lang::kDerivedChainMax; ++i)
        items += fmt::format("derived d{0} = d{1} + d{1};", i, i - 1);
    const auto columns = parse_register(describe_school(items))->formulas;
    const auto& last = *columns.find("courses", "d16");
    EXPECT_TRUE(last.uses_today && last.type.is_private);
    EXPECT_EQ(columns.inputs().at(last.inputs.at(0)).member, "fee");
    SchoolSource source;
    EXPECT_TRUE(DerivedEvaluator(columns, source, 0).evaluate(last, "1"));
    EXPECT_EQ(source.reads, 1);
    EXPECT_FALSE(lang::compile(write_school(items + "derived d17 = d16;")));
}

TEST(Derived, columns_have_their_own_place_in_the_description) {
    const std::string items = R"(derived left: decimal(1) = room.seats - extra label "Free";)";
    const auto school =
        describe_school(items, R"(view "V" = courses where left > 0 sort left group left show left;
labels "de" { courses.left: "Frei"; })");
    auto entry = base::loose::part_or_null(school, {"collections", "courses"});
    EXPECT_THAT(base::write_json(entry),
                HasSubstr(R"("derived":[{"after":"age","formula":"room.seats - extra",)"
                          R"("name":"left","private":true,"reads":["rooms"],"schema":)"));
    const auto plain = base::loose::part_or_null(describe_school(""), {"collections", "courses"});
    ContractDifference difference;
    const auto before = parse_table("courses", plain);
    const auto after = parse_table("courses", entry);
    describe_table_change(&before, after, difference);
    describe_table_change(&after, after, difference);
    describe_table_change(&after, before, difference);
    EXPECT_THAT(list_english(difference.sentences),
                testing::ElementsAre(HasSubstr("is not stored"), HasSubstr("no longer")));
    entry.erase("derived");
    EXPECT_EQ(entry, plain);
    EXPECT_THAT(lang::format_source(write_school(items)).value(), HasSubstr(items));
}

std::string find_school_error(const std::string& items, const std::string& rest = {}) {
    const auto compiled = lang::compile(write_school("derived d = id + 1;" + items, rest));
    return compiled ? "" : compiled.error()[0].message;
}

TEST(Derived, columns_are_refused_where_the_ledger_decides) {
    for (const auto& [items, rest] :
         DerivedCases{{"check d > 0; create;", ""},
                      {"delete if d > 0;", ""},
                      {"twice = d * 2; create;", ""},
                      {"", R"(action a() { require(courses["1"].d > 0, "no"); })"},
                      {"", R"(action a() { courses["1"].d = 1; })"},
                      {"", R"(certificate "C" for courses { show d; issue by clerk; })"}})
        EXPECT_EQ(find_school_error(items, rest), "the derived column `d` cannot be used here")
            << items << rest;
}

TEST(Derived, mistakes_of_a_source_are_named) {
    for (const auto& [items, message] :
         DerivedCases{{"a = b; derived b = a", "use each other"},
                      {"fee = 1", "is taken"},
                      {"a = 1; removed a", "is taken"},
                      {"a = fees", "has no column `fees`"},
                      {"a = fee.seats", "is not a `ref`"},
                      {"a = count(bookings by state)", "is not a `ref courses`"},
                      {"a = count(others by course)", "no collection `others`"},
                      {"a = sum(bookings.state by course)", "`sum` cannot be used with string"},
                      {"a = start * 2", "`*` cannot be used with date and int"},
                      {"a = round(fee, extra)", "must be a literal"},
                      {"a: date = fee", "gives decimal(2), not date"},
                      {"a: private int = 1", "cannot have this type"},
                      {"a = len(size)", "cannot call `len`"},
                      {"a = " + std::string(999, '-') + '1', "nested too deeply"},
                      {fmt::format("a = {}", fmt::join(std::vector(999, 1), "+")), "too long"}})
        EXPECT_THAT(find_school_error("derived " + items + ';'), HasSubstr(message));
    EXPECT_EQ(find_school_error("derived: int;"), "");
}

TEST(Derived, wrong_parts_of_a_description_are_left_out) {
    Json::Array derived{Json{}, Json{7}};
    for (const auto& [name, formula] : DerivedCases{{"good", "1"},
                                                    {"good", "2"},
                                                    {"a b", "1"},
                                                    {"", "1"},
                                                    {"own", "own"},
                                                    {"next", "own + 1"},
                                                    {"text", R"("1")"},
                                                    {"few", "round(1)"},
                                                    {"many", "abs(1, 2, 3, 4)"},
                                                    {"other", "count(wallets by id)"},
                                                    {"deep", std::string(30'000, '(')}})
        derived.push_back(Json::object({{"formula", formula},
                                        {"name", name},
                                        {"schema", Json::object({{"type", "integer"}})}}));
    const auto schema = base::parse_json(R"({"properties":{"id":{"type":"string"}}})").value();
    const auto entry =
        Json::object({{"derived", derived}, {"schema", schema}, {"singular", "row"}});
    const auto columns =
        parse_register(Json::object({{"collections", Json::object({{"rows", entry}})}}))->formulas;
    EXPECT_EQ(columns.all().size(), 1U);
}

}  // namespace

}  // namespace registers
