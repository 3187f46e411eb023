// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <expected>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"
#include "lang/diagnostic.hpp"
#include "lang/generator.hpp"
#include "lang/parts/split.hpp"
#include "lang/syntax.hpp"
#include "oisc/image.hpp"

namespace lang {

inline constexpr std::int64_t kDefaultGas = 100'000;  // of an action without `gas`

/// Returns the source line of the instruction at an address, or 0 if the program has none there.
/// lines[i] is that of the instruction at address 3 * i.
int line_at(const std::vector<int>& lines, std::int64_t pc);

/// A compiled action, with everything that its function token (`function+jwt`) contains.
struct CompiledAction {
    std::string name;
    std::int64_t version = 1;
    base::Json params;                     // JSON Schema of the arguments
    std::vector<std::string> collections;  // sorted; the action can use no others
    std::vector<std::string> roles;        // sorted
    std::int64_t gas_max = kDefaultGas;
    std::int64_t cells = 0;
    oisc::Image image;
    std::vector<std::string> parameters;  // in the order of the source
    std::vector<int> lines;               // see line_at
    std::vector<VariableAddress> variables;
    [[nodiscard]] int line_of(std::int64_t pc) const { return line_at(lines, pc); }
};

struct Contract {
    std::vector<CompiledAction> actions;
    std::vector<Test> tests;
    File file;
    std::vector<Diagnostic> warnings;
    base::Json collections = {};  // the member of the contract token; null if `file` has no name
    base::Json description = {};  // the same
    std::string expansion = {};   // the source that the declarations have generated
};

/// Compiles a source (docs/CONTRACTS.md).  Returns the errors if it has any, sorted by position.
std::expected<Contract, std::vector<Diagnostic>> compile(
    std::string_view source, int generation = kGeneration,
    OperandOrder order = OperandOrder::right_first, const Lineage& lineage = {});

/// Returns the generation of the compiler that has made a contract, from its token or its record.
/// It is above kGeneration if a newer program has made it.
int read_generation(const base::Json& contract);

/// Returns the source with another version number.  All lines keep their numbers.
std::string with_version(std::string_view source, std::int64_t version);

/// Returns the payload of the function token without `iat`, and without `source` if it is empty.
base::Json payload(const CompiledAction& action, std::string_view source);

/// Returns the payload of the contract token without `iat`.  `function_ids` are the ids of the
/// tokens of its actions, in hex.  Requires: the source declares a `contract`.
base::Json contract_payload(const Contract& contract, std::string_view source,
                            const std::vector<std::string>& function_ids);

/// Requires: the file has parts.
ContractParts split_contract(const Contract& contract, std::string_view source);

/// Returns the source lines of a registered function, for line_at.  Compiles the source in its
/// token for this.  The list is empty if there is no source, or if it compiles to another image.
std::vector<int> source_lines(const base::Json& function_payload, const Lineage& lineage = {});

}  // namespace lang
