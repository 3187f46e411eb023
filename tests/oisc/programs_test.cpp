// SPDX-License-Identifier: Apache-2.0
// Tests the programs in this directory: the images (*.dec) must match their assembled sources
// (*.oasm) and do what programs.json says.  They run in every dialect and word size, on the machine
// and on the plain interpreter.
#include <gtest/gtest.h>

#include <fstream>

#include "base/json.hpp"
#include "lang/assembler.hpp"
#include "oisc/classic.hpp"
#include "plain_interpreter.hpp"
#include "terminal.hpp"
#include "tests/source_tree.hpp"

namespace oisc {

namespace {

constexpr std::int64_t kGas = 100'000'000;

std::string read(const std::string& name) { return source_tree::read("tests/oisc/" + name); }

std::string decimal_text(const std::vector<std::int64_t>& cells) {
    std::string text;
    for (std::size_t i = 0; i < cells.size(); ++i)
        text += std::to_string(cells[i]) + (i % 12 == 11 || i + 1 == cells.size() ? '\n' : ' ');
    return text;
}

template <Dialect dialect, class Word>
void check_run(const std::vector<std::int64_t>& image, const base::Json& row) {
    Memory<Word> memory{{image.begin(), image.end()}, 0};
    memory.cells.resize(65'536);
    auto plain_memory = memory;
    Terminal ports{*row.find("input")->string(), "", 0}, plain_ports = ports;
    std::int64_t gas = kGas, plain_gas = kGas;
    const auto end = run<dialect>(memory, 0, gas, ports);
    const auto expected = run_plain<dialect>(plain_memory, 0, plain_gas, plain_ports);
    EXPECT_EQ(end.halt, Halt::done) << end.pc;
    EXPECT_EQ(ports.output, *row.find("output")->string());
    EXPECT_EQ(kGas - gas, *row.find("steps")->integer());
    EXPECT_EQ(expected.halt, Halt::done);
    EXPECT_EQ(expected.pc, end.pc);
    EXPECT_EQ(plain_ports.output, ports.output);
    EXPECT_EQ(plain_gas, gas);
    EXPECT_EQ(memory.cells == plain_memory.cells, true);
}

template <Dialect dialect>
void check_run(const base::Json& row, const std::string& text) {
    for (const auto& width : *row.find("words")->array()) {
        const int bits = static_cast<int>(*width.integer());
        SCOPED_TRACE(base::write_json(*row.find("images")) + " " + std::to_string(bits) +
                     (dialect == Dialect::howerj ? " howerj" : " esolang"));
        const auto image = read_classic(text, bits, Format::automatic);
        ASSERT_TRUE(image) << image.error();
        if (bits == 16) check_run<dialect, std::int16_t>(*image, row);
        if (bits == 32) check_run<dialect, std::int32_t>(*image, row);
        if (bits == 64) check_run<dialect, std::int64_t>(*image, row);
    }
}

}  // namespace

TEST(Programs, match_their_assembled_sources) {
    const std::string macros = read("macros.inc");
    for (const std::string name : {"hello", "echo", "sieve", "self", "grow"}) {
        const auto assembly = lang::assemble(macros + read(name + ".oasm"));
        ASSERT_TRUE(assembly) << name << ": " << assembly.error().message;
        EXPECT_EQ(assembly->image.entry, 0);
        const auto text = decimal_text(assembly->image.cells);
        if (text == read(name + ".dec")) continue;
        std::ofstream{name + ".dec"} << text;
        ADD_FAILURE() << name << ".dec does not match " << name
                      << ".oasm. The correct file was written to the current directory.";
    }
}

TEST(Programs, give_the_listed_output_and_steps) {
    const auto table = base::parse_json(read("programs.json"));
    ASSERT_TRUE(table);
    std::size_t rows = 0;
    for (const auto& row : *table->array()) {
        std::string text;
        for (const auto& image : *row.find("images")->array())
            text += read(*image.string() + ".dec");
        for (const auto& dialect : *row.find("dialects")->array()) {
            if (dialect == base::Json{"howerj"}) check_run<Dialect::howerj>(row, text);
            if (dialect == base::Json{"esolang"}) check_run<Dialect::esolang>(row, text);
            ++rows;
        }
    }
    EXPECT_GE(rows, 14U);
}

}  // namespace oisc
