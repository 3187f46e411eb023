// SPDX-License-Identifier: Apache-2.0
#include "lives/register.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <utility>

#include "testnet/testnet.hpp"

namespace lives {

namespace {

void add_pinned_columns(Register& drawn) {
    const auto add = [&](Column column) {
        column.is_pinned = true;
        drawn.columns.push_back(std::move(column));
    };
    add({.id = "result", .type = Type::choice, .is_required = true});
    if (drawn.has_private) add({.id = "person", .is_private = true, .is_required = true});
    if (drawn.has_tools) add({.id = "tool", .type = Type::reference, .is_required = true});
    if (drawn.readers == Readers::owner_and_buyer)
        add({.id = "buyer", .type = Type::organisation, .is_required = true});
    if (drawn.has_derived)
        add({.id = "price", .type = Type::decimal, .is_private = drawn.has_private});
    if (drawn.has_move)
        for (const char* id : {"phone", "spare"}) add({.id = id, .is_private = true});
}

void add_cashier_columns(Register& drawn) {
    drawn.columns.push_back({.id = "receipt", .is_pinned = true, .is_for_cashier = true});
    drawn.columns.push_back({.id = "paid",
                             .type = Type::decimal,
                             .is_private = drawn.has_private,
                             .is_pinned = true,
                             .is_for_cashier = true});
}

/// Without a trainee, lists leave out the rows of other districts.
void add_read_rights(const Dice& dice, bool has_trainee, Register& drawn) {
    drawn.has_read_rights = true;
    drawn.columns.push_back({.id = "district",
                             .type = Type::choice,
                             .is_private = dice.chance("private district", 75),
                             .is_pinned = true,
                             .choices = {"passed", "failed", "absent"}});
    for (auto& column : drawn.columns) {
        if (!column.is_private) continue;
        if (column.id == "person" || dice.about("inspector").chance(column.id, 25))
            column.opening = Opening::inspector;
        else if (has_trainee && dice.about("trainee").chance(column.id, 40))
            column.opening = Opening::trainee;
        if (column.opening != Opening::none) column.is_pinned = true;
    }
}

}  // namespace

std::vector<Column> Register::list_columns() const {
    auto present = columns;
    std::erase_if(present, [](const Column& one) { return one.is_removed; });
    return present;
}

Column& Register::column(const std::string& id) {
    return *std::ranges::find(columns, id, &Column::id);
}

const Column& Register::column(const std::string& id) const {
    return *std::ranges::find(columns, id, &Column::id);
}

Register draw_register(const Dice& dice, const std::set<std::string>& omitted,
                       const std::set<std::string>& needed) {
    Register drawn;
    const auto has = [&](const std::string& feature, int percent) {
        if (omitted.contains(feature) ||
            (!needed.contains(feature) && !dice.chance(feature, percent)))
            return false;
        drawn.features.push_back(feature);
        return true;
    };
    drawn.has_private = has("private", 90);
    if (drawn.has_private) {
        if (has("history", 80)) drawn.history_days = has("one year", 40) ? 365 : kForeverDays;
        drawn.declares_erase = drawn.history_days > 0 || has("erase", 40);
    }
    drawn.is_owned = has("owned", 35);
    if (drawn.is_owned && drawn.has_private && has("private(owner)", 75))
        drawn.readers = has("buyer", 50) ? Readers::owner_and_buyer : Readers::owner;
    // A column that names readers takes a value only from a call that names them too.
    drawn.has_move =
        drawn.has_private && drawn.readers != Readers::owner_and_buyer && has("move", 35);
    drawn.is_whole = has("protocol 3", 35);
    drawn.is_numbered = has("numbers", 30);
    drawn.needs_reasons = has("reasons", 50);
    drawn.has_labels = has("labels", 30);
    if (has("sign-off", 75)) {
        drawn.sign_offs.push_back({"checked", has("not author", 60), has("locks", 50)});
        drawn.has_certificate = has("certificate", 25);
    }
    drawn.has_tools = has("reference", drawn.has_certificate ? 80 : 30);
    drawn.has_paths = drawn.has_tools && has("paths", 70);
    drawn.has_derived = has("derived", drawn.has_tools ? 90 : 40);
    add_pinned_columns(drawn);
    if (drawn.has_private && has("status", 50))
        drawn.columns.push_back({.id = "status", .type = Type::choice, .is_private = true});
    if (has("due", 50))
        drawn.columns.push_back({.id = "due", .type = Type::date, .is_checked = has("check", 50)});
    if (has("amount", 70)) {
        const bool is_input = has("formula", 40);
        drawn.columns.push_back({.id = "amount", .type = Type::integer, .is_pinned = is_input});
        if (is_input)
            drawn.columns.push_back(
                {.id = "total", .type = Type::integer, .input = "amount", .factor = 2});
    }
    const int percent = dice.chance("is wide", 15) ? 100 : 25;
    for (char letter = 'a'; letter <= 'l'; ++letter)
        if (const auto id = fmt::format("col{}", letter); has(id, percent))
            drawn.columns.push_back(draw_column(dice.about(id), id, drawn.has_private));
    if (has("cashier", 55)) add_cashier_columns(drawn);
    if (has("ranges", 60))
        for (auto& column : drawn.columns) column.has_range = column.type == Type::decimal;
    if (has("steps", 55))
        drawn.columns.push_back({.id = "stage",
                                 .type = Type::choice,
                                 .is_required = true,
                                 .is_pinned = true,
                                 .choices = {"applied", "granted", "suspended"},
                                 .has_steps = true});
    if (drawn.has_private && has("read rights", drawn.has_paths ? 80 : 40)) {
        add_read_rights(dice, has("trainee", 60), drawn);
        drawn.opens_whole_rows = has("whole rows", 40);
        drawn.hides_history = has("without history", 40);
    }
    drawn.has_extras = drawn.has_read_rights && has("extras", 0);
    drawn.has_search = drawn.has_extras && has("search", 60);
    if (drawn.limits_cashier())
        drawn.column("tool").is_for_cashier =
            std::ranges::any_of(drawn.columns, &Column::is_for_cashier);
    if (drawn.has_extras)
        drawn.columns.push_back({.id = "visit",
                                 .type = Type::date,
                                 .is_private = true,
                                 .is_required = true,
                                 .is_pinned = true,
                                 .opening = Opening::inspector});
    return drawn;
}

Column draw_column(const Dice& dice, const std::string& id, bool may_be_private) {
    using enum Type;
    constexpr std::array kTypes{string,  string,  string, text, choice, integer,
                                integer, decimal, date,   time, boolean};
    const auto index = dice.between("type", 0, static_cast<int>(kTypes.size()) - 1);
    Column column{.id = id,
                  .type = kTypes.at(static_cast<std::size_t>(index)),
                  .is_private = may_be_private && dice.chance("private", 60)};
    if (!column.is_private && dice.chance("default", 60)) {
        column.default_value = draw_value(dice, column, 0);
        column.is_required = true;
    }
    return column;
}

std::string draw_value(const Dice& dice, const Column& column, int day) {
    const int number = dice.between(column.id, 1, column.is_checked ? kCheckedMax : 999);
    const bool is_even = number % 2 == 0;
    switch (column.type) {
        case Type::string:
        case Type::text:
        case Type::integer: return std::to_string(number);
        case Type::choice:
            return column.choices.at(
                column.has_steps ? 0 : static_cast<std::size_t>(number) % column.choices.size());
        case Type::decimal: return fmt::format("{}.25", number);
        case Type::date: return write_day(day + number % 15);
        case Type::time: return write_day(number) + "T09:30:00Z";
        case Type::boolean: return is_even ? "true" : "false";
        case Type::reference: return is_even ? "T1" : "T2";
        case Type::organisation: return is_even ? "alpha" : "beta";
    }
    std::unreachable();
}

std::string write_day(int day) {
    const std::chrono::year_month_day date{
        std::chrono::sys_days{std::chrono::days{testnet::kStart / 86'400 + day}}};
    return fmt::format("{}-{:02}-{:02}", static_cast<int>(date.year()),
                       static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()));
}

}  // namespace lives
