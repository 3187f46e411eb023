// SPDX-License-Identifier: Apache-2.0
#include "published/published_table.hpp"

#include <fmt/core.h>

#include "read_model/filters.hpp"
#include "registers/catalog.hpp"

namespace published {

using base::Json;

PublishedTable::PublishedTable(const registers::PublishedView& view, api::Queries& queries,
                               const engine::View& node,
                               const std::shared_ptr<api::ReadNotes>& reads)
    : view_{view},
      queries_{queries},
      listed_{registers::find_table(queries.block().state, view.collection)->with_derived()},
      reader_{node, view, queries, reads} {
    for (const auto& column : view.private_columns)
        if (listed_.is_for_owner() && !column.contains('.')) restricted_.insert(column);
    for (const auto& linked : view.linked) {
        linked_.push_back(std::make_unique<PublishedTable>(linked, queries, node, reads));
        for (const auto& column : linked_.back()->restricted_)
            restricted_.insert(fmt::format("{}.{}", linked.name, column));
    }
}

PublishedTable::Values PublishedTable::read_values(const api::RecordPage::Row& record) {
    const auto cells = read_cells(record);
    Values values;
    for (const auto& column : view_.columns)
        if (!column.contains('.')) values[column] = cells.value(column);
    for (const auto& table : linked_) {
        const auto& reference = table->view_.name;
        const bool is_chosen = reader_.is_chosen_by_insiders({view_.collection, record.key});
        for (const auto& [column, value] : table->read_referenced(cells.text(reference)))
            if (is_chosen || !table->restricted_.contains(column))
                values[fmt::format("{}.{}", reference, column)] = value;
    }
    return values;
}

registers::Row PublishedTable::read_cells(const api::RecordPage::Row& record) {
    const auto members =
        read_model::parse_members(record.text, reader_.rights().columns().description);
    auto part = Json::object();
    for (const auto& column : view_.columns)
        if (const auto name = column.substr(0, column.find('.'));
            const Json* stored = members.find(name))
            part.set(name, *stored);
    const auto states = registers::CellStates::of_record(listed_, part, record.erased);
    auto cells = view_.reads_private()
                     ? reader_.read_row({view_.collection, record.key}, part, states,
                                        queries_.block(), queries_.height())
                     : registers::Row{part, states};
    cells.add_derived(record.derived);
    return cells;
}

const PublishedTable::Values& PublishedTable::read_referenced(const std::string& key) {
    const auto [known, is_new] = referenced_.try_emplace(key);
    if (!is_new || key.empty()) return known->second;
    const auto page = queries_.list_records({.collection = view_.collection, .keys = {key}});
    if (page && !page->rows.empty() && reader_.publishes({view_.collection, key}))
        known->second = read_values(page->rows.front());
    return known->second;
}

}  // namespace published
