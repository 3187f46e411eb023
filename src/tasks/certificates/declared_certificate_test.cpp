// SPDX-License-Identifier: Apache-2.0
#include "certificates/declared_certificate.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <zlib.h>

#include "base/base64url.hpp"
#include "certificates/sites.hpp"
#include "certificates/status_list.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "contract/file_schema.hpp"
#include "lang/compiler.hpp"
#include "registers/differences/certificate_difference.hpp"
#include "registers/parser/parser.hpp"
#include "tests/support/temporary_folder.hpp"

namespace certificates {

using base::Json;

namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::ThrowsMessage;

constexpr const char* kToolCertificate = R"(certificate "Tool" for tools {
    show code, maker.title, report; while last >= today - 1 day && size in [1, 2]; issue by clerk;
})";

Json json_of(const std::string& text) { return base::parse_json(text).value(); }

registers::SharedRegister describe_tools(const std::string& certificate) {
    const auto compiled = lang::compile(R"(contract lab;
collection makers { key id: string(1..9); title: private string was name; create; }
collection tools owned {
    key id: string(1..9); maker?: ref makers; code?: private int; size: int; last: date;
    report?: private file(1 MB); create;
})" + certificate);
    return registers::parse_register(compiled.value());
}

DeclaredCertificate declare_tool() { return {describe_tools(kToolCertificate), "tools"}; }

const std::string kSealed = R"([{"...":")" + std::string(43, 'A') + R"("}])";
const Json kIssuedTool = json_of(R"({"record":"T1","members":["code","maker.name","report"]})");

TEST(DeclaredCertificate, shows_a_renamed_member_and_a_file_without_its_key) {
    const auto secret = R"({"maker":"M1","code":[],"report":{"@file":"r","size":1,"secret":)";
    const SourceRecords records{
        {{"tools", "T1"},
         {"T1", json_of(secret + kSealed + "}}"),
          registers::Row{json_of(
              secret + std::string{R"({"key":"k","name":"a.pdf","sha256":"h","type":"t"}}})"})}}},
        {{"makers", "M1"},
         {"M1", json_of(R"({"title":)" + kSealed + '}'),
          registers::Row{json_of(R"({"title":"Acme"})")}}}};
    const auto content = declare_tool().show(kIssuedTool, records);
    EXPECT_EQ(content.values,
              json_of(R"({"maker.name":"Acme","report":{"name":"a.pdf","sha256":"h"}})"));
    EXPECT_THAT(content.sources.at({"tools", "T1"}), IsEmpty());
    EXPECT_THAT(content.sources.at({"makers", "M1"}), ElementsAre(std::string(43, 'A')));
    EXPECT_NE(declare_tool().show(kIssuedTool, {}).hash(), content.hash());
}

TEST(DeclaredCertificate, finds_the_key_of_a_public_file_at_any_depth) {
    EXPECT_TRUE(has_file_key(json_of(R"({"a":[{"b":{"@file":"r","key":"k"}}]})")));
    EXPECT_FALSE(has_file_key(contract::make_file_schema({.bytes_max = 1})));
    EXPECT_FALSE(has_file_key(json_of(R"({"key":"k","a":{"@file":"r","name":"key"}})")));
}

TEST(DeclaredCertificate, turns_its_condition_into_filters) {
    std::vector<std::string> filters;
    for (const auto& one : declare_tool().conditions({2 * 86'400 + 5}))
        filters.push_back(
            fmt::format("{} {} {}", name_operator(one.op), one.column, one.write_value()));
    EXPECT_THAT(filters, ElementsAre("ge last 1970-01-02", "in size [1,2]"));
}

TEST(DeclaredCertificate, is_signed_only_by_issuers_and_publishers_of_the_owner) {
    const auto may_sign = [](const char* wallet) {
        return declare_tool().may_sign(json_of(wallet), "alpha");
    };
    EXPECT_TRUE(may_sign(R"({"organisation":"alpha","roles":["clerk"]})"));
    EXPECT_TRUE(may_sign(R"({"organisation":"alpha","roles":["publisher"]})"));
    EXPECT_FALSE(may_sign(R"({"organisation":"alpha","roles":["admin"]})"));
    EXPECT_FALSE(may_sign(R"({"organisation":"beta","roles":["clerk"]})"));
    EXPECT_FALSE(may_sign(R"({"organisation":"alpha","roles":["clerk"],"revoked":1})"));
}

TEST(DeclaredCertificate, reads_any_description) {
    for (const char* junk : {"null", "7", "[1,[]]", R"({"where":[3],"roles":{},"title":[]})"}) {
        auto entry = Json::object();
        for (const char* part : {"certificate", "schema", "was", "singular"})
            entry.set(part, json_of(junk));
        const DeclaredCertificate declared{
            registers::parse_register(
                Json::object({{"collections", Json::object({{"tools", entry}})}})),
            "tools"};
        const auto tool = json_of(R"({"code":1,"maker":"M1"})");
        EXPECT_EQ(
            declared.show(kIssuedTool, {{{"tools", "T1"}, {"T1", tool, registers::Row{tool}}}})
                .values,
            json_of(R"({"code":1})"));
        EXPECT_EQ(declared.title() + declared.singular(), "");
        EXPECT_LE(declared.conditions({0}).size(), 1U);
    }
}

TEST(DeclaredCertificate, can_be_added_and_changed_but_not_removed) {
    const auto compare = [](const std::string& before, const std::string& after) {
        registers::ContractDifference result;
        registers::describe_certificate_changes(*describe_tools(before), *describe_tools(after),
                                                result);
        return result;
    };
    EXPECT_THAT(list_english(compare(kToolCertificate, kToolCertificate).sentences), IsEmpty());
    EXPECT_THAT(list_english(compare("", kToolCertificate).sentences),
                ElementsAre(HasSubstr("is new. It shows code, maker.title, report")));
    const auto changed =
        compare(kToolCertificate, R"(certificate "Tool" for tools { show id; issue by clerk; })");
    EXPECT_THAT(list_english(changed.sentences),
                ElementsAre(HasSubstr("shows id."), HasSubstr("`while`")));
    EXPECT_THAT(list_english(changed.obstacles), IsEmpty());
    EXPECT_THAT(list_english(compare(kToolCertificate, "").obstacles),
                ElementsAre(HasSubstr("is missing")));
}

TEST(StatusList, has_the_first_index_in_the_lowest_bits_and_refuses_unknown_ones) {
    const auto list = describe_statuses(
        {{0, TokenStatus::valid}, {1, TokenStatus::suspended}, {4'099, TokenStatus::valid}});
    const auto text = base::base64url_decode(client::text_of(list, "lst")).value();
    const std::vector<Bytef> compressed{text.begin(), text.end()};
    std::vector<Bytef> bytes(4'096);
    uLongf size = bytes.size();
    ASSERT_EQ(uncompress(bytes.data(), &size, compressed.data(), compressed.size()), Z_OK);
    bytes.resize(size);
    std::vector<Bytef> expected(2'048, 0b01'01'01'01);
    expected[0] = 0b01'01'10'00;
    expected[1'024] = 0b00'01'01'01;
    EXPECT_EQ(bytes, expected);
}

TEST(Sites, share_a_directory_only_if_they_have_one_address_and_one_organisation) {
    const auto site = [](const char* address, const char* organisation) {
        return Site{{}, Json::object({{"url", address}}), "", "", organisation};
    };
    const std::vector sites{site("https://a", ""), site("https://b", ""),
                            site("https://b", "beta")};
    const TemporaryFolder folder;
    SiteDirectory directory{folder.path(), "network"};
    const auto choose = [&] { return choose_sites(sites, "", directory).size(); };
    EXPECT_THAT(choose, ThrowsMessage<client::UsageError>(HasSubstr("https://a or https://b")));
    EXPECT_EQ(choose_sites(sites, "https://a/", directory).size(), 1U);
    directory.write("site.json", R"({"url":"https://b","organisation":"beta"})");
    EXPECT_EQ(choose(), 2U);
    directory.write("site.json", R"({"url":"https://b","organisation":"alpha"})");
    EXPECT_THAT(choose, ThrowsMessage<client::UsageError>(HasSubstr("alpha")));
}

}  // namespace

}  // namespace certificates
