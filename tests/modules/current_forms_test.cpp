// SPDX-License-Identifier: Apache-2.0
// functional/records/current_forms.py gives the same cases to SQL and to the JavaScript verifier.
#include <gtest/gtest.h>

#include "lang/compiler.hpp"
#include "registers/parser/parser.hpp"
#include "tests/source_tree.hpp"
#include "workbench/session.hpp"

TEST(CurrentForm, is_the_same_in_the_description_and_in_generated_code) {
    using base::Json;
    const auto vectors =
        base::parse_json(source_tree::read("tests/modules/current_forms.json")).value();
    const auto contract = lang::compile(*vectors.find("source")->string()).value();
    const auto lineage = registers::parse_register(contract)->table("things").lineage;
    const auto functions = workbench::make_functions(contract);
    workbench::Session session{contract, functions};
    ASSERT_FALSE(vectors.find("cases")->array()->empty());
    for (const Json& one : *vectors.find("cases")->array()) {
        const Json& stored = *one.find("stored");
        const auto current = base::write_json(*one.find("current"));
        EXPECT_EQ(base::write_json(lineage.current_form(stored)), current);
        const auto& id = *stored.find("id")->string();
        session.records.apply({{{"things", id}, base::write_json(stored)}});
        const auto made = session.call({"copy", Json::object({{"id", id}}), "ann", "", {}});
        EXPECT_EQ(session.records.get({"copies", id}), current) << made.report.refusal;
    }
}
