// SPDX-License-Identifier: Apache-2.0
#include "lives/model.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

namespace lives {

namespace {

/// A node keeps any value for this long after its record has lost it.
constexpr int kGraceDays = 7;

/// No value of `draw_value` begins like this.
constexpr const char* kUniquePrefix = "7000";

bool holds(const Version& record, std::size_t secret) {
    return std::ranges::any_of(record.cells,
                               [&](const auto& one) { return one.second.secret == secret; });
}

}  // namespace

Cell Version::cell(const std::string& id) const {
    const auto found = cells.find(id);
    return found == cells.end() ? Cell{} : found->second;
}

std::vector<Version> Model::list_records(int day) const {
    std::vector<Version> records;
    for (const auto& [key, versions] : histories) {
        const auto later = std::ranges::upper_bound(versions, day, {}, &Version::day);
        if (later != versions.begin() && std::prev(later)->exists)
            records.push_back(*std::prev(later));
    }
    return records;
}

Version Model::find(const std::string& key) const {
    return histories.contains(key) ? histories.at(key).back() : Version{.key = key};
}

std::string Model::find_next_number(const std::string& organisation) const {
    const auto prefix = declared.is_owned ? organisation + "-N" : "N";
    const auto used = std::ranges::count_if(
        histories, [&](const auto& one) { return one.first.starts_with(prefix); });
    const int skipped =
        skipped_numbers.contains(organisation) ? skipped_numbers.at(organisation) : 0;
    return fmt::format("{}{:04}", prefix, used + skipped + 1);
}

int Model::skip_numbers(const std::string& organisation, int count) {
    skipped_numbers[organisation] += count;
    const auto key = find_next_number(organisation);
    return std::stoi(key.substr(key.find('N') + 1));
}

Values Model::show(const Version& record) const {
    Values values;
    for (const auto& column : declared.list_columns())
        values[column.id] = record.cell(column.id).show();
    if (declared.has_tools) values["tool.serial"] = serials.at(values.at("tool"));
    return values;
}

bool Model::is_locked(const Version& record) const {
    return std::ranges::any_of(declared.sign_offs, [&](const SignOff& one) {
        return one.locks && record.signatures.contains(one.name);
    });
}

bool Model::is_outdated(const Version& record) const {
    return std::ranges::any_of(declared.list_columns(), [&](const Column& column) {
        return column.is_computed() && record.cell(column.id).text != compute(record, column);
    });
}

std::string Model::compute(const Version& record, const Column& column) {
    const auto input = record.cell(column.input).text;
    return input.empty() ? "" : std::to_string(std::stoi(input) * column.factor);
}

bool Model::passes_check(const Column& column, const std::string& text) const {
    if (!column.is_checked || text.empty()) return true;
    return column.type == Type::date ? text >= write_day(today) : std::stoi(text) <= kCheckedMax;
}

bool Model::passes_checks(const Version& record) const {
    return std::ranges::all_of(declared.list_columns(), [&](const Column& column) {
        return passes_check(column, record.cell(column.id).text);
    });
}

Fate Model::fate_of(const Cell& cell) const {
    if (!cell.secret) return Fate::kept;
    const auto& secret = secrets.at(*cell.secret);
    if (secret.erased_day)
        return today > *secret.erased_day + kGraceDays * (secret.is_reprieved ? 2 : 1)
                   ? Fate::gone
                   : Fate::fading;
    if (!secret.lost_day) return Fate::kept;
    const int age = today - *secret.lost_day;
    // SPEC gives a reason a period of at least a week.
    const int period = std::max(declared.history_days, secret.column.empty() ? 7 : 0);
    if (age < period) return Fate::kept;
    return age > period + kGraceDays + 1 ? Fate::gone : Fate::fading;
}

std::string Model::make_unique_number() {
    return fmt::format("{}{:04}", kUniquePrefix, ++unique_numbers);
}

void Model::write(const Act& act, const Values& values) {
    auto next = find(act.key);
    for (const auto& column : declared.list_columns()) {
        if (values.contains(column.id))
            next.cells[column.id] = make_cell(act, values.at(column.id), column.is_private);
        else if (!next.exists && !column.default_value.empty())
            next.cells[column.id] = make_cell(act, column.default_value, false);
    }
    if (!values.empty()) next.signatures.clear();
    next.exists = true;
    next.owner = act.organisation;
    next.writers.insert(act.user);
    recompute(next);
    append(act, std::move(next));
}

void Model::empty_cell(const Act& act, const std::string& id) {
    auto next = find(act.key);
    next.cells.erase(id);
    cleared.insert(id);
    next.signatures.clear();
    next.writers.insert(act.user);
    recompute(next);
    append(act, std::move(next));
}

void Model::remove(const Act& act) {
    append(act, {.key = act.key, .owner = act.organisation, .writers = find(act.key).writers});
}

void Model::sign(const Act& act, const std::string& sign_off) {
    auto next = find(act.key);
    next.signatures[sign_off] = {act.user, show(next)};
    append(act, std::move(next));
}

void Model::unsign(const Act& act, const std::string& sign_off) {
    auto next = find(act.key);
    next.signatures.erase(sign_off);
    append(act, std::move(next));
}

void Model::hand_over(const Act& act, const std::string& to) {
    auto next = find(act.key);
    next.owner = to;
    next.writers.insert(act.user);
    if (declared.readers == Readers::owner_and_buyer) {
        next.cells["buyer"] = make_cell(act, act.organisation, false);
        next.signatures.clear();
    }
    if (!is_locked(next)) recompute(next);
    append(act, std::move(next));
}

void Model::move_value(const Act& act, const std::string& from, const std::string& to) {
    auto next = find(act.key);
    next.cells[to] = next.cell(from);
    next.cells[from] = {.is_moved = true};
    cleared.insert(from);
    next.signatures.clear();
    next.writers.insert(act.user);
    recompute(next);
    append(act, std::move(next));
}

void Model::erase(const Act& act, const std::string& id) {
    auto next = find(act.key);
    if (const auto cell = next.cell(id); cell.secret) {
        next.cells[id] = {.text = cell.text, .is_erased = true, .is_unclear = cell.is_skipped};
        cleared.insert(id);
        if (!declared.column(id).is_removed && !cell.is_skipped) next.signatures.clear();
    }
    // Users are told that the reasons go too.  A value that has moved belongs to its new column.
    for (const auto& version : histories.at(act.key))
        for (const auto& index : {version.cell(id).secret, version.reason.secret}) {
            if (!index) continue;
            auto& secret = secrets.at(*index);
            if (secret.erased_day || (!secret.column.empty() && secret.column != id)) continue;
            secret.erased_day = today;
            secret.is_reprieved = declared.readers != Readers::all && act.organisation != "alpha";
        }
    if (!next.exists) return;
    next.writers.insert(act.user);
    append({act.user, act.organisation, act.key}, std::move(next));
    histories.at(act.key).back().reason = {.text = act.reason};  // it is public
}

void Model::wait(int days) {
    today += days;
    earlier_declarations[today - 1] = declared;
}

void Model::add_column(const Column& column) {
    declared.columns.push_back(column);
    for (auto& [key, versions] : histories)
        for (auto& version : versions)
            if (version.exists) version.cells[column.id] = {.text = column.default_value};
}

void Model::rename_column(const std::string& id, const std::string& name) {
    auto& column = declared.column(id);
    column.former_names.push_back(std::exchange(column.name, name));
}

Cell Model::make_cell(const Act& act, const std::string& text, bool is_private) {
    Cell cell{.text = text, .author = act.user, .sign_offs_declared = declared.sign_offs.size()};
    if (is_private) {
        cell.secret = secrets.size();
        secrets.push_back({text, text.starts_with(kUniquePrefix)});
    }
    return cell;
}

void Model::recompute(Version& record) const {
    if (is_outdated(record)) record.signatures.clear();
    for (const auto& column : declared.list_columns())
        if (column.is_computed()) record.cells[column.id] = {.text = compute(record, column)};
}

void Model::append(const Act& act, Version next) {
    std::erase_if(next.cells, [&](const auto& one) {
        return declared.column(one.first).is_removed || one.second.is_skipped;
    });
    const auto last = find(act.key);
    for (const auto& [id, cell] : last.cells)
        if (cell.secret && !holds(next, *cell.secret)) secrets.at(*cell.secret).lost_day = today;
    for (const auto& [id, cell] : next.cells)
        if (cell.secret) secrets.at(*cell.secret).column = id;
    next.reason = make_cell(act, act.reason, declared.has_private && !act.reason.empty());
    if (next.reason.secret) secrets.back().lost_day = today;
    next.day = today;
    next.height = height;
    histories[act.key].push_back(std::move(next));
}

}  // namespace lives
