// SPDX-License-Identifier: Apache-2.0
// The changes of a register that has records.
#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "design/edit.hpp"
#include "lives/checks/checks.hpp"
#include "lives/steps.hpp"

namespace lives {

namespace {

using registers::Condition;
using registers::Operator;
using registers::Variable;

std::optional<Column> choose_column(const Step& step, bool (*suits)(const Column&)) {
    auto columns = step.world.model.declared.list_columns();
    std::erase_if(columns, [&](const Column& one) { return !suits(one); });
    if (columns.empty()) return std::nullopt;
    // A column that changes twice is more likely to show a fault than two that change once.
    const auto changed =
        std::ranges::find_if(columns, [](const Column& one) { return !one.former_names.empty(); });
    if (changed != columns.end() && step.dice.chance("again", 50)) return *changed;
    return step.dice.pick("column", columns, &Column::id);
}

bool is_unused(const Column& column) { return !column.is_pinned && !column.is_checked; }

bool is_public_input(const Column& column) { return !column.is_private && !column.is_computed(); }

std::string describe_type(const Column& column) {
    return (column.is_private ? "private " : "") + write_type(column);
}

bool run_add(const Step& step) {
    auto& [model, story, product] = step.world;
    const auto column =
        draw_column(step.dice, fmt::format("added{}", step.number), model.declared.has_private);
    story.push_back(fmt::format("the admin adds {}: {}, with the default \"{}\"", column.name,
                                describe_type(column), column.default_value));
    product.edit(design::AddColumn{column.name, make_new_type(column), column.default_value});
    model.add_column(column);
    return true;
}

void rename_column(const Step& step, const Column& column) {
    auto& [model, story, product] = step.world;
    const auto name = fmt::format("renamed{}", step.number);
    story.push_back(fmt::format("the admin renames {} to {}", column.name, name));
    product.edit(design::RenameColumn{column.name, name});
    model.rename_column(column.id, name);
}

bool run_rename(const Step& step) {
    const auto column = choose_column(step, [](const Column&) { return true; });
    if (column) rename_column(step, *column);
    return column.has_value();
}

bool run_remove(const Step& step) {
    auto& [model, story, product] = step.world;
    const auto column = choose_column(step, is_unused);
    if (!column) return false;
    story.push_back("the admin removes " + column->name);
    product.edit(design::RemoveColumn{column->name});
    model.declared.column(column->id).is_removed = true;
    return true;
}

bool run_change_default(const Step& step) {
    auto& [model, story, product] = step.world;
    const auto column =
        choose_column(step, [](const Column& one) { return !one.default_value.empty(); });
    if (!column) return false;
    const auto value = draw_value(step.dice, *column, model.today);
    story.push_back(fmt::format("the admin changes the default of {} to {}", column->name, value));
    product.change_default(*column, value);
    model.declared.column(column->id).default_value = value;
    return true;
}

bool run_set_formula(const Step& step) {
    auto& [model, story, product] = step.world;
    const auto input = choose_column(
        step, [](const Column& one) { return is_public_input(one) && one.type == Type::integer; });
    if (!input) return false;
    const auto old = choose_column(step, [](const Column& one) { return one.is_computed(); });
    auto column = old.value_or(Column{
        .id = fmt::format("computed{}", step.number), .type = Type::integer, .input = input->id});
    column.factor = step.dice.between("factor", 3, 9);
    const auto operand = model.declared.column(column.input).name;
    story.push_back(
        fmt::format("the admin sets {} = {} * {}", column.name, operand, column.factor));
    product.store_formula(column.name, fmt::format("{} * {}", operand, column.factor), !old);
    if (!old) model.add_column(column);
    model.declared.column(column.id) = column;
    model.declared.column(column.input).is_pinned = true;
    return true;
}

bool run_add_check(const Step& step) {
    auto& [model, story, product] = step.world;
    const auto column = choose_column(step, [](const Column& one) {
        return is_public_input(one) && !one.is_checked &&
               (one.type == Type::date || one.type == Type::integer);
    });
    if (!column) return false;
    const bool is_date = column->type == Type::date;
    const auto limit = std::to_string(kCheckedMax);
    story.push_back("the admin adds the check " + column->name +
                    (is_date ? " >= today" : " <= " + limit));
    const auto condition = is_date ? Condition{column->name, Operator::ge, {}, Variable::today}
                                   : Condition{column->name, Operator::le, limit};
    product.edit(design::AddCheck{{condition}});
    model.declared.column(column->id).is_checked = true;
    return true;
}

bool run_add_sign_off(const Step& step) {
    auto& [model, story, product] = step.world;
    if (model.declared.sign_offs.size() >= 2) return false;
    const SignOff added{fmt::format("approved{}", step.number), step.dice.chance("not author", 50),
                        step.dice.chance("locks", 50)};
    story.push_back(fmt::format("the admin adds the sign-off {}{}{}", added.name,
                                added.excludes_authors ? ", not author" : "",
                                added.locks ? ", locks" : ""));
    product.edit(design::AddSignOff{{added.name, "reviewer", added.excludes_authors, added.locks}});
    model.declared.sign_offs.push_back(added);
    return true;
}

/// No record may notice these edits, and no other value may become valid.
bool run_edit_choice(const Step& step) {
    auto& [model, story, product] = step.world;
    const auto column = choose_column(
        step, [](const Column& one) { return one.is_private && one.type == Type::choice; });
    if (!column) return false;
    const bool retires = step.dice.chance("retires", 50);
    story.push_back(
        fmt::format("the admin {} a choice of {}", retires ? "retires" : "renames", column->name));
    const auto label = fmt::format("good{}x", step.number);
    if (retires)
        product.edit(design::RetireChoice{column->name, "passed"});
    else
        product.edit(design::RenameChoice{column->name, "passed", label});
    if (step.dice.chance("colours", 50))
        product.edit(design::ColourChoice{column->name, "passed", "green"});
    if (!retires && !product.has_disguise()) check_search(step.world, *column, "passed", label);
    for (const auto& record : model.list_records(model.today))
        check_answer(step.world, "a misspelt choice", Expected::refused,
                     product.update(draw_act_with_reason(step, record), {{column->id, "pased"}}));
    return true;
}

/// No cell may change.  A record that lacks a required value must get it with its next change.
bool run_switch_required(const Step& step) {
    auto& [model, story, product] = step.world;
    const auto column = choose_column(step, [](const Column& one) {
        return is_unused(one) && !one.is_computed() && one.default_value.empty();
    });
    const auto records = model.list_records(model.today);
    if (!column || std::ranges::any_of(records, [&](const Version& one) {
            return model.is_locked(one) || !model.passes_checks(one);
        }))
        return false;
    const bool is_required = !column->is_required;
    story.push_back(
        fmt::format("the admin makes {} {}", column->name, is_required ? "required" : "optional"));
    product.edit(design::SetRequired{column->name, is_required});
    model.declared.column(column->id).is_required = is_required;
    for (const auto& record : records)
        if (is_required && record.cell(column->id).show().empty()) correct_record(step, record);
    return true;
}

bool run_take_right(const Step& step) {
    auto& [model, story, product] = step.world;
    auto& columns = model.declared.columns;
    if (!std::ranges::contains(columns, Opening::trainee, &Column::opening)) return false;
    story.emplace_back("the admin takes the right of trainees away");
    product.edit(design::SetRight{.verb = "read", .roles = {"trainee"}, .is_given = false});
    for (auto& column : columns)
        if (column.opening == Opening::trainee) column.opening = Opening::none;
    return true;
}

/// Returns no edit if the dice choose no column.
std::vector<design::Change> draw_form(const Step& step, const std::string& name) {
    design::SetForm form{name};
    for (auto& column : step.world.model.declared.columns) {
        const bool is_askable = !column.is_removed && !column.is_computed() && !column.has_steps &&
                                column.type != Type::reference && column.type != Type::organisation;
        if (!is_askable || !step.dice.chance("asks " + column.id, 50)) continue;
        form.columns.push_back(column.name);
        column.forms.insert(name);
    }
    if (form.columns.empty()) return {};
    step.world.story.push_back("the same version adds " + name);
    return {form};
}

/// checks/views.cpp says which records it must have.
bool run_add_view(const Step& step) {
    auto& [model, story, product] = step.world;
    const auto column = choose_column(step, [](const Column& one) {
        return one.is_private && !one.has_view && !one.is_computed();
    });
    if (!column) return false;
    Condition condition{column->name, Operator::empty, false};
    if (column->type == Type::choice) condition = {column->name, Operator::eq, "passed"};
    if (column->type == Type::date)
        condition = {column->name, Operator::lt, {}, Variable::today, kViewDays};
    if (column->is_number()) condition = {column->name, Operator::gt, "0"};
    // Only a view of a column that has kept its type can be sure that no cell of it is unclear.
    if (!column->is_required && column->former_names.empty() && step.dice.chance("is empty", 40)) {
        condition = {column->name, Operator::empty, true};
        model.declared.column(column->id).views_empty = true;
    }
    story.push_back(fmt::format("the admin adds a view where {} {} {}", column->name,
                                registers::name_operator(condition.op), condition.write_value()));
    design::AddView view{
        .name = column->id, .where = {condition}, .needs_attention = true, .published = {"id"}};
    if (model.declared.has_tools)
        view.published.push_back(model.declared.column("tool").name + ".serial");
    for (const auto& other : model.declared.list_columns()) {
        if (!step.dice.chance("publishes " + other.id, 60)) continue;
        view.published.push_back(other.name);
        model.declared.column(column->id).published.insert(other.id);
    }
    auto edits = draw_form(step, "form-" + column->id);
    edits.emplace_back(view);
    product.edit_together(edits);
    model.declared.column(column->id).has_view = true;
    model.declared.column(column->id).is_pinned = true;
    return true;
}

std::optional<Column> draw_next_type(const Step& step, Column column) {
    column.default_value.clear();
    if (!column.is_private && step.world.model.declared.has_private &&
        step.dice.chance("hides", 40))
        column.is_private = true;
    else if (column.type == Type::string || column.type == Type::text)
        column.type = Type::integer;
    else if (column.type == Type::integer)
        column.type = Type::decimal;
    else
        return std::nullopt;
    return column;
}

/// Takes the three steps of design/conversion.hpp.  The second follows the web application.
bool run_convert(const Step& step) {
    auto& [model, story, product] = step.world;
    const auto old =
        choose_column(step, [](const Column& one) { return is_unused(one) && !one.is_computed(); });
    if (!old) return false;
    const auto next = draw_next_type(step, *old);
    if (!next) return false;
    const auto records = model.list_records(model.today);
    for (const auto& record : records)
        if (model.is_locked(record) || !model.passes_checks(record)) return false;
    story.push_back(fmt::format("the admin converts {} to {}", old->name, describe_type(*next)));
    model.declared.column(old->id) = *next;
    model.rename_column(old->id, product.begin_conversion(*next));
    for (const auto& record : records) {
        auto text = record.cell(old->id).show();
        if (text.empty()) {
            auto& cell = model.histories.at(record.key).back().cells[old->id];
            cell.is_skipped = !cell.is_erased;
            continue;
        }
        check_changing_total(step.world, model.declared.column(old->id));
        if (old->type == Type::integer && next->type == Type::decimal) text += ".00";
        const auto act = draw_act_with_reason(step, record);
        const Values values{{old->id, text}};
        story.push_back(fmt::format("{} converts {}", act.user, act.key));
        check_answer(step.world, "a conversion", Expected::accepted,
                     product.update(act, values, old->is_private ? old->name : ""));
        model.write(act, values);
    }
    product.edit(design::RemoveColumn{old->name});
    return true;
}

}  // namespace

void redeclare_certificate(const Step& step) {
    auto& [model, story, product] = step.world;
    std::vector shown{model.declared.column("result").name};
    if (model.declared.has_tools) shown.push_back(model.declared.column("tool").name + ".serial");
    story.emplace_back("the admin gives the certificate another title");
    product.edit(design::SetCertificate{.title = fmt::format("Certificate {}", step.number),
                                        .columns = shown,
                                        .roles = {"clerk"},
                                        .where = {{"checked", Operator::empty, false}}});
}

void rename_and_watch_visits(const Step& step) {
    auto& [model, story, product] = step.world;
    const auto& column = model.declared.column("visit");
    rename_column(step, column);
    const Condition condition{column.name, Operator::ge, {}, Variable::today};
    story.push_back("the admin adds a view of " + column.name);
    product.edit(design::AddView{.name = "watched", .where = {condition}, .needs_attention = true});
}

std::vector<StepKind> list_design_steps() {
    return {{"add a column", 3, run_add},          {"rename a column", 3, run_rename},
            {"remove a column", 2, run_remove},    {"change a default", 2, run_change_default},
            {"set a formula", 2, run_set_formula}, {"add a check", 1, run_add_check},
            {"edit a choice", 2, run_edit_choice}, {"take a right away", 2, run_take_right},
            {"add a view", 3, run_add_view},       {"add a sign-off", 1, run_add_sign_off},
            {"change a type", 4, run_convert},     {"switch required", 2, run_switch_required}};
}

}  // namespace lives
