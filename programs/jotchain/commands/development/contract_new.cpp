// SPDX-License-Identifier: Apache-2.0
#include "cli/command_line.hpp"
#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "contract/contract.hpp"
#include "lang/registers/parse_register.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/development/contract_from_file.hpp"

namespace programs {

using namespace client;

namespace {

/// `@` is replaced by the name of the contract.
constexpr const char* kTemplate = R"(// Describe the purpose of this contract here.
contract @ version 1;

type Item {
    id: string(1..32);
    text: string(1..200);
}
type OwnedItem = Item with { owner: string; }

collection @_items: OwnedItem;

// Every wallet can write items.  Only the owner of an item can change it.
action @(item: Item) {
    if (exists(@_items[item.id])) {
        require(@_items[item.id].owner == caller, "this item belongs to another wallet");
    }
    @_items[item.id] = item with { owner: caller };
    emit("Wrote item", item);
}

test "only the owner can change an item" {
    @({ id: "1", text: "hello" }) by "alice";
    expect event "Wrote item", { id: "1", text: "hello" };
    expect @_items["1"].owner == wallet("alice");
    @({ id: "1", text: "mine" }) by "bob" fails "this item belongs to another wallet";
    @({ id: "1", text: "hello again" }) by "alice";
    expect @_items["1"].text == "hello again";
}
)";

struct ContractNewOptions {
    std::string name;
    ProposalOptions proposal;
};

void create_contract(const ContractNewOptions& options) {
    const auto& [name, proposal] = options;
    if (!proposal.add_to.empty() && proposal.file.empty())
        throw UsageError{"--add-to needs a spreadsheet. Pass it with --from FILE."};
    if (name.empty() && proposal.file.empty())
        throw UsageError{"Pass the name of the contract, or a spreadsheet with --from FILE."};
    if (!name.empty() && !contract::is_name(name))
        throw UsageError{name +
                         " cannot be the name of a contract. Use lowercase letters, digits and "
                         "underscores, and begin with a letter."};
    if (!proposal.file.empty()) return create_contract_from_file(name, proposal);
    const auto file = choose_source_file(name);
    std::string text = kTemplate;
    for (auto at = text.find('@'); at != std::string::npos; at = text.find('@', at))
        text.replace(at, 1, name);
    write_text(file, text);
    print("Created " + file + ". Run its test with: jotchain contract test " + file);
}

}  // namespace

void add_contract_new(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "contract new",
         .summary = "Create a contract from a template, or from a spreadsheet.",
         .details = "With --from, it proposes a collection for each table, shows which columns "
                    "become public, and asks. Columns are private, except for keys and references. "
                    "A COLUMN is a header, a member of the proposal, or COLLECTION.MEMBER. Repeat "
                    "an option for each column.",
         .example = "jotchain contract new workshop --from tools.xlsx --public maker"});
    auto& options = command.make_options<ContractNewOptions>();
    auto& from = options.proposal;
    command.add_text(
        "name", options.name,
        "name of the contract; its file is NAME.jot (default: that of the spreadsheet)");
    command.add_text("--from FILE", from.file, "CSV, .xlsx or .ods file");
    command.add_text("--add-to CONTRACT", from.add_to,
                     "add the sheets to this register, as its next version; its roles and its "
                     "history are the defaults");
    command.add_list("--sheet NAME", from.sheets,
                     "sheet to use, or an area such as Boats!A7:C9 (default: all visible sheets)");
    command.add_list("--public COLUMN", from.public_columns,
                     "column that all members can read, and nobody can erase");
    command.add_list("--private COLUMN", from.private_columns,
                     "column that must not become a key or a reference");
    command.add_list("--required COLUMN", from.required_columns, "column that must have a value");
    command.add_list(
        "--key COLUMN", from.keys,
        "column that is the key, or a part of it. With auto, only a dense series such as "
        "INV-1001 to INV-1160 becomes a key, and new records continue it (default at a terminal).");
    command.add_list("--type COLUMN=TYPE", from.types,
                     "string, text, int, decimal, decimal(N), date, time, bool, choice, table, "
                     "computed, ref:COLLECTION, or number for a key that is a series");
    command.add_flag("--drop-downs", from.takes_drop_downs,
                     "give private columns their choices, whose lists are public (default: only if "
                     "it asks at a terminal)");
    command.add_list("--omit COLUMN", from.omitted, "column to leave out");
    command.add_list("--number COLLECTION", from.numbered,
                     "collection whose key is a running number, although a column could be one");
    command.add_text("--role NAME", from.role, "role that may write (default: clerk)");
    command.add_list("--writer COLLECTION=ROLE", from.writers,
                     "role that may write this collection instead");
    command.add_flag("--history", from.keeps_history,
                     "keep earlier private values until they are erased (default)");
    command.add_flag("--no-history", from.declines_history,
                     "let nodes delete replaced private values after a week");
    command.add_number("--history-years NUMBER", from.history_years, {1, lang::kHistoryYearsMax},
                       "keep them for at most this long");
    command.add_text("--erase-role NAME", from.erase_role,
                     "role that may erase, with a history (default: admin)");
    command.add_flag("--reasons", from.audit.needs_reasons,
                     "require a reason for each correction, deletion and erasure");
    command.add_text("--sign MEANING", from.sign_off.meaning, "add a sign-off, such as Checked");
    command.add_text("--sign-role NAME", from.sign_off.role,
                     "role that may sign (default: reviewer)");
    command.add_flag("--not-author", from.sign_off.excludes_authors,
                     "the authors of a record cannot sign it");
    command.add_flag("--locks", from.sign_off.locks, "a signed record cannot be changed");
    command.add_text("--encoding NAME", from.encoding, "as for `jotchain import`");
    command.add_text("--date-order ORDER", from.date_order, "dmy, mdy or ymd");
    command.add_text("--decimal-mark MARK", from.decimal_mark, "point or comma");
    command.add_list(
        "--header-row NUMBER", from.records.header_rows,
        "row that names the columns, or none (default: the first that is not a title). For one of "
        "several sheets, begin the value with SHEET=, also in the next five options.");
    command.add_list("--range CELLS", from.records.ranges,
                     "cells of the table with its header, such as A3:D40");
    command.add_list("--keep-rows ROWS", from.records.kept_rows,
                     "odd rows that are records, such as 2,8-10");
    command.add_list("--omit-rows ROWS", from.records.omitted_rows,
                     "further rows that are no records");
    command.add_list("--new-table ROWS", from.records.new_tables,
                     "rows that begin a further table; without a header, it has the one above");
    command.add_list("--headings ROWS", from.records.headings,
                     "rows whose texts become a column of the records below them");
    command.add_list("--stack ANSWER", from.records.stacks,
                     "yes if lists with the same headings become one table, and otherwise no");
    command.add_list("--join SHEET", from.records.joined,
                     "sheet that becomes one table with those that have the same columns");
    command.add_flag("--yes", from.yes,
                     "accept the public columns, leave out totals and notes, and make no doubtful "
                     "reference, without a question");
    add_common_options(command, from.common, {.node = true, .wallet = true, .json = false});
    command.set_action([&options] { create_contract(options); });
}

}  // namespace programs
