// SPDX-License-Identifier: Apache-2.0
#include "registers/parser/parser.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "lang/compiler.hpp"
#include "ledger/contracts/records.hpp"
#include "registers/catalog.hpp"
#include "registers/register_json.hpp"

namespace registers {

namespace {

constexpr const char* kParsedWorkshop = R"(contract workshop version 1;
utc_offset "+01:00";
collection sites { key id: string(1..9); zone: string("north", "south"); create by clerk; }
collection tools title "{name}", keep history 7 years {
    key id: number "T-{000}";
    // As on its plate.
    name: private string(1..40) was caption;
    site: ref sites;
    bought: date default today;
    state: string("new", "worn") initial "new";
    price?: decimal(2);
    room?: private int replaced by room_2;
    room_2?: private string(1..9);
    serial?: string(1..9);
    derived zone = site.zone;
    check exists(serial);
    check exists(room_2) || revision > 1;
    check price > 0.00;
    create, update, erase by clerk;
    read name by guest if site.zone == "north";
    sign seen "Seen" by chief, not author;
}
view "Old" = tools where bought < today - 30 days;
labels "de" { tools.name: "Bezeichnung"; sites.zone."north": "Nord"; "Old": "Alt"; }
)";

SharedRegister parse_workshop() {
    const auto compiled = lang::compile(kParsedWorkshop);
    if (!compiled)
        ADD_FAILURE() << compiled.error()[0].position.line << ": " << compiled.error()[0].message;
    return parse_register(compiled.value());
}

Table parse_table_text(const char* text) {
    return parse_table("t", base::parse_json(text).value());
}

}  // namespace

TEST(ParsedRegister, says_of_each_column_where_its_values_come_from) {
    const auto parsed = parse_workshop();
    const auto& tools = parsed->table("tools");
    EXPECT_EQ(tools.column("id").origin, Origin::numbered);
    EXPECT_EQ(tools.column("name").origin, Origin::entered);
    EXPECT_EQ(tools.column("state").origin, Origin::initial);
    EXPECT_EQ(tools.column("seen").origin, Origin::sign_off);
    EXPECT_EQ(tools.column("revision").origin, Origin::automatic);
    EXPECT_EQ(tools.find("zone"), nullptr);
    EXPECT_EQ(tools.with_derived().column("zone").origin, Origin::derived);
    EXPECT_EQ(tools.column("bought").clock_default, ClockDefault::today);
    EXPECT_EQ(tools.column("state").default_value, base::Json{"new"});
    EXPECT_EQ(tools.column("seen.by").path, "seen.by");
    EXPECT_EQ(tools.lineage.find_column("caption"), "name");
    EXPECT_EQ(tools.lineage.find_successor("room"), "room_2");
    EXPECT_EQ(tools.history.value().years, 7);
}

TEST(ParsedRegister, has_one_rule_for_a_required_column) {
    const auto parsed = parse_workshop();
    const auto& tools = parsed->table("tools");
    EXPECT_EQ(tools.column("site").presence, Presence::always_stored);
    EXPECT_EQ(tools.column("serial").presence, Presence::required);
    EXPECT_EQ(tools.column("room_2").presence, Presence::required);
    EXPECT_EQ(tools.column("price").presence, Presence::optional);
    EXPECT_EQ(tools.checks.back().purpose, Check::Purpose::rule);
    EXPECT_EQ(tools.checks.at(tools.checks.size() - 2).named_columns,
              (std::vector<std::string>{"room_2", "revision"}));

    const auto table = parse_table_text(R"json({"schema":{"properties":{"a":{},"b":{},"c":{}}},
        "replaced":{"c":"b"},"checks":["exists(a) || exists(c)","exists(b) || exists(c)",
        "exists(c) || revision > 1"]})json");
    EXPECT_EQ(table.column("a").presence, Presence::optional);
    EXPECT_EQ(table.column("b").presence, Presence::required);
    EXPECT_EQ(table.column("c").presence, Presence::required_in_new_records);
    EXPECT_TRUE(table.column("c").may_be_emptied());
    EXPECT_FALSE(table.is_closed());
    EXPECT_TRUE(parse_table_text(R"({"checks":["false"]})").is_closed());
}

TEST(ParsedRegister, gives_each_label_to_what_it_names) {
    const auto parsed = parse_workshop();
    const auto tools = parsed->table("tools").with_derived();
    EXPECT_EQ(tools.column("name").labels.choose("de"), "Bezeichnung");
    EXPECT_EQ(tools.column("name").labels.choose("fr", "Name"), "Name");
    EXPECT_EQ(tools.column("name").comment, "As on its plate.");
    EXPECT_EQ(label_choice(tools.column("zone").choices, "north", "de"), "Nord");
    EXPECT_EQ(label_choice(tools.column("zone").choices, "south", "de"), "south");
    EXPECT_EQ(parsed->find_view("tools", "Old")->labels.choose("de"), "Alt");
    const auto served = base::write_json(write_register(*parsed, "de"));
    EXPECT_THAT(served, testing::HasSubstr(R"("label":"Bezeichnung")"));
    EXPECT_THAT(base::write_json(write_register(*parsed, "en")),
                testing::Not(testing::HasSubstr("Bezeichnung")));
}

TEST(ParsedRegister, writes_a_condition_as_it_was_read) {
    const auto where = base::parse_json(R"([{"days":-3,"member":"a","op":"lt","variable":"today"},
        {"member":"b.c","op":"in","value":["x",1]},{"by":"d","collection":"t","op":"none",
        "where":[{"member":"e","not":true,"op":"le","other":"f"}]}])");
    EXPECT_EQ(write_conditions(parse_conditions(where.value())), *where);
    const auto odd = parse_conditions(base::parse_json(R"([{"op":"like"},7])").value());
    EXPECT_THAT(odd, testing::Each(testing::Field(&Condition::op, Operator::invalid)));
}

TEST(ParsedRegister, hides_only_the_index_of_its_contract) {
    const auto parsed = parse_register(
        base::parse_json(R"({"name":"c","collections":{"fees":{"hidden":true}}})").value());
    EXPECT_FALSE(parsed->table("fees").is_hidden);
    EXPECT_TRUE(parsed->table("c_index").is_hidden);
    EXPECT_FALSE(parse_register(base::Json{})->table("_index").is_hidden);
}

TEST(ParsedRegister, stays_small_if_a_description_repeats_a_long_text) {
    const std::string text(30'000, 'x');
    std::string views;
    std::string parts;
    for (int count = 0; count < 2000; ++count) {
        views += R"({"name":"v"},)";
        parts += '"' + std::to_string(count) + R"(":{},)";
    }
    const auto parsed =
        parse_register(base::parse_json(R"({"collections":{"t":{"schema":{"properties":{")" + text +
                                        R"(":{"properties":{)" + parts + R"("last":{}}}}}}},)" +
                                        R"("description":{"views":[)" + views +
                                        R"({}],"labels":{"":{"view:v":")" + text + R"("}}}})")
                           .value());
    EXPECT_EQ(parsed->views.front().labels.choose(""), text);
    EXPECT_LT(base::write_json(write_register(*parsed, "")).size(), 5U << 20U);
}

TEST(ParsedRegister, is_shared_by_all_readers_of_one_version) {
    const ledger::State empty;
    ledger::Overlay records{&empty};
    const auto find_version = [&](int version) {
        records.put(ledger::contract_key("shared"),
                    base::Json::object({{"name", "shared"}, {"version", version}}));
        return find_register(records, "shared");
    };
    EXPECT_EQ(find_version(1), find_version(1));
    EXPECT_EQ(find_version(2)->version, 2);
}

}  // namespace registers
