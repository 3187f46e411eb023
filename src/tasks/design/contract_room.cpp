// SPDX-License-Identifier: Apache-2.0
#include "design/contract_room.hpp"

#include <fmt/format.h>

#include <cstddef>
#include <utility>

#include "design/blocks/sheet_blocks.hpp"
#include "lang/compiler.hpp"

namespace design {

namespace {

constexpr std::size_t kNarrowColumnsMax = 24;

tables::Remark describe_large_register(const std::string& cause) {
    return {"register_too_large",
            fmt::format("The sheets do not fit into a contract: {}. Leave out columns with --omit, "
                        "or make some public with --public.",
                        cause),
            base::Json::object({{"cause", cause}})};
}

/// Returns nothing if the proposal has no wide sheet.
std::optional<Proposal> require_full_columns(const std::vector<SheetSurvey>& surveys,
                                             const Proposal& proposal, Choices choices,
                                             const std::function<void()>& tick) {
    auto wide = proposal.order;
    std::erase_if(wide,
                  [&](auto sheet) { return surveys[sheet].columns.size() <= kNarrowColumnsMax; });
    if (wide.empty()) return std::nullopt;
    for (const auto sheet : wide) {
        auto& chosen = choose_block(choices, surveys[sheet].name);
        for (std::size_t index = 0; const auto& column : proposal.sheets[sheet].columns) {
            auto& is_optional = chosen.columns[index++].is_optional;
            is_optional = is_optional.value_or(column.has_blanks);
        }
    }
    auto smaller = propose(surveys, choices, tick);
    for (const auto sheet : wide)
        smaller.sheets[sheet].notes.push_back(
            {surveys[sheet].header_row,
             {"required_for_room", "Columns without an empty cell are required, because that many "
                                   "optional ones do not fit into a contract."}});
    return smaller;
}

}  // namespace

std::optional<std::string> find_compile_error(const std::string& source,
                                              const lang::Lineage& lineage) {
    const auto compiled =
        lang::compile(source, lang::kGeneration, lang::OperandOrder::right_first, lineage);
    if (compiled) return std::nullopt;
    const auto& error = compiled.error().front();
    return error.message + (error.hint.empty() ? "" : " (" + error.hint + ')');
}

void fit_into_contract(const std::vector<SheetSurvey>& surveys, Proposal& proposal,
                       const Choices& choices, const std::function<void()>& tick) {
    if (proposal.source.empty()) return;
    auto cause = find_compile_error(proposal.source);
    if (!cause) return;
    if (auto smaller = require_full_columns(surveys, proposal, choices, tick)) {
        cause = find_compile_error(smaller->source);
        if (!cause) {
            proposal = std::move(*smaller);
            return;
        }
    }
    proposal.source.clear();
    proposal.obstacle = describe_large_register(*cause);
}

}  // namespace design
