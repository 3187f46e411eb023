// SPDX-License-Identifier: Apache-2.0
#include "lives/checks/checks.hpp"

#include <fmt/format.h>

namespace lives {

namespace {

void check_table(const Model& model, const Table& table) {
    check_rows(model, table);
    check_sign_offs(model, table);
    check_totals(model, table);
}

void check_export(const Model& model, const Table& table) {
    check_rows(model, table);
    check_derived(model, table);
}

}  // namespace

void check_node(const World& world) {
    const auto& [model, story, product] = world;
    if (model.histories.empty()) return;
    check_value_memory(world);
    const auto list = read_list(product, model.declared, model.today);
    check_table(model, list);
    check_derived(model, list);
    check_export(model, read_export(product, model.today, false));
    check_views(world);
    check_linked_search(world);
    check_published_views(world);
    check_forms(world);
    check_partial_reader(world);
    check_cell_states(world);
    if (model.today > 0) {
        const int day = story.size() % 2 == 0 ? 0 : model.today - 1;
        check_export(model, read_export(product, day, true));
    }
    for (const auto& [key, history] : read_histories(product, model))
        check_history(model, key, history);
}

void check_statement(World& world, const Audit& audit) {
    auto model = world.model;
    if (model.histories.empty()) return;
    // A statement shows the columns as they were on its day.
    const bool is_earlier = audit.day < model.today;
    if (is_earlier) model.declared = model.earlier_declarations.lower_bound(audit.day)->second;
    world.story.push_back(fmt::format("the admin makes a statement for the days {} to {}{}",
                                      audit.first_day, audit.day,
                                      audit.owner.empty() ? "" : " for " + audit.owner));
    const auto statement = read_statement(world.product, audit, is_earlier);
    check_table(model, statement.table);
    if (!audit.owner.empty()) check_table(model, statement.purchases);
    check_workbook_choices(model, statement);
    check_disclosures(model, audit, statement);
    check_erased_cells(model, statement);
}

}  // namespace lives
