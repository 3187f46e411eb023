// SPDX-License-Identifier: Apache-2.0
// The daily work with a register.
#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/json.hpp"
#include "lives/checks/checks.hpp"
#include "lives/steps.hpp"

namespace lives {

using base::Json;

namespace {

/// With few records, many steps meet in each.
constexpr unsigned kRecordsMax = 3;

std::string name_other(const std::string& organisation) {
    return organisation == "alpha" ? "beta" : "alpha";
}

template <class Predicate>
std::optional<Version> draw_record(const Step& step, Predicate suits) {
    std::vector<Version> records;
    for (const auto& [key, versions] : step.world.model.histories)
        if (suits(versions.back())) records.push_back(versions.back());
    if (records.empty()) return std::nullopt;
    return step.dice.pick("record", records, &Version::key);
}

std::optional<Version> draw_record(const Step& step) {
    return draw_record(step, [](const Version& one) { return one.exists; });
}

Act draw_act(const Step& step, const Version& record) {
    auto staff = list_staff(record.owner);
    if (step.dice.chance("spares a reviewer", 80)) staff.pop_back();
    return {step.dice.pick("user", staff), record.owner, record.key};
}

std::string draw_cell(const Step& step, const Column& column) {
    auto& model = step.world.model;
    const bool has_digits =
        column.is_number() || column.type == Type::string || column.type == Type::text;
    if (!column.is_private || !has_digits) return draw_value(step.dice, column, model.today);
    return model.make_unique_number() + (column.type == Type::decimal ? ".50" : "");
}

/// Changes at least one value, and each that fails a check.
Values draw_changes(const Step& step, const Version& record, bool may_clear) {
    const auto& model = step.world.model;
    Values changes;
    for (const auto& column : model.declared.list_columns()) {
        if (column.is_computed() || column.has_steps || column.type == Type::organisation) continue;
        const auto dice = step.dice.about(column.id);
        const auto old = record.cell(column.id).show();
        const bool is_valid =
            model.passes_check(column, old) && !(column.is_required && old.empty());
        if (is_valid && !dice.chance("changes", 30)) continue;
        const bool clears = may_clear && !column.is_required && dice.chance("clears", 25);
        if (const auto text = clears ? "" : draw_cell(step, column); text != old)
            changes[column.id] = text;
    }
    if (changes.empty())
        changes["result"] = record.cell("result").text == "passed" ? "failed" : "passed";
    return changes;
}

void tell(const Step& step, const Act& act, const std::string& deed, const Values& values = {}) {
    auto line = fmt::format("{} {} {}", act.user, deed, act.key);
    for (const auto& [id, text] : values)
        line += fmt::format(" {}={}", step.world.model.declared.column(id).name, text);
    if (!act.reason.empty()) line += fmt::format(" because \"{}\"", act.reason);
    step.world.story.push_back(line);
}

Version find_new_record(const Model& model, const std::string& organisation, int number) {
    auto record = model.find(model.declared.is_numbered ? model.find_next_number(organisation)
                                                        : fmt::format("R{}", number));
    if (record.owner.empty()) record.owner = organisation;
    return record;
}

/// Draws the values that are not given.
void create_record(const Step& step, const Version& record, bool is_import, Values values = {}) {
    auto& [model, story, product] = step.world;
    for (const auto& column : model.declared.list_columns()) {
        if (values.contains(column.id)) continue;
        const bool is_needed = (column.is_required && column.default_value.empty()) ||
                               !model.passes_check(column, column.default_value);
        if (column.type == Type::organisation)
            values[column.id] = name_other(record.owner);
        else if (!column.is_computed() &&
                 (is_needed || step.dice.about("given").chance(column.id, 75)))
            values[column.id] = draw_cell(step, column);
    }
    const auto act = draw_act(step, record);
    tell(step, act, is_import ? "imports" : "creates", values);
    check_answer(step.world, "a new record", Expected::accepted,
                 is_import ? product.import_row(act, values) : product.create(act, values));
    model.write(act, values);
}

bool add_record(const Step& step, bool is_import) {
    const auto& model = step.world.model;
    const bool is_of_beta = model.declared.is_owned && step.dice.chance("beta", 30);
    const auto record =
        find_new_record(model, is_of_beta ? "beta" : "alpha", step.dice.between("key", 1, 4));
    if (record.exists || model.list_records(model.today).size() >= kRecordsMax) return false;
    if (is_import && record.owner != "alpha") return false;
    create_record(step, record, is_import);
    return true;
}

bool correct(const Step& step, const Version& record, bool is_import) {
    auto& [model, story, product] = step.world;
    const auto act = draw_act_with_reason(step, record);
    auto changes = draw_changes(step, record, !is_import);
    auto row = changes;
    for (const auto& [id, text] : model.show(record))
        if (!text.empty()) row.emplace(id, text);
    tell(step, act, is_import ? "imports a correction of" : "corrects", changes);
    if (!check_answer(step.world, "a correction", expect_change(model, record),
                      is_import ? product.import_row(act, row) : product.update(act, changes)))
        return false;
    model.write(act, changes);
    return true;
}

bool withdraw(const Step& step, const Version& record, const std::string& sign_off) {
    auto& [model, story, product] = step.world;
    auto act = draw_act(step, record);
    act.reason = model.make_unique_number();
    tell(step, act, "withdraws the sign-off " + sign_off + " of");
    check_answer(step.world, "the withdrawal of a sign-off", Expected::accepted,
                 product.sign(act, "unsign", sign_off));
    model.unsign(act, sign_off);
    return true;
}

bool remove_record(const Step& step, const Version& record) {
    auto& [model, story, product] = step.world;
    const auto act = draw_act_with_reason(step, record);
    tell(step, act, "deletes");
    if (!check_answer(step.world, "a deletion", expect_change(model, record),
                      product.call(act, "delete_item")))
        return false;
    model.remove(act);
    return true;
}

bool run_create(const Step& step) { return add_record(step, false); }

bool run_update(const Step& step) {
    const auto record = draw_record(step);
    return record && correct(step, *record, false);
}

/// The other steps clear a private cell with a private null, which keeps a digest.
bool run_empty_cell(const Step& step) {
    auto& [model, story, product] = step.world;
    const auto record = draw_record(step);
    if (!record || !model.passes_checks(*record)) return false;
    auto columns = model.declared.list_columns();
    std::erase_if(columns, [&](const Column& one) {
        return !one.is_private || one.is_required || record->cell(one.id).show().empty();
    });
    if (columns.empty()) return false;
    const auto column = step.dice.pick("column", columns, &Column::id);
    const auto act = draw_act_with_reason(step, *record);
    tell(step, act, "empties " + column.name + " of");
    if (!check_answer(step.world, "the emptying of a cell", expect_change(model, *record),
                      product.update(act, {}, column.name)))
        return false;
    model.empty_cell(act, column.id);
    return true;
}

bool run_import(const Step& step) {
    const auto record = draw_record(step);
    if (!record || step.dice.chance("is new", 40)) return add_record(step, true);
    return record->owner == "alpha" && correct(step, *record, true);
}

/// Changes nothing, so even a locked record takes it, and keeps its sign-offs.
bool run_repeat(const Step& step) {
    auto& [model, story, product] = step.world;
    const auto record = draw_record(step);
    if (!record || model.declared.readers != Readers::all || model.is_outdated(*record) ||
        !model.passes_checks(*record))
        return false;
    Values values;
    for (const auto& column : model.declared.list_columns()) {
        const auto text = record->cell(column.id).show();
        if (column.is_required && text.empty()) return false;
        if (column.is_private && !text.empty()) values[column.id] = text;
    }
    if (values.empty() || record->owner != "alpha") return false;
    const auto act = draw_act_with_reason(step, *record);
    tell(step, act, "repeats the values of", values);
    check_answer(step.world, "a repeated value", Expected::accepted, product.update(act, values));
    model.write(act, {});
    return true;
}

bool change_as(const Step& step, const Act& act, const Values& changes) {
    auto& [model, story, product] = step.world;
    tell(step, act, "changes", changes);
    if (!check_answer(step.world, "a change under a partial right",
                      expect_partial_change(model, act, changes), product.update(act, changes)))
        return false;
    model.write(act, changes);
    return true;
}

std::optional<Version> draw_own_record(const Step& step) {
    return draw_record(step, [](const Version& one) { return one.exists && one.owner == "alpha"; });
}

bool run_pay(const Step& step) {
    const auto& declared = step.world.model.declared;
    const auto record = draw_own_record(step);
    if (!record || std::ranges::none_of(declared.columns, &Column::is_for_cashier)) return false;
    auto act = draw_act_with_reason(step, *record);
    act.user = kPartialUser;
    auto changes = draw_changes(step, *record, true);
    if (!step.dice.chance("oversteps", 30))
        std::erase_if(changes,
                      [&](const auto& one) { return !declared.column(one.first).is_for_cashier; });
    if (declared.limits_cashier() && step.dice.chance("moves", 30))
        changes["tool"] = record->cell("tool").text == "T1" ? "T2" : "T1";
    changes["paid"] = step.world.model.make_unique_number() + ".50";
    return change_as(step, act, changes);
}

bool run_take_step(const Step& step) {
    auto& model = step.world.model;
    const auto record = draw_own_record(step);
    if (!record || std::ranges::none_of(model.declared.columns, &Column::has_steps)) return false;
    auto act = draw_act_with_reason(step, *record);
    if (step.dice.chance("is judge", 80)) act.user = kJudge;
    if (step.dice.chance("explains", 50)) act.reason = model.make_unique_number();
    auto stages = model.declared.column("stage").choices;
    std::erase(stages, record->cell("stage").text);
    auto changes = step.dice.chance("oversteps", 15) ? draw_changes(step, *record, true) : Values{};
    changes["stage"] = step.dice.pick("stage", stages);
    if (step.dice.chance("is declared", 70))
        changes["stage"] = record->cell("stage").text == "granted" ? "suspended" : "granted";
    return change_as(step, act, changes);
}

bool run_delete(const Step& step) {
    const auto record = draw_record(step);
    return record && remove_record(step, *record);
}

bool run_blank_reason(const Step& step) {
    const auto record = draw_record(step);
    if (!record || !step.world.model.declared.needs_reasons) return false;
    auto act = draw_act(step, *record);
    act.reason = " ";
    tell(step, act, "deletes");
    return check_answer(step.world, "a blank reason", Expected::refused,
                        step.world.product.call(act, "delete_item"));
}

bool run_leave_range(const Step& step) {
    const auto record = draw_record(step);
    auto columns = step.world.model.declared.list_columns();
    std::erase_if(columns, [](const Column& one) { return !one.has_range; });
    if (!record || columns.empty()) return false;
    const auto act = draw_act_with_reason(step, *record);
    auto changes = draw_changes(step, *record, false);
    changes[step.dice.pick("ranged", columns, &Column::id).id] =
        step.dice.chance("is low", 50) ? kBelowRange : kAboveRange;
    tell(step, act, "corrects", changes);
    return check_answer(step.world, "a decimal outside its range", Expected::refused,
                        step.world.product.update(act, changes));
}

bool run_sign(const Step& step) {
    auto& [model, story, product] = step.world;
    if (model.declared.sign_offs.empty()) return false;
    const auto sign_off = step.dice.pick("sign-off", model.declared.sign_offs, &SignOff::name);
    const auto record = draw_record(step, [&](const Version& one) {
        return one.exists && !one.signatures.contains(sign_off.name);
    });
    if (!record) return false;
    auto act = draw_act(step, *record);
    if (step.dice.chance("is second person", 60))
        for (const auto& user : list_staff(record->owner))
            if (!record->writers.contains(user)) act.user = user;
    tell(step, act, "gives the sign-off " + sign_off.name + " to");
    if (!check_answer(step.world, "a sign-off", expect_sign_off(model, act, sign_off),
                      product.sign(act, "sign", sign_off.name)))
        return false;
    model.sign(act, sign_off.name);
    return true;
}

bool run_unsign(const Step& step) {
    const auto record =
        draw_record(step, [](const Version& one) { return !one.signatures.empty(); });
    return record && withdraw(step, *record, record->signatures.begin()->first);
}

bool run_recompute(const Step& step) {
    auto& model = step.world.model;
    const auto record =
        draw_record(step, [&](const Version& one) { return model.is_outdated(one); });
    if (!record) return false;
    const auto act = draw_act(step, *record);
    tell(step, act, "recomputes");
    if (!check_answer(step.world, "a recomputation", expect_action(model, *record, true),
                      step.world.product.call(act, "recompute_item")))
        return false;
    model.write(act, {});
    return true;
}

bool run_hand_over(const Step& step) {
    auto& [model, story, product] = step.world;
    const auto record = draw_record(step);
    if (!record || !model.declared.is_owned) return false;
    const auto act = draw_act(step, *record);
    const auto to = name_other(record->owner);
    const bool changes_buyer = model.declared.readers == Readers::owner_and_buyer;
    tell(step, act, "hands over to " + to);
    if (!check_answer(step.world, "a hand-over", expect_action(model, *record, changes_buyer),
                      product.call(act, "hand_over", Json::object({{"to", to}}))))
        return false;
    model.hand_over(act, to);
    return true;
}

bool run_move(const Step& step) {
    auto& [model, story, product] = step.world;
    const auto record =
        draw_record(step, [](const Version& one) { return !one.cell("phone").show().empty(); });
    if (!record) return false;
    const auto act = draw_act(step, *record);
    tell(step, act, "calls move_value for");
    if (!check_answer(step.world, "the move of a value", expect_action(model, *record, true),
                      product.call(act, "move_value")))
        return false;
    model.move_value(act, "phone", "spare");
    return true;
}

bool run_erase(const Step& step) {
    auto& [model, story, product] = step.world;
    auto columns = model.declared.columns;
    std::erase_if(columns, [](const Column& one) { return !one.is_private; });
    const auto record = draw_record(step, [](const Version&) { return true; });
    if (!record || columns.empty()) return false;
    auto changed = columns;
    std::erase_if(changed,
                  [](const Column& one) { return one.former_names.empty() && !one.is_removed; });
    if (!changed.empty() && step.dice.chance("has changed", 60)) columns = changed;
    const auto column = step.dice.pick("column", columns, &Column::id);
    const auto act = draw_act_with_reason(step, *record);
    tell(step, act, "erases " + column.name + " of");
    if (!check_answer(
            step.world, "an erasure", expect_erasure(model, *record, column),
            product.call(act, "erase_item", Json::object({{"erased", Json::Array{column.name}}}))))
        return false;
    model.erase(act, column.id);
    return true;
}

bool run_change_tool(const Step& step) {
    auto& [model, story, product] = step.world;
    const auto record = draw_record(step);
    if (!record || !model.declared.has_tools) return false;
    const Act act{"alice", "alpha", record->cell("tool").text};
    auto serial = fmt::format("S{}", step.number);
    if (model.serials.at(act.key) != "#erased" && step.dice.chance("looks like a mark", 50))
        serial = "#erased";
    if (model.declared.has_paths && step.dice.chance("changes rights", 70))
        serial = model.serials.at(act.key) == "1" ? "2" : "1";
    tell(step, act, "gives the serial " + serial + " to");
    check_answer(step.world, "the change of a tool", Expected::accepted,
                 product.change_tool(act, serial));
    model.serials[act.key] = serial;
    return true;
}

bool run_certify(const Step& step) {
    auto& [model, story, product] = step.world;
    const auto record = draw_record(step);
    if (!record || record->owner != "alpha" || !model.declared.has_certificate) return false;
    const auto act = draw_act(step, *record);
    if (step.dice.chance("declares again", 40)) redeclare_certificate(step);
    tell(step, act, "certifies");
    return check_answer(step.world, "a certificate", expect_certificate(model, *record),
                        product.certify(act));
}

bool run_skip_numbers(const Step& step) {
    auto& [model, story, product] = step.world;
    const auto record = draw_record(step);
    if (!record || !model.declared.is_numbered) return false;
    auto act = draw_act(step, *record);
    if (!model.declared.is_owned) act.user = "founder";
    const int next = model.skip_numbers(act.organisation, step.dice.between("count", 1, 20));
    story.push_back(fmt::format("{} skips to the number {}", act.user, next));
    return check_answer(step.world, "a skip of numbers", Expected::accepted,
                        product.skip_numbers(act, next));
}

bool run_wait(const Step& step) {
    const int days = std::stoi(step.dice.pick<std::string>("days", {"1", "2", "10", "20", "400"}));
    step.world.story.push_back(fmt::format("{} days pass", days));
    step.world.product.wait(days);
    step.world.model.wait(days);
    return true;
}

bool run_audit(const Step& step) {
    const auto& model = step.world.model;
    Audit audit{.day = model.today};
    if (step.dice.chance("is earlier", 30)) audit.day = step.dice.between("day", 0, model.today);
    if (step.dice.chance("is short", 60)) audit.first_day = audit.day;
    if (model.declared.is_owned && step.dice.chance("has owner", 50)) audit.owner = "alpha";
    check_statement(step.world, audit);
    return true;
}

}  // namespace

std::vector<StepKind> list_record_steps() {
    return {{"create", 6, run_create},
            {"update", 10, run_update},
            {"empty a cell", 8, run_empty_cell},
            {"import", 4, run_import},
            {"repeat values", 4, run_repeat},
            {"pay", 10, run_pay},
            {"take a step", 10, run_take_step},
            {"delete", 2, run_delete},
            {"give a blank reason", 1, run_blank_reason},
            {"leave a range", 3, run_leave_range},
            {"sign", 16, run_sign},
            {"unsign", 6, run_unsign},
            {"recompute", 3, run_recompute},
            {"hand over", 7, run_hand_over},
            {"move a value", 6, run_move},
            {"erase", 8, run_erase},
            {"change a tool", 4, run_change_tool},
            {"certify", 6, run_certify},
            {"skip numbers", 5, run_skip_numbers},
            {"wait", 8, run_wait},
            {"audit", 4, run_audit}};
}

Act draw_act_with_reason(const Step& step, const Version& record) {
    auto act = draw_act(step, record);
    if (step.world.model.declared.needs_reasons || step.dice.chance("reason", 30))
        act.reason = step.world.model.make_unique_number();
    return act;
}

void add_district_records(const Step& step) {
    auto& model = step.world.model;
    int number = 4;
    // The second record enters the district of the inspector, and the third leaves it.
    for (const auto& [first, last] : {std::pair{"passed", "passed"},
                                      {"failed", "passed"},
                                      {"passed", "absent"},
                                      {"failed", "failed"}}) {
        const auto record = find_new_record(model, "alpha", ++number);
        const Step own{step.world, step.dice.about(record.key), step.number};
        Values values{{"district", first}};
        if (model.declared.has_tools) values["tool"] = number % 2 == 0 ? "T1" : "T2";
        create_record(own, record, false, values);
        auto act = draw_act(own, record);
        act.reason = model.make_unique_number();
        Values changes{{"person", model.make_unique_number()}};
        // The client leaves out a repeated value, which the model would take for a new one.
        if (last != values.at("district")) changes["district"] = last;
        change_as(own, act, changes);
    }
}

void correct_record(const Step& step, const Version& record) { correct(step, record, false); }

void correct_and_delete_all(const Step& step) {
    const auto& model = step.world.model;
    for (const auto& record : model.list_records(model.today)) {
        for (const auto& [name, signature] : record.signatures) withdraw(step, record, name);
        correct(step, model.find(record.key), false);
        remove_record(step, model.find(record.key));
    }
}

}  // namespace lives
