// SPDX-License-Identifier: Apache-2.0
#include "devnet/demo/machine_step.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <cstdint>
#include <string_view>
#include <utility>

#include "client/changes/node_records.hpp"
#include "client/client.hpp"
#include "client/clock.hpp"
#include "client/contract_source.hpp"
#include "client/errors.hpp"
#include "lang/compiler.hpp"
#include "lang/diagnostic.hpp"
#include "lang/disassembler.hpp"
#include "ledger/tx.hpp"
#include "templates/catalog.hpp"
#include "workbench/trace.hpp"

namespace devnet {
namespace {

constexpr int kLinesWithInstructions = 2;  // the later lines of the action only get their number
constexpr std::size_t kSourceWidth = 50;

std::string write_listing_row(std::string_view source, const std::string& instruction) {
    auto row = fmt::format("   {:<{}} │ {}", source, kSourceWidth, instruction);
    row.erase(row.find_last_not_of(' ') + 1);
    return row;
}

std::string shorten_source_line(std::string_view line) {
    if (line.size() <= kSourceWidth) return std::string{line};
    return std::string{line.substr(0, line.rfind(' ', kSourceWidth - 2))} + " …";
}

std::vector<std::string> list_instructions_of_line(const lang::CompiledAction& action, int line) {
    const auto constants = lang::list_constants(action.image, action.lines);
    std::vector<std::string> instructions;
    for (std::int64_t pc = 0; pc < 3 * std::ssize(action.lines); pc += 3) {
        if (action.line_of(pc) != line) continue;
        auto text = fmt::format("{:>4}  {}", pc, lang::disassemble_instruction(action.image, pc));
        const auto constant = constants.find(action.image.cells.at(static_cast<std::size_t>(pc)));
        if (constant != constants.end()) text += "A holds " + base::write_json(constant->second);
        instructions.push_back(std::move(text));
    }
    return instructions;
}

void add_listing(const client::Source& source, const lang::CompiledAction& action,
                 std::vector<std::string>& lines) {
    lines.push_back(write_listing_row("source", "cell  A        B        C"));
    const int first = action.line_of(action.image.entry);
    for (int line = first;; ++line) {
        const auto instructions = list_instructions_of_line(action, line);
        if (instructions.empty()) return;
        auto text = shorten_source_line(lang::line_of(source.text, line));
        if (line < first + kLinesWithInstructions)
            for (const auto& instruction : instructions)
                lines.push_back(write_listing_row(std::exchange(text, {}), instruction));
        else
            lines.push_back(
                write_listing_row(text, fmt::format("      {} more", instructions.size())));
    }
}

}  // namespace

std::vector<std::string> explain_call(const DemoPeer& peer, const std::string& token) {
    const auto call = ledger::parse_tx(token.substr(0, token.find('~'))).value().actions.at(0);
    const auto registered = peer.get(std::string{"/v1/contracts/"} + templates::kFacultyName);
    const auto text = client::text_of(registered, "source");
    const client::Source source{"", text, lang::compile(text).value()};
    const auto name = client::text_of(call, "action");
    const auto& action = client::find_action(source, name);
    const workbench::Caller caller{base::WalletId{peer.signer->key().id().hash}, {"admin"}};
    const auto trace = workbench::trace(
        action, text, workbench::make_function(action), call, caller, {.time = client::now()},
        client::NodeRecords{peer.node()}, workbench::Detail::nothing);
    if (!trace.report.refusal.empty()) throw client::RefusedError{trace.report.refusal};

    std::vector<std::string> lines{
        "   The only instruction subtracts cell A from cell B.",
        "   It jumps to C if the result is not positive. An empty C is the next instruction.",
        "   L33 is cell 33, and -1 ends the call.",
        "   A cell minus itself is 0, so such an instruction clears the cell, and always jumps.",
        "   Names such as HAS are ports, which reach records and JSON.",
        "   The port X takes an operand, and R has the result.",
        "   The instructions are sorted by source line. Those that end a call are in later cells."};
    add_listing(source, action, lines);
    lines.push_back(fmt::format("   With the checks of its table, which are not shown, {} has {} "
                                "instructions. The call for S001 executed {}.",
                                action.name, action.lines.size(), trace.instructions));
    return lines;
}

}  // namespace devnet
