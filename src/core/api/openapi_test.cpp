// SPDX-License-Identifier: Apache-2.0
// tests/foreign/openapi_valid.py checks the document itself, and the functional tests compare the
// answers of nodes with it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

#include "api/built_in_files.hpp"
#include "api/error_pages.hpp"
#include "api/problems.hpp"

namespace api {

using testing::HasSubstr;

TEST(OpenApi, has_an_entry_for_each_endpoint_and_no_others) {
    auto entries = *base::parse_json(built_in_files().at("operations.json"));
    for (const auto& endpoint : endpoints()) {
        const auto name = std::string{endpoint.method} + ' ' + std::string{endpoint.path};
        const auto* entry = entries.find(name);
        ASSERT_NE(entry, nullptr) << "Add " << name << " to src/core/api/openapi/operations.json.";
        EXPECT_TRUE(base::has_members(*entry, {"id", "response"},
                                      {"body", "others", "parameters", "status", "type"}))
            << name;
        EXPECT_EQ(entry->find("body") != nullptr, endpoint.method == "POST") << name;
        entries.erase(name);
    }
    EXPECT_EQ(base::write_json(entries), "{}") << "These entries have no endpoint.";
}

TEST(ErrorPages, explain_each_code_and_no_others) {
    std::set<std::string_view> codes;
    for (const auto& type : list_problem_types()) {
        EXPECT_TRUE(codes.insert(type.code).second) << "Two errors have the code " << type.code;
        ASSERT_TRUE(error_pages().contains(type.code))
            << "Add " << type.code << " to docs/ERRORS.md.";
        const std::string page{error_pages().at(type.code)};
        EXPECT_THAT(page, HasSubstr("Status " + std::to_string(type.status)));
        EXPECT_THAT(page, HasSubstr("\nWhat to do: "));
    }
    for (const auto& [code, page] : error_pages()) EXPECT_TRUE(codes.contains(code)) << code;
    for (const auto& rule : base::all_rules())
        EXPECT_THAT(std::string{error_pages().at(rule.name)},
                    HasSubstr("rule " + std::string{rule.number} + ". " + std::string{rule.text}))
            << "Run scripts/reference_pages.py.";
}

TEST(Problems, have_a_code_and_refer_to_its_page) {
    EXPECT_EQ(problem(404, "Not Found", "\xFF").body,
              R"({"code":"not_found","detail":"?","status":404,"title":"Not Found",)"
              R"("type":"/v1/errors/not_found"})"
              "\n");
    EXPECT_THAT(problem(kNotFinal, "").body, HasSubstr(R"("code":"not_final")"));
    EXPECT_THAT(problem(410, "Gone").body, HasSubstr(R"("code":"bad_request")"));
}

}  // namespace api
