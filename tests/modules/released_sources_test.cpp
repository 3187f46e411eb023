// SPDX-License-Identifier: Apache-2.0
// tests/contracts/sources_of_eab3a6f.jsonl has each source in the tree of that release which
// compiles to an action: its .jot files, and the sources in its documents, tests and fuzz corpus.
// tests/released/RELEASE/sources.jsonl has the templates of that release, and the sources in its
// documents.  The compiler of each release has written its lines, so never change them.
//
//     file     where the release has the source
//     sha256   of the payloads of all its functions, one after the other
//     passed   the names of its tests that passed
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>

#include "api/contracts/contract_reviews.hpp"
#include "base/hash.hpp"
#include "lang/compiler.hpp"
#include "tests/source_tree.hpp"
#include "workbench/testing.hpp"

namespace {

void expect_same_result(const base::Json& released, int generation) {
    const auto& source = *released.find("source")->string();
    SCOPED_TRACE(*released.find("file")->string() + ":\n" + source.substr(0, 400));
    const auto contract = lang::compile(source, generation);
    ASSERT_TRUE(contract) << lang::format_diagnostic(contract.error().front(), source, "source");
    std::string payloads;
    for (const auto& action : contract->actions)
        payloads += base::write_json(lang::payload(action, source));
    EXPECT_EQ(base::hex(base::sha256(payloads)), *released.find("sha256")->string());
    std::vector<std::string> passed;
    for (const auto& test : workbench::run_tests(*contract))
        if (!test.failure) passed.push_back(test.name);
    for (const auto& name : *released.find("passed")->array())
        EXPECT_THAT(passed, testing::Contains(*name.string()));
}

void expect_same_results(const std::string& file, int generation, int sources) {
    std::istringstream lines{source_tree::read(file)};
    int count = 0;
    for (std::string line; std::getline(lines, line); ++count)
        expect_same_result(*base::parse_json(line), generation);
    EXPECT_EQ(count, sources);
}

TEST(ReleasedSources, compile_to_the_same_bytes_and_pass_the_same_tests) {
    expect_same_results("tests/contracts/sources_of_eab3a6f.jsonl", lang::kGeneration, 118);
}

// Networks of protocol version 3 have this code, and `contract verify` must reproduce it.
TEST(ReleasedSources, generation_3_keeps_its_bytes) {
    expect_same_results("tests/released/62f6275/sources.jsonl", 3, 18);
}

TEST(ReleasedSources, generation_4_keeps_its_bytes) {
    expect_same_results("tests/released/6761c5f/sources.jsonl", 4, 20);
    expect_same_results("tests/released/300bb13/sources.jsonl", 4, 22);
}

TEST(ReleasedSources, generation_5_keeps_its_bytes) {
    expect_same_results("tests/released/80572ac/sources.jsonl", 5, 24);
    expect_same_results("tests/released/347afac/sources.jsonl", 5, 25);
}

// Networks of protocol version 2 get this code, and `contract verify` must reproduce it.  The
// hashes are from a program whose newest generation was 2, so never change them.
TEST(ReleasedSources, generation_2_keeps_its_bytes) {
    for (const auto& [file, hash] :
         {std::pair{"tests/contracts/calibration_protocol_2.jot",
                    "233525a6c67011bfe1a887201b6b8fbd44b48185916d2675b47953537b1c6949"},
          {"tests/contracts/membership_protocol_2.jot",
           "0310f197f30f0797c7ddb6e476253caee78095f765ab97a57e634f191eb1ea58"},
          {"tests/contracts/calibration.jot",
           "b314ffa77b83b83cfafdd9999aed93be6033022df602038dd0ad165334f2e395"}}) {
        const auto contract = lang::compile(source_tree::read(file), 2).value();
        std::string payloads;
        for (const auto& action : contract.actions)
            payloads += base::write_json(lang::payload(action, {}));
        EXPECT_EQ(base::hex(base::sha256(payloads)), hash) << file;
    }
}

// The hash is from release 0.4.0, built with the preset `demo`.
TEST(ReleasedSources, code_from_a_program_that_clang_has_built_matches_its_source) {
    const auto source = source_tree::read("tests/contracts/membership_protocol_2.jot");
    const auto contract = lang::compile(source, 2, lang::OperandOrder::left_first).value();
    registers::ContractDraft draft{lang::contract_payload(contract, source, {}), {}};
    std::string payloads;
    for (const auto& action : contract.actions) {
        draft.functions.push_back(lang::payload(action, {}));
        payloads += base::write_json(draft.functions.back());
        EXPECT_EQ(lang::source_lines(lang::payload(action, source)), action.lines);
    }
    EXPECT_EQ(base::hex(base::sha256(payloads)),
              "d140297ccde9d5cbf5171cb130c28ceb59b199b17adb7925641af70e75e64c90");
    EXPECT_EQ(api::find_contract_mismatch(draft, source), "");
    draft.functions.front().set("image", *draft.functions.back().find("image"));
    EXPECT_NE(api::find_contract_mismatch(draft, source), "");
}

}  // namespace
