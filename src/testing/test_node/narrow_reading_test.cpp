// SPDX-License-Identifier: Apache-2.0
// Tests `read` rights that search, that open only present values, or that open a certificate.
#include <fmt/core.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/sign_in.hpp"
#include "contract/disclosure.hpp"
#include "test_node/test_node.hpp"

namespace api {

namespace {

using testing::HasSubstr;
using testing::Not;

constexpr const char* kClinicSource = R"(contract clinic version 1;
collection patients {0} keep history {{ key id: string(1..9); name: private{1} string(1..20);
    account?: wallet; create, update, delete, erase by clerk;
    read by patient without history if account == caller;
    read name by doctor without history
        if exists(stays by patient where ward.doctor == caller && open); }}
collection wards {{ key id: string(1..9); doctor: wallet; create, update by clerk; }}
collection stays {{ key id: string(1..9); patient: ref patients; ward: ref wards;
    open: bool default true; create, update, delete by clerk; }}
certificate "Pass" for patients {{ show id; issue by clerk; read by patient if account == caller; }}
certificate "Bill" for stays {{ show patient.name; issue by clerk;
    read by patient if patient.account == caller; }}
view "Orphans" attention by clerk = wards where revoked(doctor);
)";

/// Alice is a clerk, and Bob is the doctor of the ward W.  Ada lies there.  Carol is the patient
/// Cleo, who lies in the ward of Dave.
struct NarrowReading : testing::Test {
    explicit NarrowReading(bool is_owned = false) : node{describe_network(is_owned)} {
        create("ward", R"("id":"W","doctor":")" + wallet("bob") + '"');
        create("ward", R"("id":"X","doctor":")" + wallet("dave") + '"');
        create("patient", R"("id":"A","name":"Ada")");
        create("patient", R"("id":"C","name":"Cleo","account":")" + wallet("carol") + '"');
        create("stay", R"("id":"A","patient":"A","ward":"W")");
        create("stay", R"("id":"C","patient":"C","ward":"X")");
    }

    static test_node::Register describe_network(bool is_owned) {
        test_node::Register wanted{
            fmt::format(kClinicSource, is_owned ? "owned," : "", is_owned ? "(owner)" : ""),
            {{"alice", {"clerk", "reads_patients"}},
             {"bob", {"doctor"}},
             {"carol", {"patient"}},
             {"dave", {"clerk"}}}};
        if (is_owned) wanted.organisations["alpha"] = {"founder", "alice", "bob", "carol"};
        return wanted;
    }
    [[nodiscard]] std::string wallet(const std::string& user) const {
        return node.user(user).wallet();
    }
    [[nodiscard]] std::string read(const std::string& user, const std::string& path) const {
        return base::write_json(node.user(user).node.get("/v1/" + path));
    }
    void submit(const std::string& user, const std::string& members) const {
        node.user(user).submit("[{" + members + "}]");
    }
    void create(const std::string& noun, const std::string& members,
                const std::string& user = "alice") const {
        submit(user, fmt::format(R"("action":"create_{}","record":{{{}}})", noun, members));
    }
    void update(const std::string& noun, const std::string& key, const std::string& members,
                const std::string& user = "alice") const {
        const auto stored = node.user(user).node.get(fmt::format("/v1/state/{}s/{}", noun, key));
        submit(user, fmt::format(R"("action":"update_{}","revision":{},"record":{{"id":"{}",{}}})",
                                 noun, client::number_of(stored, "revision"), key, members));
    }
    /// Returns the patients whose names a user reads.  The list and single values must agree.
    [[nodiscard]] std::string opened(const std::string& user) const {
        const auto list = node.user(user).node.get("/v1/private/patients");
        std::string keys;
        for (const auto& row : client::list_of(list, "records"))
            keys += client::text_of(row, "key");
        for (const std::string key : {"A", "C"})
            EXPECT_EQ(read(user, "private/patients?key=" + key)
                          .contains(key == "A" ? R"("Ada)" : R"("Cleo)"),
                      keys.contains(key))
                << key;
        return keys;
    }

    test_node::TestNode node;
};

TEST_F(NarrowReading, a_search_follows_each_change_of_the_rows_and_of_their_paths) {
    EXPECT_EQ(opened("bob") + ' ' + opened("carol"), "A C");
    update("stay", "C", R"("patient":"C","ward":"W")");
    EXPECT_EQ(opened("bob"), "AC");
    update("stay", "A", R"("patient":"A","ward":"W","open":false)");
    EXPECT_EQ(opened("bob"), "C");
    create("stay", R"("id":"B","patient":"A","ward":"W")");
    submit("alice", R"("action":"delete_stay","id":"C")");
    EXPECT_EQ(opened("bob"), "A");
    update("ward", "W", R"("doctor":")" + wallet("dave") + '"');
    EXPECT_EQ(opened("bob"), "");
}

// Threat: hidden-value-inferred
TEST_F(NarrowReading, without_history_opens_no_earlier_value_in_any_way) {
    const auto height = client::number_of(node.user("bob").node.get("/v1/records/wards"), "height");
    update("patient", "A", R"("name":"Berta")");
    for (const char* path : {"private/patients?key=A", "private/patients", "change-log/private"}) {
        EXPECT_THAT(read("bob", path), Not(HasSubstr(R"("Ada")"))) << path;
        EXPECT_THAT(read("bob", path), HasSubstr(R"("Berta")")) << path;
    }
    const auto history = node.user("bob").node.get("/v1/history/patients/A");
    const auto& first = client::list_of(history, "versions").back();
    const auto question = *base::parse_json(
        fmt::format(R"({{"collection":"patients","values":[{{"digest":"{}","height":0,"key":"A",)"
                    R"("transaction":"{}"}}]}})",
                    *contract::digest_in(base::loose::part_or_null(first, {"value", "name"})),
                    client::text_of(first, "transaction")));
    const auto ask = [&](const std::string& user) {
        return base::write_json(
            client::sign_in(node.user(user).node, "private", &node.user(user).key)
                .post("/v1/disclosures", question));
    };
    EXPECT_THAT(ask("alice"), HasSubstr(R"("Ada")"));
    EXPECT_THAT(ask("bob"), HasSubstr("not_for_you"));
    const auto earlier = fmt::format("private/patients?at={}", height);
    EXPECT_THAT(read("alice", earlier), HasSubstr(R"("Ada")"));
    EXPECT_THAT(read("bob", earlier), Not(HasSubstr(R"("Ada")")));
}

TEST_F(NarrowReading, a_certificate_opens_to_its_person_but_not_to_the_next_one_with_her_key) {
    submit("founder", R"("action":"set_patient_site","url":"https://a.example","name":"A")");
    const auto link = [](char mark) { return std::string(22, mark) + '.' + std::string(43, 'A'); };
    for (const char key : {'A', 'C'})
        submit("alice", fmt::format(R"("action":"certify_patient","id":"urn:uuid:{:036}",)"
                                    R"("record":"{}","link":"{}","shows":"{}")",
                                    int{key}, key, link(key), std::string(64, 'a')));
    const auto list = "private/patients_certificates";
    const auto single = [&](char key) {
        return read("carol", fmt::format("{}?key=urn:uuid:{:036}", list, int{key}));
    };
    EXPECT_THAT(read("carol", list),
                testing::AllOf(HasSubstr(link('C')), Not(HasSubstr(link('A')))));
    EXPECT_THAT(single('C'), HasSubstr(link('C')));
    EXPECT_THAT(single('A'), Not(HasSubstr(link('A'))));
    submit("alice", R"("action":"delete_stay","id":"A")");
    submit("alice", R"("action":"delete_patient","id":"A")");
    create("patient", R"("id":"A","name":"Carol","account":")" + wallet("carol") + '"');
    EXPECT_THAT(read("carol", list) + single('A'), Not(HasSubstr(link('A'))));
}

TEST_F(NarrowReading, a_certificate_stays_closed_to_the_person_to_whom_its_record_is_corrected) {
    submit("founder", R"("action":"set_stay_site","url":"https://a.example","name":"A")");
    const auto certify = [&](char mark) {
        const auto link = std::string(22, mark) + '.' + std::string(43, 'A');
        submit("alice", fmt::format(R"("action":"certify_stay","id":"urn:uuid:{:036}",)"
                                    R"("record":"A","link":"{}","shows":"{}")",
                                    int{mark}, link, std::string(64, 'a')));
        return link;
    };
    const auto of_ada = certify('A');
    update("stay", "A", R"("patient":"C","ward":"W")");
    const auto of_cleo = certify('C');
    const auto* list = "private/stays_certificates";
    EXPECT_THAT(read("carol", list), testing::AllOf(HasSubstr(of_cleo), Not(HasSubstr(of_ada))));
    EXPECT_THAT(read("carol", fmt::format("{}?key=urn:uuid:{:036}", list, int{'A'})),
                Not(HasSubstr(of_ada)));
    update("stay", "A", R"("patient":"A","ward":"W")");
    update("patient", "A", R"("account":")" + wallet("carol") + '"');
    EXPECT_THAT(read("carol", list), testing::AllOf(HasSubstr(of_ada), Not(HasSubstr(of_cleo))));
}

TEST_F(NarrowReading, a_view_finds_revoked_wallets_and_waits_only_for_its_roles) {
    EXPECT_THAT(read("alice", "records/wards?view=Orphans"), HasSubstr(R"("records":[])"));
    submit("founder", R"("action":"revoke_wallet","wallet":")" + wallet("dave") + '"');
    EXPECT_THAT(read("alice", "records/wards?view=Orphans"), HasSubstr(R"("key":"X")"));
    EXPECT_THAT(read("alice", "attention/views"), HasSubstr(R"("count":1)"));
    EXPECT_THAT(read("bob", "attention/views"), Not(HasSubstr("Orphans")));
}

/// Dave is the only one who is not staff.
struct OwnedNarrowReading : NarrowReading {
    OwnedNarrowReading() : NarrowReading{true} {}
};

TEST_F(OwnedNarrowReading, a_row_of_an_outsider_opens_no_record) {
    create("stay", R"("id":"B","patient":"C","ward":"W")", "dave");
    update("stay", "C", R"("patient":"C","ward":"W")", "dave");
    EXPECT_EQ(opened("bob"), "A");
    create("stay", R"("id":"D","patient":"C","ward":"W")");
    EXPECT_EQ(opened("bob"), "AC");
}

}  // namespace

}  // namespace api
