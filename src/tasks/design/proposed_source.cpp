// SPDX-License-Identifier: Apache-2.0
#include "design/proposed_source.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "contract/contract.hpp"
#include "design/history_edits.hpp"
#include "design/names.hpp"
#include "design/zone_declaration.hpp"
#include "lang/cursor.hpp"
#include "lang/registers/outline.hpp"
#include "lang/registers/parse_register.hpp"
#include "text/latin_name.hpp"

namespace design {

namespace {

constexpr std::size_t kTitleNamesMax = 3;
constexpr std::size_t kSignOffNameMax = 12;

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
    for (const auto& column : sheet.columns)
        if (column.names_rows) names.push_back(column.member.name);
    if (!names.empty()) return names;
    for (const auto* member : texts)
        if (std::ranges::contains(kNames, member->name) && names.size() < kTitleNamesMax)
            names.push_back(member->name);
    if (!names.empty()) return names;
    for (const auto* member : texts)
        if (member->name.ends_with("name")) return {member->name};
    if (sheet.number && sheet.columns.size() == 1 && !texts.empty()) return {texts[0]->name};
    for (const auto& column : sheet.columns)
        if (std::ranges::contains(texts, &column.member) && !column.member.is_private &&
            !column.has_blanks && sheet.key.size() <= 1)
            return {column.member.name};
    return {};
}

std::string write_collection_options(const ProposedSheet& sheet, const AuditChoices& audit) {
    std::vector<std::string> options;
    if (sheet.is_owned) options.emplace_back(" owned");
    if (sheet.singular != lang::guess_singular(sheet.collection))
        options.push_back(" singular " + sheet.singular);
    if (auto label = write_label(sheet.collection, sheet.label); !label.empty())
        options.push_back(std::move(label));
    if (const auto names = list_title_members(sheet); !names.empty()) {
        // Many records may have the same name, so the key comes first.
        std::string title = sheet.number ? " {" + sheet.number->name + '}' : "";
        for (const auto column : sheet.key) title += " {" + sheet.columns[column].member.name + '}';
        for (const auto& name : names)
            if (!title.contains('{' + name + '}')) title += " {" + name + '}';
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
    auto text = fmt::format("    create, update, delete by {}{};\n", sheet.role,
                            audit.needs_reasons ? " with reason" : "");
    if ((audit.keeps_history || audit.has_erase_right) && sheet.has_private_members())
        text += fmt::format("    erase by {}{};\n", audit.erase_role,
                            audit.needs_reasons ? " with reason" : "");
    if (audit.sign_off) text += "    " + write_sign_off(sheet.sign_off, *audit.sign_off) + '\n';
    return text;
}

/// Users see the tables in the order of their sheets.
std::string write_outline(const Proposal& proposal) {
    if (proposal.order.size() == 1) return {};
    lang::RegisterOutline outline{{proposal.contract}, {}};
    for (const auto& sheet : proposal.sheets)
        if (!sheet.collection.empty()) outline.tables.push_back(sheet.collection);
    return '\n' + outline.write_constants();
}

[[noreturn]] void refuse_role() {
    refuse("bad_role", "The name of a role has lowercase letters, digits and underscores, begins "
                       "with a letter, and is no keyword.");
}

}  // namespace

void check_role(const std::string& role) {
    if (!contract::is_name(role) || lang::is_keyword(role)) refuse_role();
}

void check_roles(const Choices& choices) {
    check_role(choices.role);
    check_role(choices.audit.erase_role);
    if (choices.audit.sign_off) check_sign_off(*choices.audit.sign_off);
}

void check_sign_off(const SignOffChoices& sign_off) {
    check_role(sign_off.role);
    if (sign_off.role == "not" || sign_off.role == "locks") refuse_role();
    if (make_label(sign_off.meaning).empty())
        refuse("no_meaning", "A sign-off needs a meaning, such as Checked.");
}

std::string name_sign_off(const SignOffChoices& sign_off, Names& names) {
    // The names of its actions begin with `unsign_` and the singular.
    return names.add(text::to_latin_name(make_label(sign_off.meaning)).substr(0, kSignOffNameMax),
                     "sign");
}

std::string write_sign_off(const std::string& name, const SignOffChoices& sign_off) {
    return fmt::format("sign {} {} by {}{}{};", name,
                       base::quote_json(make_label(sign_off.meaning)), sign_off.role,
                       sign_off.excludes_authors ? ", not author" : "",
                       sign_off.locks ? ", locks" : "");
}

std::string write_collection(const ProposedSheet& sheet, const Choices& choices) {
    auto text = fmt::format("collection {}{} {{\n", sheet.collection,
                            write_collection_options(sheet, choices.audit));
    if (sheet.number) text += "    " + write_member(*sheet.number) + '\n';
    for (const auto& column : sheet.columns)
        if (!column.is_left_out) text += "    " + write_member(column.member) + '\n';
    return text + write_rights(sheet, choices) + '}';
}

std::string append_tables(std::string source, const Proposal& proposal, const Choices& choices) {
    std::vector<std::string> names;
    for (const auto index : proposal.order) {
        source += '\n' + write_collection(proposal.sheets[index], choices) + '\n';
        names.push_back(proposal.sheets[index].collection);
    }
    return choices.audit.keeps_history ? source : decline_histories(source, names);
}

std::string write_source(const Proposal& proposal, const Choices& choices) {
    const auto head = fmt::format("contract {} version 1;\n{}{}", proposal.contract,
                                  choices.utc_offset.write_declaration(), write_outline(proposal));
    return append_tables(head, proposal, choices) +
           propose_time_zone(proposal.sheets[proposal.order.front()].collection, choices.time_zone);
}

}  // namespace design
