// SPDX-License-Identifier: Apache-2.0
#include "design/second_workbook/extension.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <ranges>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "design/blocks/sheet_blocks.hpp"
#include "design/columns/drop_downs.hpp"
#include "design/contract_room.hpp"
#include "design/edited_collection.hpp"
#include "design/proposed_source.hpp"
#include "design/second_workbook/added_tables.hpp"
#include "lang/compiler.hpp"

namespace design {

namespace {

/// Returns the registered table to which each column refers.
std::vector<std::string> list_referred_tables(const Proposal& proposal) {
    std::vector<std::string> names;
    for (const auto& sheet : proposal.sheets)
        for (const auto& column : sheet.columns)
            if (!column.is_left_out && !column.type.registered.empty())
                names.push_back(column.type.registered);
    return names;
}

/// The table with the most columns is the model for new ones.
const lang::Collection& find_main_table(const lang::File& file) {
    return *std::ranges::max_element(file.collections, {}, [](const lang::Collection& one) {
        return one.declared && !one.is_generated ? one.declared->members.size() : 0;
    });
}

/// A drop-down of people gets no table of its own if the register has those people.
void prefer_registered_tables(const ProposalContext& context, Extension& extension) {
    auto& choices = extension.choices;
    for (const auto& survey : extension.surveys)
        for (std::size_t index = 0; index < survey.columns.size(); ++index) {
            const auto& column = survey.columns[index];
            if (!column.drop_down || !column.drop_down->table ||
                !choices.of(survey.name).of(index).type.empty())
                continue;
            const auto has_cells = [&](const ColumnSurvey& target) {
                return column.filled > 0 &&
                       count_references(column, select_hashes(target, false)) * 10 >=
                           column.filled * 9;
            };
            const auto table =
                std::ranges::find_if(context.tables, [&](const RegisteredTable& one) {
                    return std::ranges::any_of(one.survey.columns, has_cells);
                });
            if (table == context.tables.end()) continue;
            auto& chosen = choose_block(choices, survey.name);
            chosen.columns[index].type = "ref:" + table->sheet.collection;
        }
    plan_list_tables(extension.surveys, choices);
}

base::Json describe_register(const ProposalContext& context, const Choices& choices) {
    using base::Json;
    const auto list_roles = [](const std::string& roles) {
        Json::Array list;
        for (const auto role : std::views::split(roles, std::string_view{", "}))
            list.emplace_back(std::string{role.begin(), role.end()});
        return list;
    };
    Json::Array listed;
    for (const auto& table : context.tables)
        listed.push_back(
            Json::object({{"collection", table.sheet.collection}, {"label", table.sheet.label}}));
    const auto& audit = choices.audit;
    return Json::object({{"erase_roles", list_roles(audit.erase_role)},
                         {"history", audit.keeps_history},
                         {"history_years", audit.years},
                         {"reasons", audit.needs_reasons},
                         {"roles", list_roles(choices.role)},
                         {"tables", std::move(listed)}});
}

void check_room(const RegisteredPart& part, Proposal& proposal) {
    const auto cause = find_compile_error(proposal.source, part.lineage);
    if (!cause) return;
    std::vector<std::string> labels;
    labels.reserve(proposal.order.size());
    for (const auto index : proposal.order) labels.push_back(proposal.sheets[index].label);
    const auto names = fmt::format("{}", fmt::join(labels, ", "));
    proposal.source.clear();
    proposal.obstacle = tables::Remark{
        "no_room",
        fmt::format("The contract {} has no room for {}: {}. Leave out sheets or columns, or make "
                    "a register of their own.",
                    proposal.contract, names, *cause),
        base::Json::object({{"contract", proposal.contract}, {"sheets", names}})};
}

Extension extend_part(const RegisteredPart& part, const std::vector<SheetSurvey>& surveys,
                      const Choices& choices, const std::function<void()>& tick) {
    const auto file = parse_edited_source(part.source);
    const auto& model = find_main_table(file);
    Extension extension{.surveys = surveys,
                        .choices = follow_table(file, model, choices),
                        .version = file.version + 1};
    extension.description = describe_register(part.context, extension.choices);
    prefer_registered_tables(part.context, extension);
    auto& proposal = extension.proposal;
    proposal = propose_within(part.context, extension.surveys, extension.choices, tick);
    if (proposal.source.empty()) return extension;
    for (const auto index : proposal.order) {
        auto& sheet = proposal.sheets[index];
        sheet.is_owned = model.is_owned;
        for (auto& column : sheet.columns) {
            if (!sheet.is_owned) continue;
            column.member.readers = "(owner)";
            // A running number would get the prefix of its organisation, which other sheets lack.
            if (column.member.kind == Kind::number)
                column.member.kind = column.type.kind = Kind::string;
        }
    }
    proposal.source = lang::with_version(append_tables(part.source, proposal, extension.choices),
                                         extension.version);
    tick();
    check_room(part, proposal);
    return extension;
}

/// Tells the user of tables to which the sheets may refer without getting a reference.
void note_missed_tables(Extension& extension, const char* code, const char* sentence,
                        const std::set<std::string>& missed) {
    if (missed.empty() || extension.proposal.order.empty()) return;
    const auto first = extension.proposal.order.front();
    const auto names = fmt::format("{}", fmt::join(missed, ", "));
    extension.proposal.sheets[first].notes.push_back(
        {extension.surveys[first].header_row,
         {code, sentence + names + '.', base::Json::object({{"tables", names}})}});
}

}  // namespace

Extension extend_register(std::span<const RegisteredPart> parts,
                          const std::vector<SheetSurvey>& surveys, const Choices& choices,
                          const std::function<void()>& tick) {
    check_roles(choices);
    const auto rank = [](const Extension& one) {
        return std::pair{list_referred_tables(one.proposal).size(), !one.proposal.obstacle};
    };
    auto best = extend_part(parts.front(), surveys, choices, tick);
    std::set<std::string> elsewhere;
    for (const auto& part : parts.subspan(1)) {
        auto other = extend_part(part, surveys, choices, tick);
        if (rank(other) > rank(best)) std::swap(other, best);
        for (auto& name : list_referred_tables(other.proposal)) elsewhere.insert(std::move(name));
    }
    std::set<std::string> unread;
    for (const auto& part : parts) unread.insert(part.unread.begin(), part.unread.end());
    note_missed_tables(
        best, "other_contract",
        "No column can refer to these tables, which are in another contract: ", elsewhere);
    note_missed_tables(
        best, "unread_names",
        "References by name may be missed, because you cannot read all values of: ", unread);
    return best;
}

}  // namespace design
