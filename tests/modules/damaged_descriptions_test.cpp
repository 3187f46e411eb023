// SPDX-License-Identifier: Apache-2.0
// No damaged description opens or publishes more than it did in the commit 300bb13.
//
// damaged_descriptions.txt has what the readers of that release have granted, in the words of
// `list_grants`.  A line `grant TEXT` gives a grant its number, from 0 on.  A line `case N…` says
// that the Nth contract has the grants with the further numbers.  Without such a line, a contract
// has those of the sound one, which is case 0.
#include "tests/modules/damaged_descriptions.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <set>
#include <sstream>

#include "api/records/record_filters.hpp"
#include "registers/parser/parser.hpp"
#include "registers/register_json.hpp"
#include "tests/keys/test_keys.hpp"
#include "tests/source_tree.hpp"

namespace damaged_descriptions {

namespace {

using Grants = std::set<std::string>;

/// Returns nullopt if no record can meet the conditions.
std::optional<std::string> name_rows(const registers::Conditions& where) {
    static const ledger::Wallet kCaller{{}, "alice", test_keys::signer("alice")->key(), {}, {}};
    const auto bound = api::bind_conditions(where, {20'000, kCaller});
    if (!bound) return std::nullopt;
    std::multiset<std::string> terms;
    for (const auto& one : *bound)
        terms.insert(fmt::format("{} {} {}", one.column, registers::name_operator(one.op),
                                 one.write_value()));
    return fmt::format("[{}]", fmt::join(terms, ", "));
}

void add_table_grants(const registers::Table& table, Grants& grants) {
    if (!table.is_for_owner()) grants.insert("any organisation reads " + table.name);
    for (const auto& name : table.rights.reached)
        grants.insert(fmt::format("a right may test {}.{}", table.name, name));
    for (const auto& column : table.columns) {
        if (!column.has_private_part())
            grants.insert(fmt::format("{}.{} is public", table.name, column.name));
        for (const auto& right : table.rights.reads)
            if (const auto rows = name_rows(right.where); rows && right.covers(column.name))
                for (const auto& role : right.roles)
                    grants.insert(
                        fmt::format("{} reads {}.{} {}", role, table.name, column.name, *rows));
    }
}

Grants list_grants(const registers::Register& parsed) {
    Grants grants;
    for (const auto& table : parsed.tables) add_table_grants(table, grants);
    for (const auto& view : parsed.published_views)
        if (const auto rows = name_rows(view.where)) {
            for (const auto& column : view.columns)
                grants.insert(fmt::format("anybody sees {}.{} {}", view.collection, column, *rows));
            for (const auto& column : view.shown_inputs)
                grants.insert(fmt::format("a view opens {}.{}", view.collection, column));
        }
    for (const auto& form : parsed.forms)
        for (const auto& column : form.columns)
            grants.insert(fmt::format("anybody sends {}.{}", form.collection, column));
    return grants;
}

std::map<int, Grants> read_released_grants() {
    std::vector<std::string> numbered;
    std::map<int, Grants> cases;
    std::istringstream lines{source_tree::read("tests/modules/damaged_descriptions.txt")};
    for (std::string line; std::getline(lines, line);) {
        std::istringstream rest{line.substr(line.find(' ') + 1)};
        if (line.starts_with("grant ")) {
            numbered.push_back(rest.str());
        } else if (int number = 0; rest >> number) {
            auto& grants = cases[number];
            for (std::size_t grant = 0; rest >> grant;) grants.insert(numbered.at(grant));
        }
    }
    return cases;
}

}  // namespace

TEST(DamagedDescriptions, open_and_publish_no_more_than_in_release_0_6_0) {
    const auto released = read_released_grants();
    int number = 0;
    for_each([&](const Json& contract) {
        const auto parsed = registers::parse_register(contract);
        const auto grants = list_grants(*parsed);
        const auto& allowed = released.at(released.contains(number) ? number : 0);
        if (number == 0) {
            EXPECT_EQ(grants, allowed);
        }
        EXPECT_TRUE(std::ranges::includes(allowed, grants))
            << "case " << number << ": " << testing::PrintToString(grants) << '\n'
            << base::write_json(contract);
        // Writing takes longer than parsing.  This step meets each kind of damage in turn.
        if (number % 7 == 0) {
            EXPECT_NE(registers::write_register(*parsed, "de").find("tables"), nullptr);
        }
        ++number;
    });
    EXPECT_GT(number, released.rbegin()->first);
}

}  // namespace damaged_descriptions
