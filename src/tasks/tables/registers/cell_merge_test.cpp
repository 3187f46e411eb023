// SPDX-License-Identifier: Apache-2.0
// A clerk edits an export while a colleague edits the register.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <random>
#include <string>
#include <vector>

#include "base/loose_json.hpp"
#include "test_node/test_node.hpp"

namespace tables {

using testing::HasSubstr;

namespace {

struct MergedExport : testing::Test {
    using Cells = std::array<std::string, 3>;
    static constexpr std::array kColumns{"name", "phone", "desk"};

    test_node::TestNode node{
        {.source = R"(contract club version 1;
collection members keep history {
    key id: string(1..9); name?: private string(1..9); phone?: private string(1..9);
    desk?: string(1..9); create, update, delete, erase by clerk;
})",
         .users = {{"alice", {"clerk", "reads_members"}}, {"bob", {"clerk", "reads_members"}}}}};
    const test_node::User& clerk = node.user("alice");
    const test_node::User& colleague = node.user("bob");

    /// A workbook has marks, so its empty private cells need no answer.
    [[nodiscard]] std::vector<ImportRow> merge(const std::string& rows) const {
        return clerk.import_table("members", "id,name,phone,desk,revision\n" + rows, {}, {},
                                  {.force = "empties_private"});
    }
    void save(const std::string& rows) const {
        colleague.import_table("members", "id,name,phone,desk\n" + rows, {}, {},
                               {.allows_revert = true});
    }
    [[nodiscard]] std::string read() const {
        return clerk.export_table("members", {"id", "name", "phone", "desk"});
    }
};

}  // namespace

TEST_F(MergedExport, keeps_the_cell_of_the_colleague_and_saves_that_of_the_clerk) {
    save("M1,Ann,111,a\nM2,Bo,222,b\n");
    save("M1,Ann,333,a\nM2,Bob,222,b\nM81,Cy,444,c\n");
    const auto rows = merge("M1,Anna,111,,1\nM2,Boris,222,b,1\nM81,Di,555,d,\n");
    EXPECT_EQ(rows.at(0).status, RowStatus::corrected);
    const auto& conflict = rows.at(1).conflicts.at(0);
    EXPECT_EQ(
        base::write_json(base::Json::Array{conflict.exported, conflict.present, conflict.given}),
        R"(["Bo","Bob","Boris"])");
    EXPECT_EQ(rows.at(2).fault.value().code, "key_taken");
    EXPECT_THAT(read(), HasSubstr("M1,Anna,333,\nM2,Bob,222,b\nM81,Cy,444,c\n"));
}

TEST_F(MergedExport, empties_a_private_cell_of_a_file_without_marks_only_on_request) {
    save("M1,Ann,111,a\n");
    const auto* row = "M1,Ann,,a,1\n";
    EXPECT_EQ(clerk.import_table("members", std::string{"id,name,phone,desk,revision\n"} + row)
                  .at(0)
                  .fault.value()
                  .code,
              "empties_private");
    EXPECT_EQ(merge(row).at(0).status, RowStatus::corrected);
    EXPECT_THAT(read(), HasSubstr("M1,Ann,,a\n"));
}

TEST_F(MergedExport, an_old_list_brings_back_no_value_and_no_record) {
    save("M1,Ann,111,a\nM2,Bo,222,b\n");
    save("M1,Ann,333,a\n");
    colleague.submit(R"([{"action":"delete_member","id":"M2"}])");
    const auto rows =
        clerk.import_table("members", "id,name,phone,desk\nM1,Ann,111,z\nM2,Bo,222,b\n");
    EXPECT_EQ(rows.at(0).fault.value().code, "earlier_value");
    EXPECT_EQ(rows.at(1).fault.value().code, "was_deleted");
}

TEST_F(MergedExport, agrees_with_a_model_in_random_lives) {
    constexpr int kRecords = 60;
    std::mt19937 dice{121};
    const auto edit = [&dice](Cells cells, bool may_empty) {
        for (auto& cell : cells)
            if (const auto throw_of_die = dice() % 8; throw_of_die < 3)
                cell = std::string{"xyz"[throw_of_die]} + "v";
            else if (throw_of_die == 3 && may_empty)
                cell.clear();
        return cells;
    };
    const auto write = [](int key, const Cells& cells) {
        return fmt::format("M{},{}", 100 + key, fmt::join(cells, ","));
    };
    const Cells base{"xv", "yv", "zv"};
    std::array<std::string, 3> lives;  // the export, and two later states
    std::string file;
    std::string expected;
    for (int key = 0; key < kRecords; ++key) {
        const auto between = edit(base, false);
        const auto present = edit(between, false);
        const auto given = edit(base, true);
        lives[0] += write(key, base) + '\n';
        lives[1] += write(key, between) + '\n';
        lives[2] += write(key, present) + '\n';
        file += write(key, given) + ",1\n";
        auto merged = present;
        bool has_conflict = false;
        for (std::size_t at = 0; at < kColumns.size(); ++at) {
            if (given[at] != base[at]) merged[at] = given[at];
            has_conflict |= merged[at] != present[at] && present[at] != base[at];
        }
        expected += write(key, has_conflict ? present : merged) + '\n';
    }
    for (const auto& rows : lives) save(rows);
    static_cast<void>(merge(file));
    EXPECT_THAT(read(), testing::EndsWith(expected));
}

}  // namespace tables
