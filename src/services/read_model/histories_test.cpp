// SPDX-License-Identifier: Apache-2.0
#include "read_model/histories.hpp"

#include <gtest/gtest.h>

#include <string>

#include "read_model/records_fixture.hpp"

namespace read_model {

TEST(VersionPatch, is_used_only_if_the_view_gives_exactly_the_text_back) {
    RecordsFixture records{"null"};
    auto& database = records.database;
    const auto write = [](const std::string& members) {
        return '{' + members + R"(,"z":")" + std::string(300, 'z') + R"("})";
    };
    records.put("A", write(R"("a":1,"c":{"x":1})"));
    for (int position = 2;
         const char* value : {"2", R"("\"é\n\u001f")", R"([{"b":null}])", "9007199254740991"}) {
        const auto text = write(R"("a":)" + std::string{value} + R"(,"c":{"x":1})");
        const auto patch = make_version_patch(database, kRecordsPerCollection, text).value();
        EXPECT_EQ(patch.text, R"({"a":)" + std::string{value} + '}');
        database.run("INSERT INTO stored_versions VALUES (NULL, ?, ?, NULL, ?, ?)",
                     {kRecordsPerCollection, position++, patch.text, patch.base});
        EXPECT_EQ(database.find_integer("SELECT value = ? FROM current", {text}), 1) << value;
    }
    for (const char* members : {R"("a":null,"c":{"x":1})", R"("a":1,"b":2,"c":{"x":1})",
                                R"("a":1,"c":{"y":1})", R"("a":1)"})
        EXPECT_FALSE(
            make_version_patch(database, kRecordsPerCollection, write(members)).has_value())
            << members;
}

}  // namespace read_model
