// SPDX-License-Identifier: Apache-2.0
// What the node says about the sign-offs, the private values and the reasons of a record.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/records.hpp"
#include "test_node/test_node.hpp"

namespace client {

namespace {

std::string write_findings_source(int version, const std::string& member = "") {
    return "contract club version " + std::to_string(version) + R"(;
collection people keep history {
    key id: string(1..20);
    boat?: string(1..20);
    phone?: private string(1..30);
    mobile?: private string(1..30);
    )" + member +
           R"(
    sign checked "Checked" by clerk;
    create by clerk;
    update, delete, erase by clerk with reason;
}
action move(person: ref people) by clerk {
    let one = people[person];
    one.mobile = one.phone;
    one.phone = none;
    people[person] = one;
})";
}

class Findings : public testing::Test {
  protected:
    Findings() {
        alice.submit(R"([{"action":"create_people","record":{"id":"A","boat":"B1","phone":"7"}},
                         {"action":"sign_people_checked","id":"A","revision":1}])");
    }

    /// Returns the fates in all versions, the newest first.
    [[nodiscard]] std::vector<std::string> read_fates() const {
        std::vector<std::string> fates;
        const auto history = alice.node.get("/v1/history/people/A");
        for (const auto& version : list_of(history, "versions"))
            if (version.find("fates") != nullptr)
                for (const auto& one : list_of(version, "fates"))
                    fates.push_back(base::loose::text_or_empty(one, "member") + ':' +
                                    text_of(one, "fate"));
        return fates;
    }
    [[nodiscard]] base::Json read_sign_offs() const {
        base::Json found;
        RecordReader{alice.node, request_collection(alice.node, "people")}.read(
            {.with_sign_offs = true}, [&](const ListedRecord& row) { found = row.sign_offs; });
        return found;
    }

    test_node::TestNode node{{.source = write_findings_source(1)}};
    const test_node::User& alice = node.user("alice");
};

}  // namespace

TEST_F(Findings, a_sign_off_in_the_transaction_of_the_write_holds_but_covers_no_later_default) {
    EXPECT_EQ(text_of(member_of(read_sign_offs(), "checked"), "wallet"), alice.wallet());
    node.user("founder").register_source(
        write_findings_source(2, R"(unit: string(1..9) default "kg";)"));
    const auto found = read_sign_offs();
    EXPECT_THAT(texts_of(member_of(found, "checked"), "uncovered"), testing::ElementsAre("unit"));
    const auto history = alice.node.get("/v1/history/people/A");
    EXPECT_EQ(member_of(list_of(history, "versions").front(), "sign_offs"), found);
}

TEST_F(Findings, a_value_that_has_moved_is_erased_in_all_versions_with_the_reasons) {
    alice.submit(R"([{"action":"move","person":"A"}])");
    alice.submit(R"([{"action":"delete_people","id":"A","reason":"Has left"}])");
    EXPECT_THAT(read_fates(), testing::ElementsAre(":kept", "mobile:kept", "phone:kept"));
    const auto* erasure =
        R"([{"action":"erase_people","id":"A","erased":["mobile"],"reason":"R"}])";
    alice.submit(erasure);
    EXPECT_THAT(read_fates(), testing::ElementsAre(":erased", "mobile:erased", "phone:erased"));
}

TEST_F(Findings, a_deleted_record_is_found_by_what_it_has_mentioned) {
    alice.submit(R"([{"action":"delete_people","id":"A","reason":"Has left"}])");
    const auto find = [&](const std::string& query) {
        return texts_of(alice.node.get("/v1/mentions/people?" + query), "keys");
    };
    EXPECT_THAT(find("member=boat&text=B0&text=B1"), testing::ElementsAre("A"));
    EXPECT_THAT(find("member=boat&text=B"), testing::IsEmpty());
    EXPECT_THAT(find("member=id&text=B1"), testing::IsEmpty());
}

// The contract refuses a public one itself.  Only the node sees a private one.
TEST_F(Findings, white_space_is_neither_a_private_nor_a_public_reason) {
    for (const std::string action : {R"("delete_people")", R"("erase_people","erased":["phone"])"})
        for (const char* reason : {" ", R"(\t\n\u00a0\u200b)"})
            EXPECT_THAT(
                [&] {
                    alice.submit(R"([{"id":"A","action":)" + action + R"(,"reason":")" + reason +
                                 R"("}])");
                },
                testing::ThrowsMessage<RefusedError>(testing::HasSubstr(
                    action.contains("erase") ? "a reason is required" : "only white space")));
}

}  // namespace client
