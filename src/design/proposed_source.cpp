// SPDX-License-Identifier: Apache-2.0
#include "design/proposed_source.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lang/registers/parse_register.hpp"

namespace design {

namespace {

std::string write_collection_options(const ProposedSheet& sheet) {
    std::vector<std::string> options;
    if (sheet.singular != lang::guess_singular(sheet.collection))
        options.push_back(" singular " + sheet.singular);
    if (auto label = write_label(sheet.collection, sheet.label); !label.empty())
        options.push_back(std::move(label));
    const auto title = std::ranges::find_if(sheet.columns, [](const ProposedColumn& column) {
        const auto& member = column.member;
        return !column.is_left_out && member.kind == Kind::string && !member.is_key &&
               !member.is_private && !member.is_optional;
    });
    // Such a member may have the same value in many records, so the key comes first.
    if (title != sheet.columns.end() && sheet.key.size() == 1)
        options.push_back(fmt::format(R"( title "{{{}}} {{{}}}")",
                                      sheet.columns[sheet.key[0]].member.name, title->member.name));
    return fmt::format("{}", fmt::join(options, ","));
}

std::string write_collection(const ProposedSheet& sheet, const std::string& role) {
    auto text =
        fmt::format("\ncollection {}{} {{\n", sheet.collection, write_collection_options(sheet));
    for (const auto& column : sheet.columns)
        if (!column.is_left_out) text += "    " + write_member(column.member) + '\n';
    return text + "    create, update, delete by " + role + ";\n}\n";
}

}  // namespace

std::string write_source(const Proposal& proposal, const std::string& role) {
    auto source = fmt::format("contract {} version 1;\n", proposal.contract);
    for (const auto sheet : proposal.order)
        source += write_collection(proposal.sheets[sheet], role);
    return source;
}

}  // namespace design
