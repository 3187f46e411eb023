// SPDX-License-Identifier: Apache-2.0
#include "design/json/edit_json.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <variant>

#include "client/errors.hpp"

namespace design {

namespace {

Change parse_written_change(const std::string& members) {
    return parse_edit(base::parse_json('{' + members + '}').value()).change;
}

TEST(EditJson, a_verb_ignores_the_members_of_others_unless_they_have_the_wrong_type) {
    const std::string removal = R"("verb":"remove","member":"fee",)";
    EXPECT_EQ(std::get<RemoveColumn>(parse_written_change(removal + R"("sort":"x")")).column,
              "fee");
    for (const char* wrong : {R"("sort":1)", R"("type":"colour")", R"("decimals":-1)", R"("to":[])",
                              R"("where":[{"days":"1"}])", R"("formula":{"op":"+"})",
                              R"("sign":{"locks":1})", R"("characters":"9")", R"("unknown":1)"})
        EXPECT_THROW(parse_written_change(removal + wrong), client::RefusedError) << wrong;
    EXPECT_THROW(parse_written_change(R"("verb":"drop")"), client::RefusedError);
}

TEST(EditJson, a_condition_has_one_text_or_a_list_or_a_truth_value) {
    using registers::Condition;
    using registers::Operator;
    const auto change = parse_written_change(R"("verb":"add_check","where":[
        {"member":"a","op":"not_empty"}, {"member":"a","op":"eq","values":["1"]},
        {"member":"a","op":"in","values":["1"]}])");
    EXPECT_THAT(std::get<AddCheck>(change).where,
                testing::ElementsAre(Condition{"a", Operator::empty, false},
                                     Condition{"a", Operator::eq, "1"},
                                     Condition{"a", Operator::in, base::Json::Array{"1"}}));
}

}  // namespace

}  // namespace design
