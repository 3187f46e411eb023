// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "lives/checks/checks.hpp"

namespace lives {

namespace {

/// Whether `move_value` has brought the present value of the column.
bool has_moved(const std::vector<Version>& versions, const Column& column) {
    const auto secret = versions.back().cell(column.id).secret;
    return column.id == "spare" && std::ranges::any_of(versions, [&](const Version& one) {
               return one.cell("phone").secret == secret;
           });
}

/// A cell without a value has nothing to hide.
bool has_secret(const Version& record, const Cell& cell) {
    return !cell.secret || std::ranges::any_of(record.cells, [&](const auto& one) {
        return one.second.secret == cell.secret;
    });
}

bool has_inspected_tool(const Model& model, const Version& record) {
    if (!model.declared.has_paths) return false;
    const auto tool = record.cell("tool").text;
    return model.declared.has_extras ? tool == "T1" : model.serials.at(tool) == "1";
}

void check_partial_record(const Model& model, const Version& record, const Table& table) {
    const auto& versions = model.histories.at(record.key);
    const auto row = table.rows.contains(record.key) ? table.rows.at(record.key) : Row{};
    for (const auto& column : model.declared.list_columns()) {
        if (!column.is_private) continue;
        const auto shown = find_text(row.texts, column.name);
        const auto address = fmt::format("{}.{}", record.key, column.name);
        auto expected = expect_reading(model, record.key, versions.size() - 1, column);
        if (has_moved(versions, column)) {
            // The history shows the value to a reader of its first column anyway.
            expected = expect_reading(model, record.key, versions.size() - 1,
                                      model.declared.column("phone"));
            if (expected == Expected::accepted) continue;
        }
        if (expected == Expected::accepted)
            check_cell(model, record.cell(column.id), shown, table.place, address);
        if (expected == Expected::refused && !shown.empty())
            throw BrokenPromise{table.place + " has a hidden value", address};
    }
}

}  // namespace

Expected expect_reading(const Model& model, const std::string& key, std::size_t version,
                        const Column& column) {
    if (!model.histories.contains(key)) return Expected::refused;
    const std::span versions{model.histories.at(key)};
    if (version >= versions.size() ||
        !std::ranges::all_of(versions.subspan(version), &Version::exists))
        return Expected::refused;
    const bool is_inspected =
        (!model.declared.hides_history ||
         has_secret(versions.back(), versions[version].cell(column.id))) &&
        (model.declared.opens_whole_rows || column.opening == Opening::inspector) &&
        (versions.back().cell("district").show() == "passed" ||
         has_inspected_tool(model, versions.back()));
    if (!is_inspected && column.opening != Opening::trainee) return Expected::refused;
    // A row stays closed if another organisation has written its condition.
    const auto is_foreign = [](const Version& one) { return one.owner != "alpha"; };
    return std::ranges::any_of(versions, is_foreign) ? Expected::either : Expected::accepted;
}

void check_partial_reader(const World& world) {
    const auto& model = world.model;
    if (!model.declared.has_read_rights) return;
    auto table = read_export(world.product, model.today, false, kPartialUser);
    table.place = "the export of a partial reader";
    for (const auto& record : model.list_records(model.today))
        check_partial_record(model, record, table);
}

}  // namespace lives
