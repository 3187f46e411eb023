// SPDX-License-Identifier: Apache-2.0
#include "design/second_workbook/added_tables.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lang/registers/declined_history.hpp"

namespace design {

ProposalContext list_taken_names(const lang::File& file) {
    ProposalContext taken{file.name, reserve_collection_names(file.name)};
    // A parameter cannot have the name of a collection.
    for (const auto& type : file.types) {
        taken.collections.reserve(type.name);
        for (const auto& member : type.members) taken.collections.reserve(member.name);
    }
    for (const auto& function : file.functions)
        for (const auto& parameter : function.parameters) taken.collections.reserve(parameter.name);
    for (const auto& other : file.collections) {
        taken.collections.reserve(other.name);
        taken.members.reserve(other.name);
        if (other.declared) taken.singulars.reserve(other.declared->singular);
    }
    return taken;
}

Choices follow_table(const lang::File& file, const lang::Collection& table, Choices choices) {
    const auto& model = table.declared.value();
    const auto& stated = choices.stated;
    auto& audit = choices.audit;
    if (!stated.role) choices.role = "admin";
    if (!stated.history && model.history)
        audit.years = model.history->years;
    else if (!stated.history &&
             std::ranges::contains(lang::list_declined_histories(file), table.name))
        audit.keeps_history = false;
    audit.has_erase_right = stated.erase_role;
    for (const auto& right : model.rights) {
        if (right.roles.empty() || right.for_any_owner) continue;
        const auto roles = fmt::format("{}", fmt::join(right.roles, ", "));
        if (right.verb == "create" && !stated.role) choices.role = roles;
        if (right.verb == "update" && !stated.reasons) audit.needs_reasons = right.needs_reason;
        if (right.verb == "erase" && !stated.erase_role && (model.history || !right.is_inherited)) {
            audit.erase_role = roles;
            audit.has_erase_right = true;
        }
    }
    return choices;
}

}  // namespace design
