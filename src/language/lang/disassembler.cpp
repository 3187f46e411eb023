// SPDX-License-Identifier: Apache-2.0
#include "lang/disassembler.hpp"

#include <fmt/core.h>

#include <set>
#include <utility>

#include "contract/ports.hpp"

namespace lang {

namespace {

std::string operand(std::int64_t value) {
    const auto* row = value < 0 ? contract::latest_port_list().find(value) : nullptr;
    return row != nullptr ? std::string{row->name} : std::to_string(value);
}

}  // namespace

std::string disassemble_instruction(const oisc::Image& image, std::int64_t pc) {
    const auto cell = [&](std::int64_t at) { return image.cells.at(static_cast<std::size_t>(at)); };
    const auto next = cell(pc + 2);
    std::string c;
    if (next < 0) c = std::to_string(next);
    if (next >= 0 && next != pc + 3) c = fmt::format("L{}", next);
    return fmt::format("{:<8} {:<8} {:<8}", operand(cell(pc)), operand(cell(pc + 1)), c);
}

/// The compiler gives each constant a cell with its handle, in the order of the constants.
std::map<std::int64_t, base::Json> list_constants(const oisc::Image& image,
                                                  const std::vector<int>& lines) {
    std::map<std::int64_t, base::Json> constants;
    for (auto at = 3 * lines.size(); at < image.cells.size(); ++at)
        if (const auto found = constants.size();
            found < image.constants.size() && std::cmp_equal(image.cells[at], found + 1))
            constants.emplace(at, image.constants[found]);
    return constants;
}

std::string disassemble(const oisc::Image& image, const std::vector<int>& lines) {
    const auto cell = [&](std::int64_t at) { return image.cells.at(static_cast<std::size_t>(at)); };
    const auto code = static_cast<std::int64_t>(lines.size()) * 3;
    std::set<std::int64_t> targets;
    for (std::int64_t pc = 0; pc < code; pc += 3)
        if (cell(pc + 2) != pc + 3 && cell(pc + 2) >= 0) targets.insert(cell(pc + 2));
    std::string text = image.self_modifying ? ".selfmodifying\n" : "";
    for (std::int64_t pc = 0; pc < code; pc += 3) {
        if (pc == image.entry) text += "start:\n";
        if (targets.contains(pc)) text += fmt::format("L{}:\n", pc);
        text += fmt::format(" {} ; {}, line {}\n", disassemble_instruction(image, pc), pc,
                            lines[static_cast<std::size_t>(pc / 3)]);
    }
    const auto constants = list_constants(image, lines);
    for (auto at = code; at < static_cast<std::int64_t>(image.cells.size()); ++at) {
        if (at == image.code) text += ".data\n";
        if (const auto constant = constants.find(at); constant != constants.end())
            text += fmt::format(".const c{} {} ; at {}\n", cell(at),
                                base::write_json(constant->second), at);
        else
            text += fmt::format(".word {} ; at {}\n", cell(at), at);
    }
    return text;
}

}  // namespace lang
