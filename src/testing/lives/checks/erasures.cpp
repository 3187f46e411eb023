// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <string>

#include "lives/checks/checks.hpp"

namespace lives {

namespace {

/// Returns the latest name under which the row has a value or its fate.  During a conversion, it
/// can also have the public column that a private one replaces, which no erasure reaches.
std::string find_stored_name(const Row& row, const Column& column) {
    auto name = column.name;
    for (auto former = column.former_names.rbegin(); former != column.former_names.rend();
         ++former) {
        if (!find_text(row.texts, name).empty() || row.fates.contains(name)) break;
        name = *former;
    }
    return name;
}

/// An import and a conversion submit the same text again.
bool are_all_copies_erased(const Model& model, const Secret& secret) {
    return std::ranges::all_of(model.secrets, [&](const Secret& other) {
        return other.erased_day || !other.text.starts_with(secret.text);
    });
}

bool has_erased_value(const Model& model, const std::string& key, const Column& column) {
    return std::ranges::any_of(model.histories.at(key), [&](const Version& version) {
        const auto secret = version.cell(column.id).secret;
        return secret && model.secrets.at(*secret).erased_day;
    });
}

void check_named_fate(const Model& model, const Cell& cell, const std::string& named,
                      const std::string& address) {
    if (!cell.secret) return;
    const auto& secret = model.secrets.at(*cell.secret);
    const auto fate = model.fate_of(cell);
    const bool may_have_expired =
        secret.lost_day &&
        secret.erased_day.value_or(model.today) >= *secret.lost_day + model.declared.history_days;
    if ((named == "erased" && secret.erased_day) || (named == "expired" && may_have_expired) ||
        (named == "kept" && !secret.erased_day && fate != Fate::gone))
        return;
    throw BrokenPromise{"the history names a wrong fate", address + " is called " + named};
}

}  // namespace

void check_cell(const Model& model, const Cell& cell, const std::string& shown,
                const std::string& place, const std::string& address) {
    const auto fail = [&](const char* fault) {
        throw BrokenPromise{place + fault, fmt::format(R"({} is "{}", and the model has "{}")",
                                                       address, shown, cell.show())};
    };
    const auto fate = model.fate_of(cell);
    if (shown.empty()) {
        if (fate == Fate::kept && !cell.show().empty()) fail(" lacks a value");
        return;
    }
    // An integer may appear in the later type of its column.
    if (shown != cell.show() && shown != cell.show() + ".00") fail(" has a wrong value");
    if (fate == Fate::gone) fail(" has a value that must be gone");
}

void check_history(const Model& model, const std::string& key, const History& history) {
    const auto& versions = model.histories.at(key);
    for (const auto& version : versions) {
        auto entry = history.upper_bound(version.height);
        if (entry == history.begin()) throw BrokenPromise{"the history lacks a version", key};
        const auto& row = (--entry)->second;
        const auto address = fmt::format("version {} of {}: ", &version - versions.data() + 1, key);
        check_cell(model, version.reason, row.reason, "the history of reasons",
                   address + "the reason");
        check_named_fate(model, version.reason, find_text(row.fates, ""), address + "the reason");
        for (const auto& column : model.declared.columns) {
            const auto cell = version.cell(column.id);
            if (cell.author.empty()) continue;  // nobody has entered it
            const auto name = find_stored_name(row, column);
            check_cell(model, cell, find_text(row.texts, name), "the history",
                       address + column.name);
            check_named_fate(model, cell, find_text(row.fates, name), address + column.name);
        }
    }
}

void check_disclosures(const Model& model, const Audit& audit, const Statement& statement) {
    const bool has_all = audit.first_day == 0 && audit.day == model.today && audit.owner.empty();
    for (std::size_t index = 0; index < model.secrets.size(); ++index) {
        const auto& secret = model.secrets[index];
        if (!secret.is_unique) continue;
        const bool is_shown = statement.rows_sheet.contains(secret.text) ||
                              statement.changes_sheet.contains(secret.text);
        if (is_shown && are_all_copies_erased(model, secret))
            throw BrokenPromise{"a statement discloses an erased value", secret.text};
        if (!is_shown && has_all && model.fate_of({.secret = index}) == Fate::kept)
            throw BrokenPromise{"a statement lacks a kept value", secret.text};
    }
    if (has_all && statement.withheld > 0)
        throw BrokenPromise{"a statement calls a value withheld", "The maker has disclosed all."};
}

void check_erased_cells(const Model& model, const Statement& statement) {
    for (const auto& record : model.list_records(statement.table.day)) {
        if (!statement.table.rows.contains(record.key)) continue;
        std::size_t erased = 0;
        std::size_t possibly_erased = 0;  // the erasure of an emptied cell can mark it too
        for (const auto& column : model.declared.list_columns()) {
            const auto cell = record.cell(column.id);
            if (cell.is_erased && !cell.is_unclear) ++erased;
            if (cell.show().empty() && has_erased_value(model, record.key, column))
                ++possibly_erased;
        }
        const auto& cells = statement.cells_by_key.at(record.key);
        if (cells.count("[erased]") + cells.count("[erased or never filled]") < erased)
            throw BrokenPromise{"a statement shows an erased cell as empty", record.key};
        if (cells.count("[erased]") > possibly_erased)
            throw BrokenPromise{"a statement calls an empty cell erased", record.key};
    }
}

}  // namespace lives
