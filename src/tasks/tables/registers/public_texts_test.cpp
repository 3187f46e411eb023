// SPDX-License-Identifier: Apache-2.0
// What keeps a list of people out of a table with public names.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "test_node/test_node.hpp"

namespace tables {

namespace {

constexpr const char* kSchoolSource = R"(contract school version 1;
collection pupils keep history {
    key id: string(1..9);
    name: private string(1..200);
    born?: private date;
    derived credits = sum(courses.credits by speaker);
    create, update, erase by clerk;
}
collection courses {
    key id: string(1..9);
    name: string(1..200);
    credits: int(0..60) default 5;
    level?: string("low", "high");
    speaker?: ref pupils;
    begins?: date;
    create, update by clerk;
})";

struct SchoolImport : testing::Test {
    [[nodiscard]] std::string preview(const std::string& action, const std::string& file) const {
        const auto body = "{\"check\":true}\n" + file;
        return clerk.node.send("POST", "/v1/import/" + action, {"application/octet-stream", body})
            .body;
    }
    [[nodiscard]] std::string list_fitting(const std::string& file) const {
        std::string fitting;
        for (const std::string table : {"course", "pupil"})
            if (preview("create_" + table, file).contains(R"("fits":true)")) fitting += table + ' ';
        return fitting;
    }

    test_node::TestNode node{{kSchoolSource, {{"alice", {"clerk", "reads_pupils"}}}}};
    const test_node::User& clerk = node.user("alice");
};

}  // namespace

TEST_F(SchoolImport, a_file_fits_a_table_that_knows_all_its_headings) {
    EXPECT_EQ(list_fitting("ID,Name,Born\nS1,Zoë,2004-03-01\n"), "pupil ");
    EXPECT_EQ(list_fitting("ID,Name,Level\nC1,Art,low\n"), "course ");
    EXPECT_EQ(list_fitting("ID,Name\nS1,Zoë\n"), "course pupil ");
    EXPECT_EQ(list_fitting("ID,Name,Credits\nS1,Zoë,6\n"), "course pupil ");
    EXPECT_EQ(list_fitting("ID,Name,Level,Phone\nS1,Zoë,low,555\n"), "");
    EXPECT_EQ(list_fitting("ID,Level\nC1,low\n"), "");
    clerk.import_table("pupils", "ID,Name\nS1,Zoë\n");
    EXPECT_EQ(list_fitting(clerk.export_table("pupils")), "pupil ");
}

TEST_F(SchoolImport, the_check_has_samples_of_each_text_that_becomes_public) {
    using testing::HasSubstr;
    clerk.import_table("pupils", "ID,Name\nS1,Zoë\n");
    clerk.import_table("courses", "ID,Name\nC1,Art\n");
    EXPECT_THAT(preview("create_pupil", "ID,Name\nS2,Tom\n"),
                HasSubstr(R"({"public":[{"field":"record.id","samples":["S2"]}]})"));
    EXPECT_THAT(preview("create_course", "ID,Name\nC1,Art\n"), HasSubstr(R"({"public":[]})"));
    const auto kept = std::string(79, 'x') + "ë";
    const auto file = "ID,Name,Level,Speaker,Begins\nC1,Art,,,\nC2,Faulty,none,,\n"
                      "C3,Tom,low,S1,2027-03-01\nC4,Tom,,,\nC5," +
                      kept + "ë,,,\nC6,Mei,,,\nC7,Ida,,,\n";
    EXPECT_THAT(preview("create_course", file),
                HasSubstr(R"({"public":[{"field":"record.id","samples":["C3","C4","C5"]},)"
                          R"({"field":"record.name","samples":["Tom",")" +
                          kept + R"(…","Mei"]}]})"));
}

}  // namespace tables
