// SPDX-License-Identifier: Apache-2.0
// Tests the module `own_views` through the API, whose client is in a higher layer than the module.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <thread>

#include "client/sign_in.hpp"
#include "os/whole_file.hpp"
#include "test_node/test_node.hpp"

namespace own_views {

namespace {

using base::Json;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kNoViews = R"({"views":[]})";
constexpr const char* kZoeFilter = R"({"member":"name","op":"in","values":["Zoe Berg"]})";

struct OwnViews : testing::Test {
    OwnViews() {
        node.user("alice").import_table("people", "id,section,name,town,born,tariff\n"
                                                  "A,rowing,Zoe Berg,Turku,1984-05-17,full\n"
                                                  "B,rowing,Tom Lind,Turku,1990-02-03,reduced\n");
    }

    [[nodiscard]] client::Credential sign_in(const std::string& name = "alice") const {
        return client::sign_in(node.user(name).node, "private", &node.user(name).key);
    }
    [[nodiscard]] std::string list(const std::string& name = "alice") const {
        return base::write_json(sign_in(name).get("/v1/own-views"));
    }
    static Json make_view(const std::string& id, const std::string& filters) {
        return Json::object({{"base", ""},
                             {"collection", "people"},
                             {"filters", base::parse_json('[' + filters + ']').value()},
                             {"id", id},
                             {"name", "About Zoe"},
                             {"query", ""}});
    }
    void save(const std::string& filters) const {
        sign_in().post("/v1/own-views", make_view("a", filters));
    }
    void erase(const std::string& key, const std::string& members) const {
        node.user("bob").submit(R"([{"action":"erase_people","id":")" + key + R"(","erased":[)" +
                                members + "]}]");
    }
    [[nodiscard]] std::string read_file() const {
        return os::read_file(node.path_of("views.bin"), 1U << 20U).value_or("");
    }

    test_node::TestNode node;
};

TEST_F(OwnViews, belong_to_one_person_and_leave_the_disk_when_removed) {
    save(kZoeFilter);
    node.clock().sleep_for(std::chrono::days{1});
    const auto id = Json::object({{"id", "a"}});
    sign_in("bob").post("/v1/own-views/remove", id);
    EXPECT_THAT(list(), HasSubstr(kZoeFilter));
    EXPECT_EQ(list("bob"), kNoViews);
    EXPECT_THAT(read_file(), Not(HasSubstr("Zoe")));
    const auto alice = sign_in();
    alice.post("/v1/own-views/remove", id);
    EXPECT_EQ(list(), kNoViews);
    EXPECT_EQ(read_file().size(), 30U) << "a nonce, `[]` and a tag";

    std::string many = kZoeFilter;
    for (int count = 0; count < 16; ++count) many.append(",").append(kZoeFilter);
    for (const std::string& filters :
         {many, std::string{"1"}, std::string{R"({"member":"name","op":"in","values":[null]})"}})
        EXPECT_THROW(alice.post("/v1/own-views", make_view("a", filters)), client::RefusedError);
    for (int count = 0; count < 50; ++count)
        alice.post("/v1/own-views", make_view(std::to_string(count), ""));
    EXPECT_THROW(save(""), client::RefusedError);
}

TEST_F(OwnViews, lose_a_value_with_the_last_record_that_keeps_it) {
    save(std::string{kZoeFilter} + R"(,{"member":"town","op":"in","values":["Turku"]},
        {"member":"born","op":"ge","values":["1984-05-17"]},
        {"member":"born","op":"le","values":["2000-01-01"]},
        {"member":"tariff","op":"in","values":["full"]})");
    node.user("alice").import_table("people", "id,section,name\nA,rowing,Zoe Lind\n");
    node.user("founder").change_register("club",
                                         {{"people", design::RenameColumn{"town", "City"}}});
    EXPECT_THAT(list(), HasSubstr(kZoeFilter)) << "the history keeps the name";

    const auto bytes = read_file().size();
    erase("A", R"("name","city","born","tariff")");
    // Nobody needs to ask for the view.
    while (read_file().size() == bytes) std::this_thread::sleep_for(std::chrono::milliseconds{50});
    EXPECT_THAT(list(), AllOf(Not(HasSubstr("Zoe")), Not(HasSubstr("1984")), HasSubstr("Turku"),
                              HasSubstr("2000-01-01"), HasSubstr("full")));
    erase("B", R"("city")");
    EXPECT_THAT(list(), Not(HasSubstr("Turku")));

    save(kZoeFilter);
    EXPECT_THAT(list(), Not(HasSubstr("Zoe"))) << "a page that was open cannot bring it back";
}

TEST_F(OwnViews, lose_their_values_with_the_right_to_read_them) {
    const auto query = Json::object({{"query", "where.name=Zoe%20Berg"}});
    EXPECT_EQ(*sign_in().post("/v1/private/people", query).find("total"), Json{1});
    save(kZoeFilter);
    node.user("founder").submit(
        R"([{"action":"set_roles","give":[],"take":["reads_people"],"wallet":")" +
        node.user("alice").wallet() + R"("}])");
    EXPECT_THAT(list(), Not(HasSubstr("Zoe")));
    EXPECT_THROW(sign_in().post("/v1/private/people", query), client::RefusedError);
}

}  // namespace

}  // namespace own_views
