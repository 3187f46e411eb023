// SPDX-License-Identifier: Apache-2.0
#include "api/admission/contract_guards.hpp"

#include <algorithm>
#include <set>

#include "api/admission/stop_guard.hpp"
#include "api/contracts/unerased_values.hpp"
#include "api/records/documents.hpp"
#include "base/loose_json.hpp"
#include "ledger/contracts/records.hpp"
#include "registers/catalog.hpp"
#include "registers/cell_history.hpp"
#include "registers/parser/parser.hpp"

namespace api {

namespace loose = base::loose;
using base::Json;

namespace {

constexpr registers::Wording kUnerasedWording{
    "doubt.values_unerased",
    "The table {} still has private values, which nobody could erase after its retirement. The web "
    "application erases them when you retire the table there."};
constexpr registers::Wording kUnconvertedWording{
    "doubt.values_unconverted",
    "This version ends a change of type in {}, so the cells of {} that are not converted become "
    "empty. There are {}."};

bool is_contract_change(const Json& action) {
    const auto verb = loose::text_or_empty(action, "action");
    return verb == "contract.retire" || verb == "contract.register";
}

std::int64_t count_unconverted_cells(const registers::Table& table, const std::string& column,
                                     const ledger::State& state) {
    std::int64_t count = 0;
    state.for_each_from({table.name, ""}, [&](auto collection, auto /*key*/, auto text) {
        if (collection != table.name) return false;
        const auto record = table.lineage.current_form(base::parse_json(text).value());
        if (registers::resolve_cell(table, record, {}, column) == registers::Cause::not_converted)
            ++count;
        return true;
    });
    return count;
}

void add_contract_doubts(const Json& action, const chain::ValidBlock& tip, Doubts& doubts) {
    const Json next = action.find("token") == nullptr
                          ? action
                          : payload_of(loose::text_or_empty(action, "token")).value_or(Json{});
    const auto present = registers::find_register(tip.state, loose::text_or_empty(next, "name"));
    if (present->tables.empty() || present->is_retired) return;
    // Parts whose upload is still pending would look like removed tables.
    const auto is_missing = [&tip](const std::string& id) {
        return !ledger::find_part(tip.state, id);
    };
    if (std::ranges::any_of(loose::list_texts(next, "parts"), is_missing)) return;
    const auto successor = registers::parse_register(ledger::join_contract(next, tip.state));
    std::set<std::string> retired;
    for (const auto& table : present->tables) {
        const auto* kept = successor->find_table(table.name);
        // The index only shares the reasons of other records.
        if (kept == nullptr && !table.is_hidden) retired.insert(table.name);
        for (const auto& [column, old] : table.lineage.replaced) {
            if (kept == nullptr || !kept->lineage.is_removed(old) ||
                kept->lineage.is_removed(column))
                continue;
            if (const auto count = count_unconverted_cells(table, column, tip.state); count > 0)
                doubts.push_back(
                    {kValuesUnconverted,
                     registers::make_sentence(kUnconvertedWording, table.name, column, count),
                     {table.name, ""},
                     column});
        }
    }
    if (const auto table = retired.empty() ? std::nullopt : find_unerased_table(retired, tip))
        doubts.push_back(
            {kValuesUnerased, registers::make_sentence(kUnerasedWording, *table), {*table, ""}});
}

}  // namespace

bool changes_contract(const Json::Array& actions, const engine::View& view) {
    return std::ranges::any_of(unwrap_changes(actions, view.tip->state, view.now),
                               is_contract_change);
}

Doubts find_contract_doubts(const Json::Array& actions, const engine::View& view) {
    Doubts doubts;
    for (const Json& action : unwrap_changes(actions, view.tip->state, view.now))
        if (is_contract_change(action)) add_contract_doubts(action, *view.tip, doubts);
    return doubts;
}

}  // namespace api
