// SPDX-License-Identifier: Apache-2.0
#include "design/partition.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <map>
#include <numeric>
#include <ranges>
#include <utility>

#include "design/blocks/sheet_blocks.hpp"
#include "design/names.hpp"
#include "design/proposed_source.hpp"
#include "lang/parts/contract_size.hpp"
#include "lang/registers/outline.hpp"

namespace design {

namespace {

constexpr std::size_t kPlannedUsageMax = 800;  // in thousandths
constexpr std::size_t kNarrowColumnsMax = 24;
constexpr int kWholeGeneration = lang::choose_generation(3);

using SheetGroup = std::vector<std::size_t>;

/// Returns the groups by the index of their first sheet.
std::map<std::size_t, SheetGroup> find_linked_groups(const Proposal& proposal) {
    std::vector<std::size_t> first(proposal.sheets.size());
    std::iota(first.begin(), first.end(), std::size_t{0});
    for (const auto sheet : proposal.order)
        for (const auto& column : proposal.sheets[sheet].columns) {
            if (column.type.kind != Kind::ref || column.is_left_out) continue;
            const auto [kept, joined] = std::minmax({first[sheet], first[column.type.target]});
            std::ranges::replace(first, joined, kept);
        }
    std::map<std::size_t, SheetGroup> groups;
    for (const auto sheet : proposal.order) groups[first[sheet]].push_back(sheet);
    return groups;
}

std::string write_outline(const Proposal& proposal, std::size_t contracts) {
    if (proposal.order.size() == 1) return {};
    lang::RegisterOutline outline;
    for (std::size_t part = 0; part < contracts; ++part)
        outline.contracts.push_back(name_part(proposal.contract, part));
    for (const auto& sheet : proposal.sheets)
        if (!sheet.collection.empty()) outline.tables.push_back(sheet.collection);
    return '\n' + outline.write_constants();
}

/// Returns the usage of its contract, or why nobody could register it.
std::expected<std::size_t, std::string> measure_source(const std::string& source) {
    const auto compiled = compile_to_fit(source, kWholeGeneration, {});
    if (!compiled) return std::unexpected{compiled.error()};
    // A contract that has fallen back to older code must not pass it on to other groups.
    if (compiled->file.generation < kWholeGeneration) return kPlannedUsageMax;
    return lang::measure_usage(*compiled, source);
}

tables::Remark describe_large_group(const Proposal& proposal, const SheetGroup& group,
                                    const std::string& cause) {
    std::vector<std::string> labels;
    std::int64_t columns = 0;
    for (const auto index : group) {
        const auto& sheet = proposal.sheets[index];
        labels.push_back(sheet.label);
        columns += std::ranges::count(sheet.columns, false, &ProposedColumn::is_left_out);
    }
    const auto names = fmt::format("{}", fmt::join(labels, ", "));
    const auto params = base::Json::object({{"columns", columns}, {"sheets", names}});
    if (group.size() == 1)
        return {"sheet_too_large",
                fmt::format("The sheet {} with its {} columns does not fit into a contract: {}. "
                            "Leave out columns with --omit, or make some public with --public.",
                            names, columns, cause),
                params};
    return {"group_too_large",
            fmt::format("References link the sheets {}, so they need one contract, and their {} "
                        "columns do not fit into it: {}. Turn a reference into a text with --type "
                        "COLUMN=string, leave out columns with --omit, or make some public with "
                        "--public.",
                        names, columns, cause),
            params};
}

tables::Remark describe_large_register(const std::string& cause) {
    return {"register_too_large",
            fmt::format("The sheets do not fit into a contract: {}. Leave out columns with --omit, "
                        "or make some public with --public.",
                        cause),
            base::Json::object({{"cause", cause}})};
}

Partition distribute_groups(const Proposal& proposal, const Choices& choices,
                            const std::function<void()>& tick) {
    std::vector<ProposedContract> contracts;
    if (proposal.source.empty()) return contracts;
    // Scripts get the source that earlier releases wrote.
    if (!choices.has_protocol_3 && measure_source(proposal.source))
        return std::vector{ProposedContract{proposal.contract, proposal.order, proposal.source}};
    const auto write = [&](std::size_t part, std::size_t parts, const SheetGroup& group) {
        return write_source(name_part(proposal.contract, part), write_outline(proposal, parts),
                            proposal, group, choices);
    };
    if (choices.has_protocol_4) {
        auto source = write(0, 1, proposal.order);
        if (const auto compiled = compile_to_fit(source, lang::kGeneration, {}); !compiled)
            return std::unexpected{describe_large_register(compiled.error())};
        return std::vector{ProposedContract{proposal.contract, proposal.order, std::move(source)}};
    }
    const auto groups = find_linked_groups(proposal);
    std::vector<std::size_t> usages;
    for (const auto& group : groups | std::views::values) {
        tick();
        // It is measured with the longest name and outline that it could get.
        const auto usage = measure_source(write(groups.size() - 1, groups.size(), group));
        if (!usage) return std::unexpected{describe_large_group(proposal, group, usage.error())};
        std::size_t part = 0;
        while (part < usages.size() && usages[part] + *usage > kPlannedUsageMax) ++part;
        if (part == usages.size()) {
            usages.push_back(0);
            contracts.push_back({name_part(proposal.contract, part), {}, {}});
        }
        usages[part] += *usage;
        std::ranges::copy(group, std::back_inserter(contracts[part].sheets));
    }
    for (std::size_t part = 0; part < contracts.size(); ++part)
        contracts[part].source = write(part, contracts.size(), contracts[part].sheets);
    return contracts;
}

}  // namespace

std::expected<lang::Contract, std::string> compile_to_fit(const std::string& source, int generation,
                                                          const lang::Lineage& lineage) {
    auto compiled = lang::compile(source, generation, lang::OperandOrder::right_first, lineage);
    if (!compiled) {
        const auto& error = compiled.error().front();
        return std::unexpected{error.message + (error.hint.empty() ? "" : " (" + error.hint + ')')};
    }
    if (!compiled->file.has_parts() &&
        lang::measure_largest_action(*compiled) > lang::kActionBytesMax)
        return std::unexpected{"an action does not fit into a transaction of 64 KiB"};
    return std::move(*compiled);
}

Partition partition_register(const std::vector<SheetSurvey>& surveys, Proposal& proposal,
                             const Choices& choices, const std::function<void()>& tick) {
    auto contracts = distribute_groups(proposal, choices, tick);
    auto wide = proposal.order;
    std::erase_if(wide,
                  [&](auto sheet) { return surveys[sheet].columns.size() <= kNarrowColumnsMax; });
    if (contracts || wide.empty()) return contracts;
    auto strict = choices;
    for (const auto sheet : wide) {
        auto& chosen = choose_block(strict, surveys[sheet].name);
        for (std::size_t index = 0; const auto& column : proposal.sheets[sheet].columns) {
            auto& is_optional = chosen.columns[index++].is_optional;
            is_optional = is_optional.value_or(column.has_blanks);
        }
    }
    auto smaller = propose(surveys, strict, tick);
    contracts = distribute_groups(smaller, strict, tick);
    if (!contracts) return contracts;
    proposal = std::move(smaller);
    for (const auto sheet : wide)
        proposal.sheets[sheet].notes.push_back(
            {surveys[sheet].header_row,
             {"required_for_room", "Columns without an empty cell are required, because that many "
                                   "optional ones do not fit into a contract."}});
    return contracts;
}

}  // namespace design
