// SPDX-License-Identifier: Apache-2.0
#include "design/proposed_source.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "design/names.hpp"
#include "lang/registers/parse_register.hpp"

namespace design {

namespace {

constexpr std::size_t kTitleNamesMax = 3;

/// Returns the members by which people know a record.  A title has only their names, so they can be
/// private: a page then shows the key alone to those who cannot read them.
std::vector<std::string> list_title_members(const ProposedSheet& sheet) {
    constexpr std::array kNames{"name",     "full_name", "first_name",   "given_name",
                                "forename", "last_name", "family_name",  "surname",
                                "vorname",  "nachname",  "familienname", "title",
                                "titel",    "subject",   "bezeichnung"};
    std::vector<const Member*> texts;
    for (const auto& column : sheet.columns)
        if (!column.is_left_out && column.member.kind == Kind::string && !column.member.is_key)
            texts.push_back(&column.member);
    std::vector<std::string> names;
    for (const auto* member : texts)
        if (std::ranges::count(kNames, member->name) > 0 && names.size() < kTitleNamesMax)
            names.push_back(member->name);
    if (!names.empty()) return names;
    for (const auto* member : texts)
        if (member->name.ends_with("name")) return {member->name};
    for (const auto* member : texts)
        if (!member->is_private && !member->is_optional && sheet.key.size() == 1)
            return {member->name};
    return {};
}

std::string write_collection_options(const ProposedSheet& sheet, const AuditChoices& audit) {
    std::vector<std::string> options;
    if (sheet.singular != lang::guess_singular(sheet.collection))
        options.push_back(" singular " + sheet.singular);
    if (auto label = write_label(sheet.collection, sheet.label); !label.empty())
        options.push_back(std::move(label));
    if (const auto names = list_title_members(sheet); !names.empty()) {
        // Many records may have the same name, so the key comes first.
        std::string title;
        for (const auto column : sheet.key) title += " {" + sheet.columns[column].member.name + '}';
        for (const auto& name : names) title += " {" + name + '}';
        options.push_back(" title \"" + title.substr(1) + '"');
    }
    if (audit.keeps_history && audit.years == 0) options.emplace_back(" keep history");
    if (audit.keeps_history && audit.years > 0)
        options.push_back(
            fmt::format(" keep history {} year{}", audit.years, audit.years == 1 ? "" : "s"));
    return fmt::format("{}", fmt::join(options, ","));
}

std::string write_rights(const ProposedSheet& sheet, const Choices& choices) {
    const auto& audit = choices.audit;
    auto text = fmt::format("    create, update, delete by {}{};\n", choices.role,
                            audit.needs_reasons ? " with reason" : "");
    if (audit.keeps_history && sheet.has_private_members())
        text += fmt::format("    erase by {}{};\n", audit.erase_role,
                            audit.needs_reasons ? " with reason" : "");
    if (const auto& sign_off = audit.sign_off)
        text += fmt::format("    sign {} {} by {}{}{};\n", sheet.sign_off,
                            base::quote_json(make_label(sign_off->meaning)), sign_off->role,
                            sign_off->excludes_authors ? ", not author" : "",
                            sign_off->locks ? ", locks" : "");
    return text;
}

std::string write_collection(const ProposedSheet& sheet, const Choices& choices) {
    auto text = fmt::format("\ncollection {}{} {{\n", sheet.collection,
                            write_collection_options(sheet, choices.audit));
    for (const auto& column : sheet.columns)
        if (!column.is_left_out) text += "    " + write_member(column.member) + '\n';
    return text + write_rights(sheet, choices) + "}\n";
}

}  // namespace

std::string write_source(const Proposal& proposal, const Choices& choices) {
    auto source = fmt::format("contract {} version 1;\n{}", proposal.contract,
                              choices.utc_offset.write_declaration());
    for (const auto sheet : proposal.order)
        source += write_collection(proposal.sheets[sheet], choices);
    return source;
}

}  // namespace design
