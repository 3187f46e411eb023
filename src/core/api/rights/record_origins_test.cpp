// SPDX-License-Identifier: Apache-2.0
// A writer who mines can submit digests without their values, which an honest node would refuse.
#include "api/rights/record_origins.hpp"

#include <gtest/gtest.h>

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "contract/disclosure.hpp"
#include "registers/parser/parser.hpp"

namespace api {

namespace {

constexpr const char* kOriginsEntry = R"({"singular":"person","removed":["scan"],
    "was":{"born":["birthday"]},"schema":{"properties":{"born":{},"name":{},"notes":{}}}})";

/// Returns the column in which a value of the first version opens.  `@` is its digest, and an empty
/// text is a deletion.  All versions are in one block, so the ledger keeps the value.
std::string find_open_column(const std::vector<std::string>& texts,
                             const std::string& last_actions = "[]") {
    const TableRights columns{std::make_shared<const registers::Table>(
        registers::parse_table("people", base::parse_json(kOriginsEntry).value()))};
    const std::string digest(contract::kDigestLength, 'A');
    RecordEntries writes;
    for (auto text : texts) {
        if (const auto at = text.find('@'); at != std::string::npos)
            text.replace(at, 1, base::write_json(contract::sealed_value(digest)));
        RecordVersion version;
        version.transaction = base::hex(base::sha256(std::to_string(writes.entries.size())));
        if (!text.empty()) version.text = text;
        writes.entries.push_back({version});
    }
    writes.entries.back().version.actions = last_actions;
    const auto column =
        RecordOrigins{columns, writes}.find_column({base::EntryId{base::sha256("0")}, digest});
    return column ? columns.description.columns.at(*column).name : "none";
}

// Threat: value-moved-into-right
TEST(RecordOrigins, keep_a_value_in_its_column) {
    EXPECT_EQ(find_open_column({R"({"birthday":@})", R"({"born":@})", "{}"}), "born");
    EXPECT_EQ(find_open_column({R"({"notes":[{"text":@}]})"}), "notes");
    for (const char* first :
         {R"({"born":@})", R"({"notes":[{"text":@}]})", R"({"scan":{"key":@}})"}) {
        EXPECT_EQ(find_open_column({first, R"({"name":@})"}), "none") << first;
        EXPECT_EQ(find_open_column({first, "{}", R"({"name":@})"}), "none") << first;
    }
}

// Threat: value-moved-into-right
TEST(RecordOrigins, end_at_a_creation_with_the_old_digests) {
    const std::string text = R"({"name":@})";
    EXPECT_EQ(find_open_column({text, text}, R"([{"name":"update_person"}])"), "name");
    EXPECT_EQ(find_open_column({text, "", text}), "none");
    for (const char* actions : {R"([{"name":"delete_member"},{"name":"create_member"}])",
                                R"([{"name":"expel"},{"name":"create_person"}])"})
        EXPECT_EQ(find_open_column({text, text}, actions), "none") << actions;
}

}  // namespace

}  // namespace api
