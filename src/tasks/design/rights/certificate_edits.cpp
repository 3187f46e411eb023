// SPDX-License-Identifier: Apache-2.0
#include "design/rights/certificate_edits.hpp"

#include <fmt/format.h>

#include <optional>
#include <vector>

#include "design/file_survey.hpp"
#include "design/member_uses.hpp"
#include "design/proposed_source.hpp"
#include "design/rule_edits.hpp"

namespace design {

namespace {

std::optional<TokenRange> find_certificate(const EditedCollection& edited) {
    const auto& text = edited.text();
    for (const auto one : text.list_declarations())
        if (text.is(one.first, "certificate") && text.is(one.first + 3, edited.collection().name))
            return one;
    return std::nullopt;
}

std::string write_certificate(const EditedCollection& edited, const std::string& title,
                              const SetCertificate& change) {
    const auto& roles = change.roles;
    if (change.columns.empty() || roles.empty())
        refuse("empty_certificate", "A certificate needs a column, and a role that issues it.");
    for (const auto& role : roles) check_role(role);
    auto shown = change.columns;
    for (auto& column : shown) column = edited.describe(column).name;
    auto text = fmt::format("certificate {} for {} {{\n    show {};\n", base::quote_json(title),
                            edited.collection().name, fmt::join(shown, ", "));
    if (!change.where.empty())
        text += fmt::format("    while {};\n",
                            write_conditions(edited, change.where, ConditionUse::other));
    if (!change.until.empty())
        text += fmt::format("    until {};\n", edited.describe(change.until).name);
    text += fmt::format("    issue by {};\n", fmt::join(roles, ", "));
    if (const auto old = find_certificate(edited))
        for (const auto item : edited.text().list_items(*old))
            if (edited.text().is(item.first, "read"))
                text += "    " + edited.text().spell(item) + '\n';
    return text + '}';
}

}  // namespace

void apply_change(EditedCollection& edited, const SetCertificate& change) {
    const auto title = require_label(change.title);
    for (const auto& other : edited.file().certificates) {
        const bool is_own = other.collection.text == edited.collection().name;
        if (!is_own && other.title == title)
            refuse("certificate_taken", "Another certificate has this title. Choose another one.");
        if (is_own && other.rows)
            refuse("certificate_rows",
                   "This certificate shows linked rows, so only its source can change it.");
    }
    const auto declaration = write_certificate(edited, title, change);
    if (const auto old = find_certificate(edited))
        edited.text().replace(*old, declaration);
    else
        edited.text().add_after(edited.range(), '\n' + declaration);
}

void require_no_certified_use(const EditedCollection& edited, const std::string& member) {
    if (is_used_by_certificate(edited.text(), edited.collection().name, member))
        refuse("certified_column",
               "A certificate uses this column. Change that certificate first. Issued certificates "
               "that show the column become out of date when it is removed or gets another type.");
}

void require_no_certificate(const EditedCollection& edited) {
    if (find_certificate(edited))
        refuse("certified_table", "This table has a certificate, so it cannot be retired alone.");
}

}  // namespace design
