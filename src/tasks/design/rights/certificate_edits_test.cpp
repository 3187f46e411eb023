// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "design/file_survey.hpp"
#include "design/json/edit_json.hpp"
#include "design/source_edits.hpp"
#include "lang/compiler.hpp"
#include "tables/remark.hpp"

namespace design {

namespace {

using testing::HasSubstr;

struct CertifiedLicences : testing::Test {
    void SetUp() override {
        change("licences", R"("verb":"set_certificate","value":"A \"licence\"","roles":["clerk"],
            "columns":["no","holder.name","trade"],"member":"ends",
            "where":[{"member":"granted","op":"not_empty"}])");
    }

    void change(const std::string& table, const std::string& members) {
        const auto json = R"({"collection":")" + table + "\"," + members + '}';
        source = edit_source(source, std::vector{parse_edit(base::parse_json(json).value())});
        const auto compiled = lang::compile(source);
        EXPECT_TRUE(compiled) << compiled.error()[0].message << '\n' << source;
    }

    std::string refusal_of(const std::string& table, const std::string& members) try {
        change(table, members);
        return "";
    } catch (const tables::ImportError& error) {
        return error.what();
    }

    std::string source = R"(contract office version 1;
collection holders { key id: string(1..9); name?: private string(1..9) was who; create by clerk; }
collection licences {
    key no: number;
    holder?: ref holders;
    name?: string(1..9);
    trade?: private string(1..9);
    ends?: date;
    create, update by clerk;
    sign granted "Granted" by chief;
}
)";
};

TEST_F(CertifiedLicences, follow_renamed_columns) {
    change("holders", R"("verb":"rename","member":"name","label":"Full name")");
    change("licences", R"("verb":"rename","member":"holder","label":"Trader")");
    change("licences", R"("verb":"rename","member":"ends","label":"Last day")");
    EXPECT_THAT(source, HasSubstr(R"(certificate "A \"licence\"" for licences {
    show no, trader.full_name, trade;
    while exists(granted);
    until last_day;
    issue by clerk;
})"));
}

TEST_F(CertifiedLicences, keep_their_table_and_the_columns_that_they_use) {
    const auto is_used = HasSubstr("A certificate uses this column");
    EXPECT_THAT(refusal_of("holders", R"("verb":"remove","member":"name")"), is_used);
    EXPECT_THAT(refusal_of("licences", R"("verb":"remove","member":"ends")"), is_used);
    EXPECT_THAT(
        refusal_of("licences", R"("verb":"convert","member":"trade","type":"int","label":"Old")"),
        is_used);
    EXPECT_THAT(refusal_of("licences", R"("verb":"close_collection")"),
                HasSubstr("has a certificate"));
    change("licences", R"("verb":"remove","member":"name")");
    change("licences", R"("verb":"set_certificate","value":"L","roles":["a"],"columns":["no"])");
    change("holders", R"("verb":"remove","member":"name")");
}

TEST_F(CertifiedLicences, take_no_source_from_the_user) {
    const auto refusal = [this](const std::string& members) {
        return refusal_of("holders", R"("verb":"set_certificate",)" + members);
    };
    EXPECT_THAT(refusal(R"("value":"H","roles":["a"])"), HasSubstr("needs a column"));
    EXPECT_THAT(refusal(R"("value":"H","roles":["a, b"],"columns":["id"])"), HasSubstr("role"));
    EXPECT_NE(refusal(R"("value":"H","roles":["a"],"columns":["id, name"])"), "");
    EXPECT_THAT(refusal(R"("value":"A \"licence\"","roles":["a"],"columns":["id"])"),
                HasSubstr("has this title"));
}

}  // namespace

}  // namespace design
