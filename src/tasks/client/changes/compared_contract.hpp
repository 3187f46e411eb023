// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "client/contract_source.hpp"
#include "client/errors.hpp"
#include "client/node.hpp"
#include "registers/differences/contract_difference.hpp"

namespace client {

/// A source compiles alone, but not as the next version of its contract, whose description must
/// also list the earlier names of its columns.
struct NextVersionError : RefusedError {
    NextVersionError(std::vector<lang::Diagnostic> found, const Source& source);

    std::vector<lang::Diagnostic> diagnostics;
};

/// Both constructors can throw NextVersionError.
struct ComparedContract {
    /// Compares the source with the contracts and functions of the node.
    ComparedContract(const Node& node, const Source& source);
    /// Compares it with a network that has registered only `earlier`.
    ComparedContract(const Source& earlier, const Source& source);

    registers::ContractDraft draft;
    registers::ContractDifference difference;
    std::string heading;         // a sentence
    bool is_registered = false;  // from exactly this source
};

/// Returns a warning for each column whose change of type this version ends, although some records
/// are not converted.
std::vector<std::string> describe_unconverted(const Node& node, const ComparedContract& contract);

/// For a source whose actions become single functions.  Returns how they could fail on the records
/// of the registered ones.
std::vector<std::string> find_single_function_hazards(const Node& node, const Source& source);

/// Names something in the contract that protocol version 1 lacks, or returns an empty text.
std::string find_version_2_feature(const lang::Contract& contract);

}  // namespace client
