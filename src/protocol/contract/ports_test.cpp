// SPDX-License-Identifier: Apache-2.0
// Each port by itself, and the lists of ports.
#include <set>
#include <sstream>

#include <gtest/gtest.h>

#include "contract/ports_fixture.hpp"
#include "tests/source_tree.hpp"

namespace contract {

namespace {

/// The row of the table in SPEC 7.
std::string specification_row(const PortRow& row) {
    const auto charged = [&] {
        switch (row.price.charged_bytes) {
            case ChargedBytes::none: return "";
            case ChargedBytes::text_v: return "text v";
            case ChargedBytes::text_x: return "text X";
            case ChargedBytes::size_xv: return "X, v";
            case ChargedBytes::size_xv_text_y: return "X, v, text Y";
            case ChargedBytes::written_v: return "written v";
            case ChargedBytes::written_v_text_x: return "written v, text X";
            case ChargedBytes::written_record: return "written record";
        }
        return "";
    };
    return "| " + std::to_string(static_cast<std::int64_t>(row.port)) + " | `" +
           std::string{row.name} + "` | " + (row.readable() ? "yes" : "") + " | " +
           (row.writable() ? "yes" : "") + " | " + std::to_string(row.price.fixed) + " | " +
           std::to_string(row.price.per_8_bytes) + " | " + charged() + " | " +
           std::string{row.description} +
           (row.first_list > 1 ? " (from list " + std::to_string(row.first_list) + " on)" : "") +
           " |";
}

}  // namespace

TEST(Ports, have_the_expected_results) {
    for (const auto& c : all_port_cases()) EXPECT_EQ(result_text(c.moves), c.expected) << c.name;
}

TEST(Ports, trap_on_invalid_operands) {
    for (const auto& cases : {context_port_traps(), number_port_traps(), value_port_traps(),
                              record_port_traps(), format_port_traps(), trail_port_traps()})
        for (const auto& c : cases) {
            const auto result = run(c.moves);
            EXPECT_EQ(result.status, Status::trapped) << c.name;
            EXPECT_TRUE(result.trap.contains(c.expected)) << c.name << ": " << result.trap;
            const auto last_move = static_cast<std::int64_t>(c.moves.size() - 1);
            EXPECT_EQ(result.pc, 3 * last_move) << c.name;
        }
}

TEST(Ports, accept_the_longest_key_and_reason) {
    EXPECT_EQ(run(put_at("notes", kLongestKey)).diff.count({"notes", kLongestKey}), 1U);
    EXPECT_EQ(run({{Json{kLongestMessage}, FAIL}}).message, kLongestMessage);
}

TEST(Ports, each_have_a_test_case) {
    std::set<std::int64_t> tested;
    for (const auto& c : all_port_cases())
        for (const auto port : used_ports(c.moves)) tested.insert(port);
    for (const auto& row : latest_port_list().rows())
        EXPECT_TRUE(tested.contains(static_cast<std::int64_t>(row.port))) << row.name;
}

TEST(PortList, matches_the_table_in_the_specification) {
    std::vector<std::string> rows;
    for (const auto& row : latest_port_list().rows()) rows.push_back(specification_row(row));
    std::istringstream file{source_tree::read("docs/SPEC.md")};
    std::vector<std::string> specified;
    for (std::string line; std::getline(file, line);)
        if (line.starts_with("| -")) specified.push_back(line);
    EXPECT_EQ(specified, rows);
}

TEST(PortList, finds_each_port_by_address_and_by_name) {
    const std::set free{R,    X,      Y,      PTR,  MEM,          STK, JMP,
                        ARGS, CALLER, HEIGHT, TIME, ORGANISATION, HELD};
    const auto& list = latest_port_list();
    for (const auto& row : list.rows()) {
        EXPECT_LT(static_cast<std::int64_t>(row.port), -1);  // a branch to -1 ends the program
        EXPECT_EQ(list.find(row.name), &row);
        EXPECT_EQ(list.find(row.port), &row);
        EXPECT_EQ(row.price.per_8_bytes == 0, row.price.charged_bytes == ChargedBytes::none);
        EXPECT_EQ(row.price.fixed == 0, free.contains(row.port)) << row.name;
    }
    EXPECT_EQ(list.find("GOTO"), nullptr);
    for (const std::int64_t address :
         {std::int64_t{0}, std::int64_t{1}, std::int64_t{-1}, std::int64_t{-3}, std::int64_t{-255},
          std::int64_t{-256}, std::int64_t{-257}, kMin, kMax})
        EXPECT_EQ(list.find(address), nullptr) << address;
}

TEST(PortList, is_found_by_its_number) {
    const auto latest = latest_port_list().number();
    for (std::int64_t number = 1; number <= latest; ++number)
        EXPECT_EQ(port_list(number)->number(), number);
    EXPECT_EQ(port_list(latest), &latest_port_list());
    for (const std::int64_t unknown : {std::int64_t{0}, latest + 1, kMin, kMax})
        EXPECT_EQ(port_list(unknown), nullptr) << unknown;
}

TEST(PortList, decides_which_ports_a_function_has_and_what_they_cost) {
    const PortList& first = *port_list(1);
    const PortList second{2, {{ADD, "ADD", Access::write, {first.find(ADD)->price.fixed + 5}, ""}}};
    EXPECT_EQ(second.find(MUL), nullptr);
    auto sum = make_function({{3, X}, {4, ADD}});
    auto product = make_function({{3, X}, {4, MUL}});
    const auto gas = call(sum, sample_call(), sample_records()).gas;
    EXPECT_EQ(call(product, sample_call(), sample_records()).status, Status::applied);
    sum.ports = product.ports = &second;
    EXPECT_EQ(call(sum, sample_call(), sample_records()).gas, gas + 5);
    EXPECT_EQ(call(product, sample_call(), sample_records()).trap,
              "this port does not exist (-29)");
}

}  // namespace contract
