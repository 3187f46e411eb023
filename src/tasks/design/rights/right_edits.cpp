// SPDX-License-Identifier: Apache-2.0
#include "design/rights/right_edits.hpp"

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <utility>
#include <vector>

#include "design/choice_edits.hpp"
#include "design/file_survey.hpp"
#include "design/member_uses.hpp"
#include "design/proposed_source.hpp"
#include "design/rights/right_list.hpp"
#include "design/rule_edits.hpp"
#include "lang/compiler.hpp"
#include "lang/cursor.hpp"

namespace design {

namespace {

constexpr std::size_t kRightRolesMax = 16;
constexpr std::string_view kLimitVerb = "limit";

using NameList = std::vector<std::string>;

bool is_listed(const NameList& names, const std::string& name) {
    return std::ranges::contains(names, name);
}

void add_to_list(NameList& names, const NameList& added) {
    for (const auto& name : added)
        if (!is_listed(names, name)) names.push_back(name);
}

bool has_steps(const RightList& rights, const std::string& member) {
    return std::ranges::any_of(rights, [&](const WrittenRight& right) {
        return right.verb == "step" && is_listed(right.columns, member);
    });
}

void require_no_steps(const RightList& rights, const std::string& member) {
    if (has_steps(rights, member))
        refuse("has_steps", "The column " + member + " has steps. Remove them first.");
}

/// Removes a role or a column from the rights with this verb, and the rights that have no other.
void remove_listed(RightList& rights, std::string_view verb, NameList WrittenRight::* list,
                   const std::string& name) {
    for (auto right = rights.begin(); right != rights.end();) {
        auto& names = (*right).*list;
        const bool was_last = right->verb == verb && std::erase(names, name) > 0 && names.empty();
        right = was_last ? rights.erase(right) : right + 1;
    }
}

void replace_column(RightList& rights, const std::string& from, const std::string& to) {
    for (auto& right : rights) {
        std::ranges::replace(right.columns, from, to);
        add_to_list(right.columns, std::exchange(right.columns, {}));
    }
}

/// Adds the roles to a right that says the same, if there is one.
void merge_right(RightList& rights, WrittenRight added) {
    for (auto& right : rights) {
        auto same = added;
        same.roles = right.roles;
        same.statement = right.statement;
        same.tested = right.tested;
        if (same != right) continue;
        if (right.roles.empty())
            refuse("right_of_everyone", "Everyone has this right. Take it from everyone first.");
        return add_to_list(right.roles, added.roles);
    }
    rights.push_back(std::move(added));
}

NameList require_roles(const NameList& chosen) {
    if (chosen.empty() || chosen.size() > kRightRolesMax)
        refuse("no_role", "A right or a step needs 1 to 16 roles.");
    for (const auto& role : chosen) check_role(role);
    NameList roles;
    add_to_list(roles, chosen);
    return roles;
}

void check_right(const SetRight& change) {
    const auto& verb = change.verb;
    const auto columns = change.columns.size();
    const bool is_plain =
        verb == "create" || verb == "delete" || verb == "erase" || verb == kLimitVerb;
    const bool has_columns = verb == "update" || (verb == kCreateAnyVerb && columns == 1);
    if (verb != "read" && !(change.where.empty() && (is_plain ? columns == 0 : has_columns)))
        refuse("bad_right",
               "A right is create, delete, erase, limit, create_any with one column, update "
               "with any columns, or read with any columns and conditions.");
}

[[noreturn]] void refuse_several_rights() {
    refuse("several_rights", "The source has several rules for this, which differ in their "
                             "conditions. Change them in the source.");
}

bool is_change(const WrittenRight& right) { return right.verb == "update" || right.verb == "step"; }

/// Whether this is an update or a step with the condition under which its roles read.
bool is_limited(const RightList& rights, const WrittenRight& right) {
    const auto reads_same_records = [&](const std::string& role) {
        return std::ranges::any_of(rights, [&](const WrittenRight& read) {
            return read.verb == "read" && is_listed(read.roles, role) &&
                   read.condition == right.condition;
        });
    };
    return is_change(right) && !right.condition.empty() && !right.roles.empty() &&
           std::ranges::all_of(right.roles, reads_same_records);
}

/// Another condition needs a new statement.
WrittenRight with_condition(WrittenRight right, const std::string& condition) {
    if (right.condition == condition) return right;
    if (!right.condition.empty() && !condition.empty()) refuse_several_rights();
    right.condition = condition;
    right.tested.clear();
    right.statement = 0;
    return right;
}

WrittenRight without_limit(const RightList& rights, const WrittenRight& right) {
    return is_limited(rights, right) ? with_condition(right, "") : right;
}

/// Returns the model as a further right of the role, with the limit of its other changes.
WrittenRight copy_for_role(const RightList& rights, WrittenRight model, const std::string& role) {
    model.roles = {role};
    for (const auto& right : rights)
        if (is_listed(right.roles, role) && is_limited(rights, right))
            return with_condition(std::move(model), right.condition);
    return model;
}

std::string require_reading_condition(const EditedCollection& edited, const RightList& rights,
                                      const std::string& role) {
    NameList conditions;
    for (const auto& right : rights) {
        if (right.verb != "read" || !is_listed(right.roles, role) || right.condition.empty())
            continue;
        add_to_list(conditions, {right.condition});
        for (const auto& name : right.tested)
            if (edited.describe(name).is_private)
                refuse("private_limit", "Every node checks a change, and not every node can read a "
                                        "private value. Make the column " +
                                            name + " public first.");
    }
    if (conditions.size() != 1)
        refuse("bad_limit", "The role needs exactly one reading rule with conditions.");
    return conditions.front();
}

/// Gives the condition to the updates and steps of the role.  An empty one lifts their limit.
void set_limit(RightList& rights, const std::string& role, const std::string& condition) {
    RightList changed;
    const auto before = std::exchange(rights, {});
    for (auto right : before) {
        if (is_change(right) && is_listed(right.roles, role) &&
            (condition.empty() ? is_limited(before, right) : right.condition != condition)) {
            changed.emplace_back(with_condition(right, condition)).roles = {role};
            std::erase(right.roles, role);
            if (right.roles.empty()) continue;
        }
        rights.push_back(std::move(right));
    }
    for (auto& right : changed) merge_right(rights, std::move(right));
}

/// Returns what a new right takes over from those of the table.
WrittenRight copy_usual_right(const RightList& rights, const std::string& verb) {
    if (const auto same = std::ranges::find(rights, verb, &WrittenRight::verb);
        same != rights.end())
        return without_limit(rights, *same);
    WrittenRight right{.verb = verb};
    for (const auto& other : rights) {
        if (other.verb == "update" || other.verb == "delete") {
            right.needs_reason |= other.needs_reason;
            right.needs_own_key |= other.needs_own_key;
        }
        if (other.verb == "step" && verb == "update")
            right.is_for_any_owner = other.is_for_any_owner;
    }
    return right;
}

void give_plain_right(RightList& rights, const std::string& verb, const NameList& roles) {
    auto right = copy_usual_right(rights, verb);
    right.roles = roles;
    merge_right(rights, std::move(right));
}

void give_update(RightList& rights, const std::string& role, const NameList& columns) {
    auto own = rights;
    std::erase_if(own,
                  [&](auto& one) { return one.verb != "update" || !is_listed(one.roles, role); });
    if (own.empty()) own = {copy_for_role(rights, copy_usual_right(rights, "update"), role)};
    // Rights with the same columns can differ in their conditions, and change together.
    const auto& first = own.front();
    for (const auto& other : own)
        if ((other.condition != first.condition && other.columns != first.columns) ||
            other.needs_reason != first.needs_reason || other.needs_own_key != first.needs_own_key)
            refuse_several_rights();
    remove_listed(rights, "update", &WrittenRight::roles, role);
    for (auto& right : own) {
        right.roles = {role};
        right.columns = columns;
        if (std::ranges::none_of(rights, [&](const WrittenRight& one) {
                return one.verb == "update" && one.condition == right.condition &&
                       is_listed(one.roles, role);
            }))
            merge_right(rights, std::move(right));
    }
}

void check_readers(const NameList& roles) {
    for (const auto& role : roles)
        if (is_listed({"admin", "miner", "witness"}, role) || role.starts_with("reads_"))
            refuse("reserved_role",
                   "The role " + role + " cannot get a reading right. Make a new role.");
}

/// An undeclared `erase` follows `delete` or `update`.  It is declared before they change, so that
/// one right does not bring or take another.  Only an undeclared one obeys locks, so it stays then.
RightList read_with_erase(EditedCollection& edited, const std::string& changed) {
    auto rights = read_right_list(edited);
    const bool has_locks = std::ranges::any_of(edited.declared().sign_offs, &lang::SignOff::locks);
    const bool has_private = std::ranges::any_of(edited.list_members(), [&](auto member) {
        return edited.text().spell(member).contains("private");
    });
    if (std::ranges::contains(rights, "erase", &WrittenRight::verb) ||
        (changed != "erase" && (has_locks || !has_private)))
        return rights;
    const auto compiled = lang::compile(edited.text().finish());
    if (!compiled) return rights;
    const auto collection = std::ranges::find(compiled->file.collections, edited.collection().name,
                                              &lang::Collection::name);
    for (const auto& right : collection->declared->rights)
        if (right.is_inherited)
            rights.push_back(
                {.verb = right.verb,
                 .roles = right.roles,
                 .is_for_any_owner = right.for_any_owner,
                 .needs_own_key = right.needs_own_key,
                 .needs_reason = right.needs_reason,
                 .condition = right.condition ? lang::spell(right.condition->tokens) : ""});
    return rights;
}

/// An undeclared `recompute` needs an `update` of all columns.  It stays with the last one's roles.
void keep_recompute(const EditedCollection& edited, RightList& rights) {
    const auto allows_recompute = [](const WrittenRight& right) {
        return right.verb == "recompute" ||
               (right.verb == "update" && right.columns.empty() && right.condition.empty());
    };
    const auto is_computed = [&text = edited.text()](TokenRange member) {
        return !text.is(find_member_name(text, member) - 1, "derived") &&
               find_formula(text, member).first != 0;
    };
    if (std::ranges::any_of(rights, allows_recompute) ||
        std::ranges::none_of(edited.list_members(), is_computed))
        return;
    for (const auto& right : read_right_list(edited))
        if (allows_recompute(right))
            return rights.push_back({.verb = "recompute",
                                     .roles = right.roles,
                                     .is_for_any_owner = right.is_for_any_owner,
                                     .needs_own_key = right.needs_own_key});
}

bool is_edited_step(const WrittenRight& right, const Transition& transition) {
    return right.verb == "step" && is_listed(right.columns, transition.column) &&
           right.from == transition.from && right.to == transition.to;
}

/// Returns the edited step as a further role gets it.  Its statements may differ only in limits.
WrittenRight copy_usual_step(const RightList& rights, const Transition& transition) {
    RightList steps;
    for (const auto& right : rights)
        if (is_edited_step(right, transition)) merge_right(steps, without_limit(rights, right));
    if (steps.size() > 1) refuse_several_rights();
    if (!steps.empty()) return steps.front();
    const auto update = copy_usual_right(rights, "update");
    return {.verb = "step",
            .columns = {transition.column},
            .from = transition.from,
            .to = transition.to,
            .is_for_any_owner = update.is_for_any_owner,
            .needs_own_key = update.needs_own_key,
            .condition = is_listed(update.tested, transition.column) ? "" : update.condition};
}

/// The compiler refuses the translation of a label that nothing has.
void remove_step_translations(EditedCollection& edited, const RightList& remaining) {
    auto& text = edited.text();
    for (const auto& old : read_right_list(edited)) {
        bool is_used = old.label.empty() ||
                       std::ranges::contains(remaining, old.label, &WrittenRight::label) ||
                       std::ranges::contains(edited.file().forms, old.label, &lang::Form::name) ||
                       std::ranges::contains(edited.file().views, old.label, &lang::View::name);
        for (const auto other : text.list_declarations())
            if (text.is(other.first, "collection") && other.first != edited.range().first)
                for (const auto item : text.list_items(other))
                    is_used |= text.is(item.first, "step") &&
                               text.at(text.find(item, "label") + 1).text == old.label;
        if (!is_used) edited.remove_translations(old.label);
    }
}

void grant_right(EditedCollection& edited, const SetRight& change) {
    check_right(change);
    const auto& verb = change.verb;
    const auto roles = require_roles(change.roles);
    auto rights = read_with_erase(edited, verb);
    NameList columns;
    for (const auto& name : change.columns) add_to_list(columns, {edited.find_rules(name).name});
    if (verb == "update") {
        for (const auto& name : columns) require_no_steps(rights, name);
        for (const auto& role : roles) give_update(rights, role, columns);
        keep_recompute(edited, rights);
    } else if (verb == kLimitVerb) {
        for (const auto& role : roles)
            set_limit(rights, role, require_reading_condition(edited, rights, role));
        keep_recompute(edited, rights);
    } else if (verb == "read" || verb == kCreateAnyVerb) {
        if (verb == "read") check_readers(roles);
        merge_right(rights,
                    {.verb = verb,
                     .columns = columns,
                     .roles = roles,
                     .condition = write_conditions(edited, change.where, ConditionUse::other)});
    } else {
        give_plain_right(rights, verb, roles);
    }
    write_right_list(edited, rights);
}

void withdraw_right(EditedCollection& edited, const SetRight& change) {
    const auto& verb = change.verb;
    if (verb != kCreateAnyVerb) check_right(change);
    const auto before = read_with_erase(edited, verb);
    auto rights = before;
    if (change.roles.empty())
        std::erase_if(rights, [&](auto& one) { return one.verb == verb && one.roles.empty(); });
    for (const auto& role : change.roles) {
        remove_listed(rights, verb, &WrittenRight::roles, role);
        if (verb == kLimitVerb) set_limit(rights, role, "");
        if (verb == "create") remove_listed(rights, kCreateAnyVerb, &WrittenRight::roles, role);
    }
    if (rights == before) refuse("no_right", "The role does not have this right.");
    if (verb == "erase" && !std::ranges::contains(rights, verb, &WrittenRight::verb))
        refuse("last_eraser", "Somebody must be able to erase private values. Give this right to "
                              "another role first.");
    keep_recompute(edited, rights);
    write_right_list(edited, rights);
}

}  // namespace

void apply_change(EditedCollection& edited, const SetRight& change) {
    (change.is_given ? grant_right : withdraw_right)(edited, change);
}

void apply_change(EditedCollection& edited, const SetStep& change) {
    const auto& [name, from, to] = change.transition;
    if (edited.describe(name).is_private)
        refuse("private_steps", "Every node checks a step, and not every node can read a private "
                                "value. Make the column public first.");
    for (const auto& state : {from, to}) require_stored_choice(edited, name, state);
    if (from == to) refuse("bad_step", "A step must lead to another state.");
    auto rights = read_with_erase(edited, "update");
    const auto is_edited = [&](const WrittenRight& one) {
        return is_edited_step(one, change.transition);
    };
    const auto usual = copy_usual_step(rights, change.transition);
    RightList steps;
    for (const auto& role : require_roles(change.roles)) {
        const auto own = std::ranges::find_if(
            rights, [&](auto& one) { return is_edited(one) && is_listed(one.roles, role); });
        auto step = own != rights.end() ? *own : copy_for_role(rights, usual, role);
        step.roles = {role};
        step.needs_reason = change.needs_reason;
        step.label = make_label(change.label);
        merge_right(steps, std::move(step));
    }
    const auto place = std::ranges::find_if(rights, is_edited) - rights.begin();
    std::erase_if(rights, is_edited);
    rights.insert(rights.begin() + place, steps.begin(), steps.end());
    remove_listed(rights, "update", &WrittenRight::columns, name);
    remove_step_translations(edited, rights);
    write_right_list(edited, rights);
}

void apply_change(EditedCollection& edited, const RemoveStep& change) {
    const auto& name = change.transition.column;
    const auto before = read_right_list(edited);
    auto rights = before;
    if (std::erase_if(rights, [&](auto& one) { return is_edited_step(one, change.transition); }) ==
        0)
        refuse("no_step", "The column has no such step.");
    if (!has_steps(rights, name)) {
        const bool is_open = std::ranges::any_of(
            rights, [](auto& one) { return one.verb == "create" && one.roles.empty(); });
        for (const auto& right : before)
            if (right.verb == kCreateAnyVerb && is_listed(right.columns, name) && !is_open)
                give_plain_right(rights, "create", right.roles);
        remove_listed(rights, kCreateAnyVerb, &WrittenRight::columns, name);
    }
    remove_step_translations(edited, rights);
    write_right_list(edited, rights);
}

void rename_in_rights(EditedCollection& edited, const std::string& from, const std::string& to) {
    auto rights = read_right_list(edited);
    replace_column(rights, from, to);
    write_right_list(edited, rights);
}

void convert_in_rights(EditedCollection& edited, const std::string& old, const Member& next) {
    auto rights = read_right_list(edited);
    require_no_steps(rights, old);
    if (std::ranges::none_of(rights, [&](const WrittenRight& right) {
            return right.verb == "update" && right.tested.empty() &&
                   (right.columns.empty() || is_listed(right.columns, old));
        }))
        refuse("no_update", "The register does not let users correct every record, so they could "
                            "not all be converted.");
    if (!next.is_private) remove_listed(rights, "read", &WrittenRight::columns, old);
    replace_column(rights, old, next.name);
    write_right_list(edited, rights);
}

void remove_from_rights(EditedCollection& edited, const std::string& member) {
    auto rights = read_right_list(edited);
    require_no_steps(rights, member);
    const auto& successor = edited.find_rules(member).successor;
    if (!successor.empty()) replace_column(rights, member, successor);
    for (const char* verb : {"read", "update"})
        remove_listed(rights, verb, &WrittenRight::columns, member);
    for (const auto& right : rights)
        if (right.verb == "read" && is_listed(right.tested, member))
            refuse("decides_reading", "The column " + member +
                                          " decides which records a role sees. Change that right "
                                          "first.");
    write_right_list(edited, rights);
}

void require_no_step_to(const EditedCollection& edited, const std::string& member,
                        const std::string& choice) {
    const bool is_first =
        !edited.find_rules(member).value && edited.describe(member).choices.front() == choice;
    for (const auto& right : read_right_list(edited))
        if (right.verb == "step" && is_listed(right.columns, member) &&
            (is_first || right.to == choice))
            refuse("choice_of_step", "A step leads to this choice, or new records begin with it. "
                                     "Change the steps first.");
}

}  // namespace design
