// SPDX-License-Identifier: Apache-2.0
#include "design/second_workbook/added_tables.hpp"

#include <fmt/format.h>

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

Choices follow_table(const lang::Declaration& model, Choices choices) {
    const auto& stated = choices.stated;
    auto& audit = choices.audit;
    if (!stated.role) choices.role = "admin";
    if (!stated.history) {
        audit.keeps_history = model.history.has_value();
        audit.years = model.history ? model.history->years : 0;
    }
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
