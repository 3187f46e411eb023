// SPDX-License-Identifier: Apache-2.0
#include "oidc/claims.hpp"

#include "oidc/oidc_fixture.hpp"

namespace oidc {
namespace {

using enum Failure::Kind;
using testing::ElementsAre;
using testing::IsEmpty;

struct Claims : testing::Test {
    Settings settings = make_settings();

    [[nodiscard]] Result<Account> read(std::string_view changes) const {
        return read_account(make_claims(changes), settings);
    }
    [[nodiscard]] std::vector<std::string> roles(std::string_view changes) const {
        return read(changes).value().roles;
    }
};

TEST_F(Claims, groups_add_their_roles_to_the_default_ones) {
    EXPECT_THAT(roles(R"({"groups":["other","Clerks"]})"), IsEmpty());
    EXPECT_THAT(roles(R"({"groups":null})"), IsEmpty());
    settings.default_roles = {"member"};
    EXPECT_THAT(roles(R"({"groups":["audit","clerks",null]})"),
                ElementsAre("clerk", "member", "reader"));
    EXPECT_THAT(roles(R"({"groups":"audit"})"), ElementsAre("member", "reader"));
    EXPECT_THAT(roles(R"({"groups":{"audit":{}}})"), ElementsAre("member", "reader"));
    for (int number = 0; number < 318; ++number)
        settings.default_roles.insert("r" + std::to_string(number));
    EXPECT_THAT(read("{}"), FailsWith(refused, "321 roles"));
}

TEST_F(Claims, the_key_of_a_record_names_the_wallet) {
    const auto person = read("{}").value().name;
    settings.record_claim = "number";
    EXPECT_EQ(read(R"({"number":4711})").value().name, "4711");
    EXPECT_EQ(read(R"({"number":["S1"],"name":null})").value().record, "S1");
    EXPECT_EQ(read(R"({"number":""})").value().name, person);
    EXPECT_THAT(read("{}").value().record, IsEmpty());
    EXPECT_THAT(read(R"({"number":["S1","S2"]})"), FailsWith(refused, "one record"));
    EXPECT_THAT(read(R"({"number":"S1 "})"), FailsWith(refused, "one record"));
    EXPECT_THAT(read(R"({"number":")" + std::string(65, '1') + "\"}"),
                FailsWith(refused, "1 to 64"));
}

TEST_F(Claims, only_the_setting_splits_a_text_and_nothing_splits_the_items_of_a_list) {
    EXPECT_THAT(roles(R"({"groups":"former audit"})"), IsEmpty());
    settings.required_claims = {{"affiliation", {"member"}}};
    const auto* joined = R"({"groups":"clerks  audit ","affiliation":"student member"})";
    EXPECT_THAT(read(joined), FailsWith(refused, "required value"));
    settings.splits_claims = true;
    EXPECT_THAT(roles(joined), ElementsAre("clerk", "reader"));
    EXPECT_THAT(roles(R"({"groups":["former audit"],"affiliation":"member"})"), IsEmpty());
    EXPECT_EQ(read(R"({"name":"Anna Berg","affiliation":"member"})").value().name, "Anna Berg");
}

TEST_F(Claims, only_a_value_with_the_whole_prefix_gives_a_record) {
    const std::string own = "urn:schac:personalUniqueCode:de:uni.example:Matrikelnummer:";
    const std::string other = "urn:schac:personalUniqueCode:de:other.example:Matrikelnummer:7";
    const auto read_text = [&](const std::string& value) {
        return read(R"({"code":")" + value + "\"}");
    };
    settings.record_claim = "code";
    settings.record_prefix = own;
    EXPECT_EQ(read_text(own + "0012345").value().name, "0012345");
    EXPECT_EQ(read(R"({"code":[")" + other + R"(",")" + own + R"(1"]})").value().record, "1");
    for (const auto& value : {other, std::string{"7"}, 'x' + own + '7'})
        EXPECT_THAT(read_text(value).value().record, IsEmpty()) << value;
    EXPECT_THAT(read_text(own), FailsWith(refused, "one record"));
    EXPECT_THAT(read_text(own + "1 urn:a:b"), FailsWith(refused, "sign_on_split_claims"));
    settings.splits_claims = true;
    EXPECT_EQ(read_text(other + ' ' + own + "1 urn:a:b").value().record, "1");
    EXPECT_THAT(read_text(own + "1 " + own + '2'), FailsWith(refused, "one record"));
    settings.record_prefix.clear();
    EXPECT_THAT(read_text("1 2"), FailsWith(refused, "one record"));
}

TEST_F(Claims, a_path_can_have_names_with_dots) {
    settings.groups_claim = "resource_access.ledger.example.org.roles";
    const auto claims =
        make_claims(R"({"resource_access":{"ledger":1,"ledger.example.org":{"roles":["audit"]}}})");
    EXPECT_THAT(read_account(keep_used_claims(claims, settings), settings).value().roles,
                ElementsAre("reader"));
    EXPECT_EQ(keep_used_claims(claims, settings).members()->size(), 3U);
    settings.groups_claim = "https://example.org/roles";
    EXPECT_THAT(roles(R"({"https://example.org/roles":["audit"]})"), ElementsAre("reader"));
}

TEST_F(Claims, groups_that_were_left_out_are_never_taken_for_none) {
    settings.default_roles = {"member"};
    const auto* overage = R"({"groups":null,"_claim_names":{"groups":"src1"},"roles":["audit"]})";
    EXPECT_THAT(read(overage), FailsWith(refused, "more than 200"));
    EXPECT_THAT(read(R"({"groups":null,"hasgroups":true})"), FailsWith(refused, "more than 200"));
    settings.groups_claim = "roles";
    EXPECT_THAT(roles(overage), ElementsAre("member", "reader"));
}

TEST_F(Claims, each_required_claim_needs_one_of_its_values) {
    settings.required_claims = {{"hd", {"a.org", "b.org"}}, {"email_verified", {"true"}}};
    EXPECT_TRUE(read(R"({"hd":"b.org","email_verified":true})"));
    EXPECT_THAT(read(R"({"hd":"c.org","email_verified":true})"), FailsWith(refused, "\"hd\""));
    EXPECT_THAT(read(R"({"email_verified":true})"), FailsWith(refused, "\"hd\""));
    EXPECT_THAT(read(R"({"hd":"a.org","email_verified":false})"), FailsWith(refused, "verified"));
}

TEST_F(Claims, an_id_keeps_each_digit_and_is_never_repaired) {
    settings.id_claim = "uid";
    EXPECT_EQ(read(R"({"uid":108123456789012345678})").value().id, "108123456789012345678");
    EXPECT_EQ(read(R"({"uid":[42]})").value().id, "42");
    for (const auto& value : std::vector<std::string>{"null", "true", R"("a\nb")", "[1,2]", "{}",
                                                      '"' + std::string(256, 'a') + '"'})
        EXPECT_THAT(read(R"({"uid":)" + value + '}'), FailsWith(refused, "account's id")) << value;
}

TEST_F(Claims, any_text_becomes_a_valid_name_and_no_other_claim_replaces_it) {
    const auto name = [&](const std::string& value) {
        return read(R"({"name":")" + value + "\"}").value().name;
    };
    EXPECT_EQ(name(R"( Jürgen\u0000\n \u202eMüller\u00a0)"), "Jürgen Müller");
    EXPECT_EQ(name(std::string(63, 'a') + "😀b"), std::string(63, 'a') + "😀");
    EXPECT_EQ(name(std::string(63, 'a') + " b"), std::string(63, 'a'));
    EXPECT_THAT(read(R"({"name":"\u200b\t"})"), FailsWith(refused, "names its wallet"));
    settings.name_claim = "employee_id";
    EXPECT_EQ(read(R"({"employee_id":4711})").value().name, "4711");
    EXPECT_THAT(read("{}"), FailsWith(refused, "\"employee_id\""));
}

}  // namespace
}  // namespace oidc
