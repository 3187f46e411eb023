// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <string>
#include <vector>

#include "client/node.hpp"
#include "lang/compiler.hpp"
#include "workbench/session.hpp"

namespace client {

/// A compiled contract with its source.
struct Source {
    std::string file;
    std::string text;
    lang::Contract contract;
};

/// Returns the generation of the compiler for the present protocol version of the node's network.
int request_generation(const Node& node);

/// Throws RefusedError with all errors in the source.
Source compile_file(const std::string& file, int generation = lang::kGeneration);
/// Also accepts a source that only the first generation of the compiler takes.
Source compile_earlier_file(const std::string& file);
/// Compiles a source of a built-in template.  If it is a contract, it gets the offset for its day.
Source compile_template(std::string path, std::string_view text, lang::UtcOffset offset,
                        int generation);
/// Throws UsageError if the contract has no action with this name.
const lang::CompiledAction& find_action(const Source& source, const std::string& name);

/// The results of the tests in a source.
struct TestReport {
    std::size_t passed = 0;
    std::size_t failed = 0;
    std::string text;  // a line for each test, a trace of each failed one, and the sum
};
TestReport run_tests(const Source& source);

/// Executes a call again and returns a line for each statement.
std::vector<std::string> trace_call(const Source& source, const workbench::MadeCall& call);

/// Compiles the source in the payload of a function token.  Returns why the program of the function
/// differs from it, or an empty text if it does not.
std::string find_source_mismatch(const base::Json& function, const lang::Lineage& lineage = {});

/// `a, b, c`
std::string join(const std::vector<std::string>& words, const char* separator = ", ");

}  // namespace client
