// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <string>

#include "lives/checks/checks.hpp"

namespace lives {

namespace {

/// An amount, and the worst fate of the cells that it comes from.
struct Derivation {
    std::int64_t cents = 0;
    Fate fate = Fate::kept;

    void add(const Derivation& other) {
        cents += other.cents;
        fate = std::max(fate, other.fate);
    }
};

Derivation read_price(const Model& model, const Version& record) {
    const auto cell = record.cell("price");
    return {parse_cents(cell.text), cell.is_erased ? Fate::gone : model.fate_of(cell)};
}

/// Returns a third of the price, plus 1 for each day.
Derivation derive_third(const Model& model, const Version& record, std::int64_t day) {
    const auto [cents, fate] = read_price(model, record);
    return {((cents + 1) / 3) + (100 * day), fate};
}

/// Returns the items of the same tool that have not failed.
std::vector<Version> list_counted_items(const Model& model, const Version& record, int day) {
    auto items = model.list_records(day);
    std::erase_if(items, [&](const Version& other) {
        return other.cell("tool").text != record.cell("tool").text ||
               other.cell("result").text == "failed";
    });
    return items;
}

/// Returns 1 more than the average price of those counted items that have one.
Derivation derive_above(const Model& model, const Version& record, int day) {
    Derivation sum;
    std::int64_t count = 0;
    for (const auto& other : list_counted_items(model, record, day)) {
        sum.add(read_price(model, other));
        if (!other.cell("price").text.empty()) ++count;
    }
    return {100 + (count == 0 ? 0 : ((2 * sum.cents) + count) / (2 * count)), sum.fate};
}

/// Returns the prices of the counted items, less the item's own.
Derivation derive_rest(const Model& model, const Version& record, int day) {
    auto rest = read_price(model, record);
    rest.cents = -rest.cents;
    for (const auto& other : list_counted_items(model, record, day))
        rest.add(read_price(model, other));
    return rest;
}

void check_derivation(const Derivation& expected, const std::string& shown, const Table& table,
                      const std::string& address) {
    const bool is_marked = shown.empty() || shown == "#erased";
    if (is_marked ? expected.fate != Fate::kept
                  : expected.fate != Fate::gone && !shown.starts_with('#') &&
                        parse_cents(shown) == expected.cents)
        return;
    throw BrokenPromise{
        table.place + " has a wrong derived value",
        fmt::format(R"({} on day {} is "{}", and the model has {} cents{})", address, table.day,
                    shown, expected.cents,
                    expected.fate == Fate::gone ? " from a value that is gone" : "")};
}

}  // namespace

void check_derived(const Model& model, const Table& table) {
    if (!model.declared.has_derived) return;
    Derivation total;
    for (const auto& record : model.list_records(table.day)) {
        const auto& texts = table.rows.at(record.key).texts;
        const auto third = derive_third(model, record, table.day);
        total.add(third);
        check_derivation(third, find_text(texts, "third"), table, record.key + ".third");
        if (!model.declared.has_tools) continue;
        check_derivation(derive_above(model, record, table.day), find_text(texts, "above"), table,
                         record.key + ".above");
        check_derivation(derive_rest(model, record, table.day), find_text(texts, "rest"), table,
                         record.key + ".rest");
    }
    if (table.totals.empty()) return;
    const auto& shown = table.totals.at("third");
    check_derivation(total, shown.is_marked ? "" : shown.sum, table, "the total");
}

}  // namespace lives
