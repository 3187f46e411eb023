// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/development/import_command.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <functional>
#include <utility>

#include "client/contract_source.hpp"
#include "programs/jotchain/commands/records/import_report.hpp"
#include "registers/parser/parser.hpp"
#include "tables/import_file.hpp"
#include "tables/layout/stacked_lists.hpp"
#include "tables/layout/table_selection.hpp"

namespace programs {

namespace {

/// Users run a printed command again after adding rows.  So this drops the range and the omitted
/// rows, or else the end of the range, if the import takes the same rows without them.
void loosen_range(tables::ImportChoices& choices,
                  const std::function<bool(const tables::ImportChoices&)>& takes_same_rows) {
    if (choices.range.empty()) return;
    auto plain = choices;
    plain.range.clear();
    plain.omitted_rows.clear();
    auto open = choices;
    auto cells = tables::parse_range(choices.range);
    cells.last_row = sheets::kRowNumberMax;
    open.range = sheets::write_range(cells);
    if (choices.headings.empty() && takes_same_rows(plain))
        choices = std::move(plain);
    else if (takes_same_rows(open))
        choices = std::move(open);
}

}  // namespace

std::string write_import_command(const ImportedTable& table, const design::ProposedSheet& sheet,
                                 const lang::Contract& compiled) {
    const auto& action = *std::ranges::find(compiled.actions, "create_" + sheet.singular,
                                            &lang::CompiledAction::name);
    const client::ArgumentFields fields{
        action.name, action.params, {registers::parse_register(compiled), action.name}};
    auto unguided = sheet.import;
    unguided.maps.clear();
    unguided.header_row = 0;
    const tables::ImportFile guided{table.bytes, fields, sheet.import};
    loosen_range(unguided, [&](const tables::ImportChoices& other) {
        return guided.has_same_rows({table.bytes, fields, other});
    });
    const tables::ImportFile guessed{table.bytes, fields, unguided};
    auto command =
        fmt::format("jotchain import {} --action {}", quote_option_value(table.file), action.name);
    const auto add = [&command](const char* option, const std::string& value) {
        if (!value.empty()) command += fmt::format(" --{} {}", option, quote_option_value(value));
    };
    if (table.needs_sheet || unguided.sheet.contains(tables::kStackMark))
        add("sheet", unguided.sheet);
    add("encoding", unguided.encoding);
    add("date-order", unguided.date_order);
    add("decimal-mark", unguided.decimal_mark);
    add("range", unguided.range);
    add("omit-rows", unguided.omitted_rows);
    add("headings", unguided.headings);
    if (unguided.lacks_header) add("header-row", "none");
    // The tables of one sheet would have the same file for their receipts.
    if (table.is_other_block)
        add("result",
            std::filesystem::path{table.file}.replace_extension(sheet.collection + ".result.csv"));
    for (const auto& field : sheet.import.rounded) add("round", field);
    for (const auto& field : sheet.import.emptied) add("empty-misfits", field);
    if (guessed.header_row() != guided.header_row())
        add("header-row", std::to_string(guided.header_row()));
    if (guessed.has_open_questions() || guessed.columns().paths() != guided.columns().paths())
        for (const auto& map : sheet.import.maps) add("map", map);
    return command;
}

}  // namespace programs
