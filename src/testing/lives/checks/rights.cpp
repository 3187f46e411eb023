// SPDX-License-Identifier: Apache-2.0
#include <string>

#include "lives/checks/checks.hpp"

namespace lives {

namespace {

bool may_change(const Act& act, const Column& column, const std::string& from,
                const std::string& to) {
    if (!column.has_steps)
        return act.user == kPartialUser ? column.is_for_cashier : act.user != kJudge;
    return act.user == kJudge && ((from == "applied" && to == "granted") ||
                                  (from == "granted" && to == "suspended" && !act.reason.empty()));
}

}  // namespace

Expected expect_change(const Model& model, const Version& record) {
    return model.is_locked(record) ? Expected::refused : Expected::accepted;
}

Expected expect_action(const Model& model, const Version& record, bool changes_values) {
    if (changes_values && model.is_locked(record)) return Expected::refused;
    return model.passes_checks(record) ? Expected::accepted : Expected::either;
}

Expected expect_partial_change(const Model& model, const Act& act, const Values& changes) {
    const auto record = model.find(act.key);
    if (act.user == kPartialUser && model.declared.limits_cashier()) {
        const auto tool = record.cell("tool").text;
        for (const auto& one : {tool, changes.contains("tool") ? changes.at("tool") : tool})
            if (model.serials.at(one) == "2") return Expected::refused;
    }
    for (const auto& [id, text] : changes)
        if (!may_change(act, model.declared.column(id), record.cell(id).text, text))
            return Expected::refused;
    return expect_action(model, record, true);
}

Expected expect_erasure(const Model& model, const Version& record, const Column& column) {
    if (model.declared.declares_erase || !model.is_locked(record)) return Expected::accepted;
    const bool lifts_lock =
        !column.is_removed && record.cell(column.id).secret && !record.cell(column.id).is_skipped;
    return lifts_lock ? Expected::refused : Expected::either;
}

bool check_answer(World& world, const std::string& what, Expected expected,
                  const Refusal& refusal) {
    if (refusal) {
        if (expected == Expected::accepted) throw BrokenPromise{what + " is refused", *refusal};
        world.story.back() += ", which is refused";
        return false;
    }
    if (expected == Expected::refused)
        throw BrokenPromise{what + " is accepted", "The declarations forbid it."};
    world.model.height = world.product.request_height();
    return true;
}

}  // namespace lives
