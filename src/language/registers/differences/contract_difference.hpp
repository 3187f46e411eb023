// SPDX-License-Identifier: Apache-2.0
// Says in words what a version of a contract would change.  The node does this for an open change,
// and `jotchain contract diff` for a file.
#pragma once
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "contract/contract.hpp"
#include "ledger/state.hpp"
#include "registers/parser/parser.hpp"
#include "registers/sentence.hpp"

namespace registers {

/// A version of a contract.  It has passed the checks of its tokens.
struct ContractDraft {
    base::Json payload;           // of the contract token, joined with its parts
    base::Json::Array functions;  // the payloads of the function tokens
    std::string source = {};
    SharedRegister parsed = parse_register(payload);
};

/// Adds its functions and its source to the record of a present or an earlier version.
ContractDraft read_registered_version(const base::Json& record, const ledger::State& state);

struct ContractDifference {
    /// All differences.  It is empty if only the version and the source differ.
    std::vector<Sentence> sentences;
    /// Those sentences that say what the contract takes from other functions.
    std::vector<Sentence> takeovers;
    /// Those sentences that say which private values get further readers.
    std::vector<Sentence> new_readers;
    /// Why this version must not be proposed.  They are not among the `sentences`.
    std::vector<Sentence> obstacles;
    /// Those obstacles that could break records.  The network itself does not refuse them.
    std::vector<Sentence> hazards;
    /// The single functions that could no longer use one of their collections at all.
    std::vector<std::string> cut_off;
    /// Actions that the change needs after the registration; see role_guards.hpp.
    base::Json::Array guards;

    void say(Wording wording, const auto&... values) {
        sentences.push_back(make_sentence(wording, values...));
    }
    /// Continues the last of the `sentences`.
    void say_also(Wording wording, const auto&... values) {
        append_sentence(sentences.back(), make_sentence(wording, values...));
    }
    void add_hazard(const Sentence& hazard) {
        hazards.push_back(hazard);
        obstacles.push_back(hazard);
    }
};

/// Returns the source of a single function, or an empty text if it is not available.  Only the
/// sources say which types single functions have stored.
using FunctionSources = std::function<std::string(const std::string& name, std::int64_t version)>;

/// `functions` are the keys of all records functions/NAME in the state.
ContractDifference compare_contract(const ContractDraft& draft, const contract::RecordView& state,
                                    const std::vector<std::string>& functions,
                                    const FunctionSources& sources = {});

/// Names the callers of an action that demands no role.
Sentence name_every_wallet();

/// Returns "Register the contract NAME version N.", with the version that it replaces.
Sentence announce_contract(const base::Json& payload, const contract::RecordView& state);

}  // namespace registers
