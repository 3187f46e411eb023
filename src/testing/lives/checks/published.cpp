// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <ranges>
#include <string>

#include "lives/checks/checks.hpp"

namespace lives {

namespace {

/// A moved value stays closed, and so does a record whose condition another organisation wrote.
bool may_stay_closed(const Model& model, const std::string& key, const Column& column) {
    const auto is_foreign = [](const Version& one) { return one.owner != "alpha"; };
    return column.is_private &&
           (column.id == "spare" || std::ranges::any_of(model.histories.at(key), is_foreign));
}

void check_published_row(const Model& model, const Column& viewed, const Version& record, Row row) {
    for (const auto& column : model.declared.list_columns()) {
        if (!viewed.published.contains(column.id)) continue;
        const auto shown = find_text(row.texts, column.name);
        if (!shown.empty() || !may_stay_closed(model, record.key, column))
            check_cell(model, record.cell(column.id), shown, "a published view",
                       fmt::format("{}.{}", record.key, column.name));
        row.texts.erase(column.name);
    }
    if (model.declared.has_tools) {
        const auto path = model.declared.column("tool").name + ".serial";
        if (find_text(row.texts, path) != model.show(record).at("tool.serial"))
            throw BrokenPromise{"a published view has a wrong value of a referenced record",
                                record.key};
        row.texts.erase(path);
    }
    row.texts.erase("id");
    if (!row.texts.empty())
        throw BrokenPromise{"a published view has a further column", row.texts.begin()->first};
}

/// In a file of rows, `#erased` says that a value is missing, so such a text needs an apostrophe.
void check_published_file(const World& world, const Column& viewed,
                          const std::map<std::string, Row>& rows) {
    std::ptrdiff_t count = 0;
    for (const auto& [key, row] : rows)
        count += std::ranges::count(row.texts | std::views::values, "#erased");
    if (count > 0 &&
        std::ranges::count(read_published_cells(world.product, viewed.id), "'#erased") != count)
        throw BrokenPromise{"a published file has a text that looks like a mark", viewed.id};
}

void check_published_view(const World& world, const Column& viewed) {
    const auto& model = world.model;
    auto rows = read_published(world.product, viewed.id).rows;
    check_published_file(world, viewed, rows);
    for (const auto& record : model.list_records(model.today)) {
        if (record.owner != "alpha" || !is_in_view(model, viewed, record)) continue;
        if (const auto row = rows.extract(record.key))
            check_published_row(model, viewed, record, row.mapped());
        else if (!may_stay_closed(model, record.key, viewed))
            throw BrokenPromise{"a published view lacks a record", record.key};
    }
    if (!rows.empty())
        throw BrokenPromise{"a published view has a further record", rows.begin()->first};
}

}  // namespace

void check_published_views(const World& world) {
    for (const auto& column : world.model.declared.columns)
        if (column.has_view) check_published_view(world, column);
}

}  // namespace lives
