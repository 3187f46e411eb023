// SPDX-License-Identifier: Apache-2.0
// Tests each place in which people type or read the times of a register that names its zone.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/request.hpp"
#include "base/json.hpp"
#include "client/changes/compared_contract.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/files/file_arguments.hpp"
#include "client/sign_in.hpp"
#include "design/source_edits.hpp"
#include "lang/compiler.hpp"
#include "tables/exports/labelled_log.hpp"
#include "tables/exports/list_report.hpp"
#include "tables/exports/log_sheet.hpp"
#include "tables/import_file.hpp"
#include "tables/registers/typed_action.hpp"
#include "test_node/test_node.hpp"

namespace test_node {

namespace {

using base::Json;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kVisitsSource = R"(contract clinic version 1;
utc_offset "+01:00";
collection rooms { key id: string(1..9); create by clerk; }
collection visits keep history {
    key id: string(1..9);
    begins?: private time;
    create, update, erase by clerk;
}
form "Book" = visits ask id, begins;
view "Plan" = visits publish id, begins;
)";

design::Edit make_zone_edit(const char* name) { return {"", design::SetTimeZone{name}}; }

struct RegisterInBerlin : testing::Test {
    RegisterInBerlin() {
        for (const char* name : {"Book", "Plan"})
            sign_in(admin).post(
                "/v1/published",
                Json::object(
                    {{"collection", "visits"}, {"on", true}, {"version", 1}, {"view", name}}));
        admin.change_register("clinic", {make_zone_edit("Europe/Berlin")});
    }

    static client::Credential sign_in(const User& user) {
        return client::sign_in(user.node, "private", &user.key);
    }
    [[nodiscard]] std::string visit(const char* method, const std::string& target,
                                    const std::string& body = "") const {
        api::Request request;
        request.set_target(method, "/published/visits/" + target);
        request.body = body;
        request.content_type = "application/x-www-form-urlencoded";
        return node.send(std::move(request)).body;
    }
    /// Returns the time that the inbox has got.
    [[nodiscard]] std::string book(const std::string& key, const std::string& typed) const {
        EXPECT_THAT(visit("POST", "Book", "id=" + key + "&begins=" + typed), HasSubstr("number"));
        const auto found = sign_in(clerk).post("/v1/inbox/search", Json::object());
        for (const Json& entry : client::list_of(found, "entries"))
            if (const Json& values = client::member_of(entry, "values");
                client::text_of(values, "id") == key)
                return client::text_of(values, "begins");
        return {};
    }
    [[nodiscard]] std::string export_for_people(const std::string& options = "") const {
        const auto request = R"({"collection":"visits","labels":"en")" + options + '}';
        const auto report =
            tables::read_list_report(clerk.node, base::parse_json(request).value(), {});
        return report.totals.has_value() ? report.totals->write_csv(',', csv::Formulas::kept)
                                         : report.rows.write_csv(',', csv::Formulas::kept);
    }
    /// The user is in Tokyo.
    [[nodiscard]] std::string export_change_log() const {
        const auto wording =
            tables::make_labelled_wording(clerk.node, Json::object({{"time_zone", "Asia/Tokyo"}}));
        client::ChangeLogSelection selection;
        selection.collections = {"visits"};
        return tables::read_log_sheet(clerk.node, selection, *wording)
            .sheet.write_csv(',', csv::Formulas::kept);
    }
    [[nodiscard]] std::string request_source() const {
        return client::text_of(admin.node.get("/v1/contracts/clinic"), "source");
    }

    TestNode node{{kVisitsSource, {{"alice", {"clerk", "reads_visits"}}}}};
    const User& admin = node.user("founder");
    const User& clerk = node.user("alice");
};

TEST_F(RegisterInBerlin, reads_the_time_of_a_form_with_the_offset_of_its_day) {
    EXPECT_THAT(visit("GET", "Book"), HasSubstr("(Europe/Berlin, optional)"));
    EXPECT_EQ(book("A", "2027-07-01T09:30"), "2027-07-01T07:30:00Z");
    EXPECT_EQ(book("B", "2027-01-01+09:30:15"), "2027-01-01T08:30:15Z");
    EXPECT_EQ(book("C", "2027-10-31T02:30"), "2027-10-31T00:30:00Z") << "It occurs twice.";
    EXPECT_EQ(book("D", "2027-10-31T02:30:00%2B01:00"), "2027-10-31T01:30:00Z");
    EXPECT_THAT(visit("POST", "Book", "id=E&begins=2027-03-28T02:30"),
                HasSubstr("clocks are put forward"));
}

TEST_F(RegisterInBerlin, takes_a_year_before_1000_only_from_a_program) {
    EXPECT_THAT(visit("GET", "Book"), HasSubstr(R"(min="1000-01-01T00:00")"));
    EXPECT_THAT(visit("POST", "Book", "id=A&begins=0085-04-03T09:30"), HasSubstr("before 1000"));
    const auto read = [this](bool is_verbatim) {
        std::optional<tables::PartialUpdate> update;
        client::FileArguments files{false};
        return tables::read_named_action(clerk.node, "create_visit",
                                         {"id=A", "begins=0085-04-03T09:30:00Z"}, is_verbatim,
                                         update, files);
    };
    EXPECT_THAT([&] { read(false); },
                testing::ThrowsMessage<std::exception>(HasSubstr("before 1000")));
    EXPECT_THAT(base::write_json(read(true)), HasSubstr("0085-04-03T09:30:00Z"));
}

TEST_F(RegisterInBerlin, has_its_fixed_offset_again_without_the_zone) {
    admin.change_register("clinic", {make_zone_edit("")});
    EXPECT_THAT(visit("GET", "Book"), HasSubstr("(UTC+01:00, optional)"));
    EXPECT_EQ(book("A", "2027-07-01T09:30"), "2027-07-01T08:30:00Z");
}

TEST_F(RegisterInBerlin, can_move_to_a_zone_whose_rules_have_changed_since_2022) {
    admin.change_register("clinic", {make_zone_edit("America/Mexico_City")});
    EXPECT_EQ(book("A", "2025-07-01T09:30"), "2025-07-01T15:30:00Z");
    clerk.import_table("visits", "id,begins\nB,2025-07-31 23:30\n");
    EXPECT_EQ(clerk.export_table("visits", {"begins"}), "begins\n2025-08-01T05:30:00Z\n");
    for (const auto& shown : {export_for_people(), visit("GET", "Plan?format=csv")})
        EXPECT_THAT(shown, HasSubstr("2025-07-31 23:30:00-06:00"));
    EXPECT_THAT(export_for_people(R"(,"group":"month:begins")"), HasSubstr("2025-07"));
    EXPECT_THAT(export_change_log(), HasSubstr("23:30 GMT-6"));
}

TEST_F(RegisterInBerlin, has_its_fixed_offset_in_a_zone_that_this_machine_does_not_know) {
    auto text = request_source();
    text.replace(text.find("Berlin"), 6, "Nowhere");
    text.replace(text.find("version 2"), 9, "version 3");
    admin.register_source(text);
    EXPECT_THAT(visit("GET", "Book"), HasSubstr("(UTC+01:00, optional)"));
    clerk.import_table("visits", "id,begins\nA,2027-07-31T23:30:00Z\n");
    const std::string path = "/v1/totals/visits/private?group=month:begins";
    EXPECT_THAT(base::write_json(clerk.node.get(path)), HasSubstr("2027-08"));
    EXPECT_THROW(clerk.node.get(path + "&time_zone=Europe/Nowhere"), std::exception);
    EXPECT_THAT(export_for_people(), HasSubstr("2027-07-31"));
    EXPECT_THAT(export_change_log(), HasSubstr("08:30 GMT+9"));
}

TEST_F(RegisterInBerlin, imports_in_its_zone_without_a_question) {
    const auto rows = clerk.import_table(
        "visits", "id,begins\nA,2027-07-01 09:30\nB,2027-10-31 02:30\nC,2027-03-28 02:30\n");
    EXPECT_EQ(clerk.export_table("visits", {"begins"}),
              "begins\n2027-07-01T07:30:00Z\n2027-10-31T00:30:00Z\n");
    EXPECT_EQ(rows.at(1).warnings.at(0).code, "repeated_time");
    EXPECT_EQ(rows.at(2).fault.value().code, "skipped_time");
}

TEST_F(RegisterInBerlin, reads_the_argument_of_a_command_only_if_it_is_one_time) {
    const auto read = [this](const std::string& typed) {
        std::optional<tables::PartialUpdate> update;
        client::FileArguments files{false};
        return base::write_json(tables::read_named_action(
            clerk.node, "create_visit", {"id=A", "begins=" + typed}, false, update, files));
    };
    EXPECT_THAT(read("2027-07-01 09:30"), HasSubstr("2027-07-01T07:30:00Z"));
    EXPECT_THAT([&] { read("2027-10-31 02:30"); },
                testing::ThrowsMessage<client::RefusedError>(HasSubstr("occurs twice")));
    EXPECT_THAT(read("2027-10-31T02:30+01:00"), HasSubstr("2027-10-31T01:30:00Z"));
    EXPECT_THAT([&] { read("2027-03-28 02:30"); },
                testing::ThrowsMessage<client::RefusedError>(HasSubstr("put forward")));
}

TEST_F(RegisterInBerlin, shows_local_times_to_people_and_utc_to_programs) {
    clerk.import_table("visits", "id,begins\nA,2027-07-31T22:30:00Z\nB,2027-10-31T01:30:00Z\n"
                                 "C,1800-01-01T00:00:00Z\n");
    for (const auto& shown : {export_for_people(), visit("GET", "Plan?format=csv")})
        for (const char* time :
             {"2027-08-01 00:30:00+02:00", "2027-10-31 02:30:00+01:00", "1800-01-01T00:00:00Z"})
            EXPECT_THAT(shown, HasSubstr(time));
    for (const char* time : {">1 Aug 2027 00:30 UTC+02:00<", ">31 Oct 2027 02:30 UTC+01:00<",
                             ">1 Jan 1800 00:00 UTC<"})
        EXPECT_THAT(visit("GET", "Plan"), HasSubstr(time));
    EXPECT_THAT(visit("GET", "Plan?lang=de"), HasSubstr(">01.08.2027 00:30 UTC+02:00<"));
    EXPECT_THAT(visit("GET", "Plan?format=json"), HasSubstr("2027-07-31T22:30:00Z"));
    for (const auto& row : clerk.import_table("visits", export_for_people()))
        EXPECT_EQ(row.status, tables::RowStatus::unchanged);
    EXPECT_THAT(export_change_log(), HasSubstr("00:30 GMT+2"));
}

TEST_F(RegisterInBerlin, groups_by_the_months_of_its_zone_unless_the_user_names_another_one) {
    clerk.import_table("visits", "id,begins\nA,2027-08-01 00:30\n");
    const std::string path = "/v1/totals/visits/private?group=month:begins";
    EXPECT_THAT(base::write_json(clerk.node.get(path)), HasSubstr("2027-08"));
    EXPECT_THAT(base::write_json(clerk.node.get(path + "&utc_offset=60")), HasSubstr("2027-07"));
    EXPECT_THAT(export_for_people(R"(,"group":"month:begins")"), HasSubstr("2027-08"));
}

TEST_F(RegisterInBerlin, gets_another_zone_without_other_code_and_tells_the_approvers) {
    const auto text =
        design::edit_source(request_source(), std::vector{make_zone_edit("Asia/Tokyo")});
    EXPECT_THAT(text, Not(HasSubstr("Berlin")));
    const client::ComparedContract next{admin.node, {"", text, lang::compile(text).value()}};
    ASSERT_EQ(next.difference.sentences.size(), 1U);
    EXPECT_EQ(next.difference.sentences.front().code, "contract.time_zone");
    for (const char* name : {"Europe/Nowhere", "CET", "+01:00", "Europe/Berlin\";"})
        EXPECT_THROW(design::apply_edit(text, make_zone_edit(name)), tables::ImportError) << name;
}

TEST_F(RegisterInBerlin, keeps_its_zone_without_its_first_table) {
    admin.change_register("clinic", {{"rooms", design::CloseTable{}}});
    admin.change_register("clinic", {{"rooms", design::RemoveTable{}}});
    EXPECT_THAT(request_source(), HasSubstr(R"(visits: "Europe/Berlin";)"));
}

}  // namespace

}  // namespace test_node
