// SPDX-License-Identifier: Apache-2.0
// Certificates with linked rows, from their declaration to their status on a site.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "certificates/publication.hpp"
#include "certificates/record_credential.hpp"
#include "certificates/status_list.hpp"
#include "lang/compiler.hpp"
#include "lang/format.hpp"
#include "registers/differences/certificate_difference.hpp"
#include "registers/parser/parser.hpp"
#include "test_node/test_node.hpp"

namespace certificates {

namespace {

constexpr const char* kFlownRows = "show flights by pilot where flown: plane.name, hours;";

std::string write_logbook(const std::string& body, const std::string& formula = "1",
                          const std::string& after_hours = "") {
    return fmt::format(R"(contract club version 1;
collection notes: int;
collection planes {{
    key id: int; name: string(1..9); hangar?: private int; create, update by clerk;
}}
collection pilots {{
    key id: int; born?: date; trainer?: ref pilots; derived total = {}; create by clerk;
}}
collection flights {{
    key id: int; pilot: ref pilots; plane: ref planes; flown: bool; hours?: private int{};
    derived twice = hours * 2;
    create, update, delete, erase by clerk;
}}
certificate "Logbook" for pilots {{ {} issue by clerk; }})",
                       formula, after_hours, body);
}

/// Returns the first error, or else the formulas.
std::string compile_logbook(const std::string& source) {
    const auto compiled = lang::compile(source);
    if (!compiled) return compiled.error().front().message + " | " + compiled.error().front().hint;
    return registers::parse_register(*compiled)
        ->table("pilots")
        .certificate.value()
        .rows.value()
        .formulas;
}

/// The pilots 1 and 2 each have the flight with their number.  All flights show the same values.
/// The clerk may not read the private column of `planes`, which no certificate shows.
struct FlyingClub {
    test_node::TestNode node{
        {write_logbook(kFlownRows),
         {{"alice", {"clerk", "reads_flights", "reads_pilots_certificates"}}}}};
    const test_node::User& clerk = node.user("alice");
    int issued = 0;

    FlyingClub() {
        node.user("founder").submit(
            R"([{"action":"set_pilot_site","url":"https://a.example","name":"A"}])");
        clerk.submit(R"([{"action":"create_plane","record":{"id":1,"name":"Cub","hangar":2}},
            {"action":"create_pilot","record":{"id":1}},
            {"action":"create_pilot","record":{"id":2}}])");
        for (const int id : {1, 2}) write_flight(id, id);
    }

    void write_flight(int id, int pilot, bool is_flown = true, int hours = 3,
                      int revision = 0) const {
        clerk.submit(fmt::format(
            R"([{{{},"record":{{"id":{},"pilot":"{}","plane":"1","flown":{},"hours":{}}}}}])",
            revision == 0 ? R"("action":"create_flight")"
                          : fmt::format(R"("action":"update_flight","revision":{})", revision),
            id, pilot, is_flown, hours));
    }

    void issue(const std::vector<std::string>& keys) {
        const base::Json::Array rows(keys.size(),
                                     base::Json::object({{"hours", 3}, {"plane.name", "Cub"}}));
        clerk.submit(
            fmt::format(R"([{{"action":"certify_pilot","id":"urn:uuid:{0:036}","record":"1",)"
                        R"("link":"{0:022}.{1}","shows":"{2}","rows":{3}}}])",
                        issued++, std::string(43, 'A'),
                        ShownContent{base::Json::object({{"flights", rows}})}.hash(),
                        base::write_json(base::Json::Array(keys.begin(), keys.end()))));
    }

    /// Returns `+` for each valid certificate, and `-` for each other one.
    [[nodiscard]] std::string publish() const {
        SiteDirectory directory{node.path_of("site"), ""};
        const auto sites = find_sites(clerk.node, DeclaredCertificate::request_all(clerk.node), "");
        EXPECT_THAT(Publication(clerk.node, &clerk.key, directory).write(sites).postponed,
                    testing::IsEmpty());
        std::string signs;
        for (const auto& [index, status] : read_statuses(directory.read("status-pilots.jwt")))
            signs += status == TokenStatus::valid ? '+' : '-';
        return signs;
    }
};

}  // namespace

TEST(LinkedRows, name_the_mistake_in_their_declaration) {
    for (const auto& [body, expected] : std::vector<std::pair<std::string, std::string>>{
             {"show flight by pilot: id;", "no collection `flight` | did you mean `flights`?"},
             {"show notes by pilot: id;", "cannot show rows of `notes`"},
             {"show flights by plane: id;", "`plane` is not a `ref pilots`"},
             {"show flights where flown: id;", "name the reference to this record"},
             {"show flights by pilot;", "write `show payments by invoice: day, amount;`"},
             {"show flights by pilot: id, id;", "`id` is shown twice"},
             {"show flights by pilot: hours or id;", "`or` must join two public members"},
             {"show flights by pilot: twice;", "the derived column `twice` cannot be used here"},
             {"show flights by pilot: id; show total, total;", "`total` is shown twice"},
             {"show flights by pilot where plane.id == 1: id;", "cannot follow a reference"},
             {"show flights by pilot where hours > 1: id;", "`where` cannot test a private member"},
             {"show flights by pilot where flown || id > 1: id;", "`where` has no `||`"},
             {"show flights by pilot: id; show flights by pilot: id;", "only one list"}})
        EXPECT_THAT(compile_logbook(write_logbook(body)), testing::HasSubstr(expected)) << body;
    EXPECT_THAT(lang::format_source(write_logbook(kFlownRows)).value(),
                testing::HasSubstr(kFlownRows));
}

TEST(LinkedRows, have_only_formulas_that_follow_from_the_shown_values) {
    const auto body = std::string{kFlownRows} + "show born, total;";
    for (const auto& [formula, expected] : std::vector<std::pair<std::string, std::string>>{
             {"sum(flights.twice by pilot where flown)",
              R"([["total",0,["rows","sum",["cell",["*",["number","hours"],"2"]],true]]])"},
             {"count(flights by pilot where hours > 1 && flown)", R"(["&&",[">",)"},
             {"sum(flights.hours by pilot where flown with highest hours per plane.name)",
              R"(["highest","sum",["number","hours"],true,["number","hours"],"plane.name"])"},
             {"count(flights by pilot)", "than the shown ones | its `where` must have `flown`"},
             {"count(flights by pilot where flown || hours > 1)", "takes more rows"},
             {"sum(flights.id by pilot where flown)", "it does not show the input `id`"},
             {"year(born)", "its formula uses a date"},
             {"1 > 0", "it is not a number"}})
        EXPECT_THAT(compile_logbook(write_logbook(body, formula)), testing::HasSubstr(expected));
    EXPECT_EQ(compile_logbook(write_logbook(body, "sum(flights.hours_2 by pilot where flown)",
                                            " replaced by hours_2; hours_2?: private decimal(1)")),
              "[]");
}

TEST(LinkedRows, appear_in_the_review_of_a_version) {
    const auto parse = [](const std::string& body) {
        return registers::parse_register(lang::compile(write_logbook(body)).value());
    };
    const auto old = parse(kFlownRows);
    for (const auto& [body, expected] : std::vector<std::pair<std::string, std::string>>{
             {"show flights by pilot where flown: id;", "show linked rows of flights with id."},
             {"show flights by pilot: plane.name, hours;", "another condition for its rows"},
             {std::string{kFlownRows} + "show total;", "has other formulas"},
             {"show pilots by trainer: id;", "with such rows become out of date"},
             {"show id;", "lacks its linked rows"}}) {
        registers::ContractDifference result;
        registers::describe_certificate_changes(*old, *parse(body), result);
        EXPECT_THAT(list_english(body == "show id;" ? result.obstacles : result.sentences),
                    testing::Contains(testing::HasSubstr(expected)));
    }
}

TEST(LinkedRows, must_be_distinct_belong_to_the_record_and_meet_the_condition) {
    FlyingClub club;
    club.write_flight(3, 1, false);
    club.issue({});
    club.issue({"1"});
    for (const char* second : {"1", "2", "3", "4"})
        club.issue(std::vector<std::string>{"1", second});
    EXPECT_EQ(club.publish(), "++----");
    EXPECT_THAT([&] { club.issue(std::vector<std::string>(121, "1")); },
                testing::ThrowsMessage<std::exception>(testing::HasSubstr("120")));
}

TEST(LinkedRows, are_out_of_date_after_a_change_but_not_after_a_new_row) {
    FlyingClub club;
    for (int id = 3; id <= 8; ++id) {
        club.write_flight(id, 1);
        club.issue({std::to_string(id)});
    }
    EXPECT_EQ(club.publish(), "++++++");
    club.write_flight(9, 1);
    club.write_flight(4, 1, true, 4, 1);
    club.write_flight(5, 1, false, 3, 1);
    club.write_flight(6, 2, true, 3, 1);
    club.clerk.submit(R"([{"action":"erase_flight","id":7,"erased":["hours"]},
        {"action":"delete_flight","id":8}])");
    EXPECT_EQ(club.publish(), "+-----");
    club.clerk.submit(R"([{"action":"update_plane","record":{"id":1,"name":"B"},"revision":1}])");
    EXPECT_EQ(club.publish(), "------");
}

TEST(LinkedRows, must_fit_one_proof) {
    const auto fits = [](int count, int key_bytes) {
        ShownContent content;
        for (int i = 0; i < count; ++i)
            content.sources.try_emplace({"flights", fmt::format("{:0{}}", i, key_bytes)});
        return fits_one_proof(content, false);
    };
    EXPECT_TRUE(fits(249, 40));
    EXPECT_FALSE(fits(250, 3));
    EXPECT_FALSE(fits(120, 128));
}

}  // namespace certificates
