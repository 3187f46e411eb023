// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>

#include "lang/compiler.hpp"

namespace lang {

namespace {

std::ptrdiff_t count_exists_warnings(const std::string& items, const std::string& declarations) {
    const auto source = R"(contract c version 1;
type Home { phone?: private int; }
collection people {
    key id: string(1..9); mark?: private int; age?: int; home?: Home; scan?: private file;
    create, update by clerk; )" +
                        items + '}' + declarations;
    const auto compiled = compile(source);
    EXPECT_TRUE(compiled) << format_diagnostic(compiled.error().front(), source, "c");
    return std::ranges::count_if(compiled.value().warnings, [](const Diagnostic& warning) {
        return warning.message.contains("was emptied or erased");
    });
}

}  // namespace

TEST(EmptiedCells, a_condition_that_takes_one_for_a_value_gets_a_warning) {
    for (const auto& [item, count] : std::map<std::string, std::ptrdiff_t>{
             {"check age < 18 || exists(mark);", 1},
             {"check age < 18 || exists(home.phone);", 1},
             {"delete by clerk if !exists(mark);", 1},
             {"update mark by teacher if !exists(mark);", 1},
             {R"(sign seen "Seen" by head if exists(mark);)", 1},
             {"check age < 18 || exists(mark) && mark != none;", 0},
             {"check exists(age) || exists(home) || exists(scan);", 0},
             {"check exists(mark);", 0},
             {"past?: private int replaced by mark; check exists(mark) || exists(past);", 0},
             {"derived has_mark = exists(mark); read by guest if exists(mark);", 0}})
        EXPECT_EQ(count_exists_warnings(item, ""), count) << item;
}

TEST(EmptiedCells, so_does_handwritten_code) {
    for (const auto& [body, count] : std::map<std::string, std::ptrdiff_t>{
             {R"(require(!exists(people[id].mark), "marked");)", 1},
             {R"(let row = people[id]; while (exists(row.home.phone)) { fail("no"); })", 1},
             {"if (!exists(people[id].mark)) { people[id].mark = mark; }", 1},
             {R"(let row = people[id]; require(exists(row.mark) && row.mark != none, "no");)", 0},
             {"if (exists(people[id].mark)) { people[id].mark = none; }", 0},
             {R"(require(exists(mark) && exists(home.phone), "no");)", 0},
             {R"(require(exists(people[id]) && exists(people[id].age), "no");)", 0}})
        EXPECT_EQ(count_exists_warnings(
                      "", "action a(id: string, home: Home, mark?: private int) {" + body + '}'),
                  count)
            << body;
    EXPECT_EQ(count_exists_warnings("", "function f(p: people): bool { return exists(p.mark); }"),
              1);
}

}  // namespace lang
