// SPDX-License-Identifier: Apache-2.0
#include "lives/expected_reads.hpp"

#include <fmt/format.h>

namespace lives {

namespace {

bool can_move(const Column& column) { return column.id == "phone" || column.id == "spare"; }

}  // namespace

void ExpectedReads::add_record(const std::string& way, const std::string& key) {
    for (const auto& column : model_.declared.columns)
        add({way, key, column.id}, expect_present(key, column), !column.is_removed);
}

void ExpectedReads::add_formulas(const std::string& key) {
    if (!model_.declared.has_derived) return;
    const auto& price = model_.declared.column("price");
    const auto tool = model_.find(key).cell("tool").text;
    for (const auto& other : model_.list_records(model_.today)) {
        const bool is_summed = model_.declared.has_tools && other.cell("tool").text == tool &&
                               other.cell("result").text != "failed";
        // A sum has no result if it lacks one of its inputs.
        if (other.key == key || is_summed)
            add({"derived", other.key, price.id}, expect_present(other.key, price),
                other.key == key);
    }
}

void ExpectedReads::add_history(const std::string& way, const std::string& key,
                                const std::string& answer) {
    const auto is_in_answer = [&](const Cell& cell) {
        return cell.secret && model_.secrets.at(*cell.secret).is_unique &&
               answer.contains('"' + cell.text + '"');
    };
    const auto& versions = model_.histories.at(key);
    for (std::size_t i = 0; i < versions.size(); ++i) {
        for (const auto& column : model_.declared.columns)
            add({way, key, column.id},
                is_in_answer(versions[i].cell(column.id)) && !can_move(column)
                    ? Expected::accepted
                    : expect_sent(key, i, column));
        if (is_in_answer(versions[i].reason)) add({way, key, "@reason"}, Expected::accepted);
    }
}

void ExpectedReads::add_total(const Column& column, bool required) {
    const bool is_choice = column.type == Type::choice || column.type == Type::boolean;
    const bool names_records = user_ == kPartialUser && !is_choice;
    for (const auto& record : model_.list_records(model_.today))
        add({"totals", names_records ? record.key : "", column.id},
            expect_present(record.key, column), required);
    if (!required && !names_records && user_ != kJudge && column.is_private)
        add({"totals", "", column.id}, Expected::either);
}

void ExpectedReads::compare(const std::set<LoggedCell>& log) const {
    const auto describe = [this](const LoggedCell& cell) {
        return fmt::format("{} of {}.{} by {}", cell.way, cell.key, cell.column, user_);
    };
    for (const auto& cell : required_)
        if (!log.contains(cell))
            throw BrokenPromise{"the log of reads lacks what was sent", describe(cell)};
    for (const auto& cell : log)
        if (!allowed_.contains(cell))
            throw BrokenPromise{"the log of reads has what was not sent", describe(cell)};
}

Expected ExpectedReads::expect_sent(const std::string& key, std::size_t version,
                                    const Column& column) const {
    const auto cell = model_.histories.at(key).at(version).cell(column.id);
    const auto fate = model_.fate_of(cell);
    if (!cell.secret || fate == Fate::gone || user_ == kJudge) return Expected::refused;
    if (user_ == kPartialUser) {
        const auto reading = expect_reading(model_, key, version, column);
        // A value that has moved has the rights of its first column.
        if (column.id == "spare" &&
            reading != expect_reading(model_, key, version, model_.declared.column("phone")))
            return Expected::either;
        if (reading != Expected::accepted) return reading;
        if (column.is_removed || can_move(column)) return Expected::either;
    }
    return fate == Fate::kept && !cell.text.empty() ? Expected::accepted : Expected::either;
}

Expected ExpectedReads::expect_present(const std::string& key, const Column& column) const {
    return expect_sent(key, model_.histories.at(key).size() - 1, column);
}

void ExpectedReads::add(const LoggedCell& cell, Expected expected, bool required) {
    if (expected != Expected::refused) allowed_.insert(cell);
    if (expected == Expected::accepted && required) required_.insert(cell);
}

}  // namespace lives
