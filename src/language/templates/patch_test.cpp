// SPDX-License-Identifier: Apache-2.0
#include "templates/patch.hpp"

#include <gtest/gtest.h>

#include <set>
#include <sstream>

#include "templates/catalog.hpp"
#include "tests/source_tree.hpp"

namespace templates {

namespace {

TEST(Patch, deletes_and_adds_lines) {
    EXPECT_EQ(apply_patch("a\nb\nc\n", ""), "a\nb\nc\n");
    EXPECT_EQ(apply_patch("a\nb\nc\n", "a0 1\nd1 1\nd2 1\na2 2\nx\ny\n"), "d1 1\na\nx\ny\nc\n");
    EXPECT_EQ(apply_patch("a\nb", "d2 1\na2 1\nc"), "a\nc");
}

TEST(Patch, is_refused_if_it_does_not_fit) {
    for (const char* patch : {"d0 1\n", "d2 2\n", "a3 1\nx\n", "a1 2\nx\n", "d2 1\nd1 1\n",
                              "c1 1\n", "d1\n", "--- a\n"})
        EXPECT_EQ(apply_patch("a\nb\n", patch), std::nullopt) << patch;
}

std::set<std::string> read_released_sources() {
    std::set<std::string> sources;
    for (const std::string release : {"80572ac", "347afac"}) {
        std::istringstream lines{source_tree::read("tests/released/" + release + "/sources.jsonl")};
        for (std::string line; std::getline(lines, line);)
            sources.insert(*base::parse_json(line)->find("source")->string());
    }
    return sources;
}

TEST(Patch, of_each_upgrade_gives_a_released_source) {
    const auto released = read_released_sources();
    int count = 0;
    for (const auto& origin : list_built_in())
        for (const auto& upgrade : origin.upgrades) {
            ++count;
            EXPECT_TRUE(released.contains(upgrade.earlier_source))
                << "The patch of " << origin.name << " for the upgrade to " << upgrade.new_action
                << " gives no released source. Write the newest patch again, as "
                   "contracts/README.md says.";
        }
    EXPECT_GE(count, 2);
    EXPECT_TRUE(released.contains(make_campus_version_2()));
}

}  // namespace

}  // namespace templates
