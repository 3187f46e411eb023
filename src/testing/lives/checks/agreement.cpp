// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <cstdint>
#include <string>
#include <vector>

#include "lives/checks/checks.hpp"

namespace lives {

namespace {

std::vector<Version> list_expected(const Model& model, const Table& table) {
    auto records = model.list_records(table.day);
    if (!table.owner.empty())
        std::erase_if(records, [&](const Version& one) {
            return (table.has_purchases ? one.cell("buyer").text : one.owner) != table.owner;
        });
    return records;
}

/// The statement of one owner lacks the past of a record that was handed over.  So it cannot tell
/// whether a cell that arrived emptied was erased (SPEC 15).
bool has_arrived_emptied(const Model& model, const Version& record, const Column& column) {
    bool had_value = false;
    bool is_unknown = false;
    std::string owner;
    for (const auto& version : model.histories.at(record.key)) {
        if (version.height > record.height) break;
        const bool has_value = version.cell(column.id).secret.has_value();
        is_unknown = !has_value && (is_unknown || (had_value && version.owner != owner));
        had_value = version.exists && (had_value || has_value);
        owner = version.owner;
    }
    return is_unknown;
}

void check_total(const Model& model, const Table& table, const Column& column) {
    std::int64_t cents = 0;
    bool is_complete = true;
    for (const auto& record : list_expected(model, table)) {
        const auto cell = record.cell(column.id);
        const auto text = column.is_computed() ? Model::compute(record, column) : cell.text;
        cents += parse_cents(text);
        if (cell.is_erased || text != cell.text || model.fate_of(cell) != Fate::kept ||
            (!table.owner.empty() && has_arrived_emptied(model, record, column)))
            is_complete = false;
    }
    const auto& total = table.totals.at(column.name);
    if (total.is_marked && is_complete && !column.is_computed())
        throw BrokenPromise{table.place + " marks a complete total", column.name};
    if (!total.is_marked && parse_cents(total.sum) != cents)
        throw BrokenPromise{table.place + " has a wrong total" +
                                (column.is_computed() ? " of a formula" : ""),
                            fmt::format("{} is {}, and not {}.{:02}", column.name, total.sum,
                                        cents / 100, cents % 100)};
}

}  // namespace

std::int64_t parse_cents(std::string text) {
    if (text.empty()) return 0;
    return std::erase(text, '.') > 0 ? std::stoll(text) : std::stoll(text) * 100;
}

void check_rows(const Model& model, const Table& table) {
    const auto records = list_expected(model, table);
    for (const auto& record : records) {
        if (!table.rows.contains(record.key))
            throw BrokenPromise{table.place + " lacks a record", record.key};
        const auto& row = table.rows.at(record.key);
        for (const auto& column : model.declared.list_columns())
            check_cell(model, record.cell(column.id), find_text(row.texts, column.name),
                       table.place,
                       fmt::format("{}.{} on day {}", record.key, column.name, table.day));
        if (model.declared.is_owned && find_text(row.texts, "owner") != record.owner)
            throw BrokenPromise{table.place + " has a wrong owner", record.key};
    }
    if (table.rows.size() != records.size())
        throw BrokenPromise{table.place + " has a further record", write_day(table.day)};
}

void check_totals(const Model& model, const Table& table) {
    if (table.rows.empty() && table.totals.empty()) return;
    for (const auto& column : model.declared.list_columns()) {
        if (!column.is_number()) continue;
        if (!table.totals.contains(column.name))
            throw BrokenPromise{table.place + " lacks a total", column.name};
        check_total(model, table, column);
    }
}

void check_changing_total(const World& world, const Column& column) {
    const auto& [model, story, product] = world;
    if (!column.is_number()) return;
    const auto list = read_list(product, model.declared, model.today);
    std::int64_t cents = 0;
    for (const auto& [key, row] : read_export(product, model.today, false).rows)
        cents += parse_cents(find_text(row.texts, column.name));
    if (const auto& sum = list.totals.at(column.name).sum; parse_cents(sum) != cents)
        throw BrokenPromise{"a total differs from the export during a change of type",
                            fmt::format("{} is {}, and not {} cents", column.name, sum, cents)};
    // The model of the second world has the values of the first.
    if (!product.has_disguise()) check_total(model, list, column);
}

void check_workbook_choices(const Model& model, const Statement& statement) {
    if (!model.declared.has_labels) return;
    for (const auto& record : list_expected(model, statement.table))
        if (record.cell("result").text == "failed" && !statement.rows_sheet.contains("failed"))
            throw BrokenPromise{"a label hides the stored value", record.key};
}

}  // namespace lives
