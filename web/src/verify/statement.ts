// SPDX-License-Identifier: Apache-2.0
// Shows what a statement has proven.  Its maker has chosen the time, the owner, the collections and
// the block of the proof, so the page names each of them, and what follows from a strange choice.
import type {CollectionReport, Fate, Sighting, Statement, Table} from "jotchain/statement_types";
import {button, element} from "../ui/elements";
import {formatCount, showGrid} from "./grid";
import {describeBasis, showVerdict} from "./result";
import {
  listAuthors,
  listChangesOfTable,
  listContractChanges,
  listNamedRows,
  listRows,
  listWalletChanges,
} from "./tables";
import {Wording} from "./wording";

const paragraph = (text: string): HTMLElement => element("p", {}, text);
const caution = (text: string): HTMLElement => element("p", {class: "caution"}, text);

function describeScope({report, scope}: Statement, wording: Wording): HTMLElement[] {
  const {at, from, begins, complete, owner, block} = report;
  const end =
    complete === at
      ? `at ${wording.zonedTime(at)}`
      : `after block ${block.height} of ${wording.zonedTime(block.iat)}`;
  const since =
    from > begins
      ? `from ${wording.zonedTime(from)} on`
      : `since their trails began at ${wording.zonedTime(begins)}`;
  return [
    paragraph(
      `This statement shows all rows of ${scope.collections.join(", ")} ${end}, and ` +
        `all their changes ${since}.`,
    ),
    ...(block.iat < at
      ? [
          caution(
            `It was made for ${wording.zonedTime(at)}. Changes after its ` +
              "block are not shown, and it does not prove that there were none.",
          ),
        ]
      : []),
    ...(owner
      ? [
          paragraph(
            "Where records belong to organisations, this holds only for those of " +
              `“${owner}”, and those without an owner.`,
          ),
        ]
      : []),
  ];
}

function describeGaps({report}: Statement): HTMLElement[] {
  const collections = Object.values(report.collections);
  const countValues = (fate: Fate): number =>
    collections.reduce((sum, one) => sum + one.private_values[fate], 0);
  const counts = Object.entries({
    "withheld values": countValues("withheld"),
    "erased values": countValues("erased"),
    "expired values": countValues("expired"),
    "cells of rows that are marked as erased": collections.flatMap((one) =>
      Object.values(one.erased).flat(),
    ).length,
    "attached files": report.missing_files,
  })
    .filter(([, count]) => count > 0)
    .map(([what, count]) => `${what}: ${formatCount(count)}`);
  return counts.length === 0
    ? []
    : [
        paragraph(
          `Some content is missing (${counts.join("; ")}). The tables say why in each place.`,
        ),
      ];
}

function describeLimits(statement: Statement, wording: Wording): HTMLElement {
  const {report, proven, earlier, hasIgnoredStamps} = statement;
  const listTables = (continues: boolean): string =>
    statement.tables
      .filter((table) => table.continues === continues)
      .map(({name}) => name)
      .join(", ");
  const sentences = [
    describeBasis(proven) + (report.network ? ` The network has the id ${report.network}.` : ""),
    earlier
      ? `It continues the earlier statement of ${wording.zonedTime(earlier.time)} for ${listTables(true)}.`
      : "It was not compared with an earlier statement. Only that, or an outside witness, " +
        "excludes a second history.",
    listTables(false) &&
      `The earlier statement is not about ${listTables(false)}, so that history was not compared.`,
    report.workbook &&
      report.format === 1 &&
      "Its workbook has format 1, which does not mark erased cells, outdated formulas or values " +
        "that were not signed.",
    hasIgnoredStamps &&
      "It has a time stamp that does not count. You have not chosen the " +
        "certificate of its authority, or only the command jotchain verify supports it.",
    report.workbook &&
      "This page has not compared the cells of the workbook statement.xlsx. " +
        "Rely on the tables below, or compare it with the command jotchain verify.",
    "This page must come from another source than the statement. A copy from the maker of the " +
      "statement could show anything.",
    "A statement does not show what was never entered, or whether an entry was true.",
  ];
  return element("ul", {}, ...sentences.map((text) => text && element("li", {}, text)));
}

function describeOutsiders({seen, sealed}: Table, wording: Wording): string {
  const name = ({time, by}: Sighting): string => `${wording.zonedTime(time)}, according to “${by}”`;
  if (!seen)
    return (
      "No outsider that you trust has vouched for these entries, so their times " +
      "are those of the network’s own nodes."
    );
  return (
    `An outsider first saw the last of these entries no later than ${name(seen)}. ` +
    (sealed
      ? `None can have been removed since ${name(sealed)}.`
      : "No outsider confirms that no further ones were removed.")
  );
}

function describeHeldKeys({held}: CollectionReport): HTMLElement[] {
  return !held
    ? []
    : [
        paragraph(
          "The organisation’s node has signed for the author in " +
            `${formatCount(held.changes)} of the changes, and in ${formatCount(held.sign_offs)} of the ` +
            "sign-offs of the rows. The operator of this node could have done that without the author.",
        ),
      ];
}

function describeNumbers({gaps}: Table): HTMLElement[] {
  const texts = gaps.map(
    ({range, first, last}) =>
      (last > first ? `${first} to ${last}` : `${first}`) + (range && ` (${range})`),
  );
  return gaps.length === 0
    ? []
    : [caution(`Running numbers that no entry has: ${texts.join(", ")}.`)];
}

function describeDerived({name, description}: Table): HTMLElement[] {
  if (!description.contract?.collections?.[name]?.derived) return [];
  return [
    paragraph(
      "This table has derived columns, which an export has but no statement. Statements and " +
        "sign-offs cover only their inputs.",
    ),
  ];
}

function showNamedRows(table: Table, wording: Wording): HTMLElement[] {
  if (table.named.rows.length === 0) return [];
  return [
    showGrid(listNamedRows(table, wording)),
    caution(
      "These records of others are genuine. Only a statement for all owners proves that none is " +
        "missing or was changed later.",
    ),
  ];
}

function showTable(table: Table, statement: Statement): HTMLElement[] {
  const {
    name,
    description: {contract},
    entryCount,
    hasNoEntries,
  } = table;
  const wording = new Wording(statement, contract);
  return [
    element("h2", {}, element("bdi", {}, wording.label(name)), " ", element("small", {}, name)),
    ...(!hasNoEntries || table.named.rows.length > 0
      ? []
      : [
          caution(
            entryCount > 0
              ? "This table has no entry for this time and owner. Check that both are right."
              : "This table has never had an entry. Check that its name is the one you expect.",
          ),
        ]),
    paragraph(describeOutsiders(table, wording)),
    ...describeHeldKeys(statement.report.collections[name]),
    ...describeNumbers(table),
    ...describeDerived(table),
    showGrid(listRows(table, wording)),
    ...showNamedRows(table, wording),
    ...listChangesOfTable(table, wording).map(showGrid),
  ];
}

export function showStatement(statement: Statement): HTMLElement[] {
  const wording = new Wording(statement);
  const {at, complete, block} = statement.report;
  const end =
    block.iat < at
      ? wording.zonedTime(complete)
      : `block ${block.height} of ${wording.zonedTime(block.iat)}`;
  return [
    showVerdict(
      "yes",
      complete < at ? `Verified up to ${end}` : `Verified as of ${wording.zonedTime(at)}`,
    ),
    ...describeScope(statement, wording),
    ...describeGaps(statement),
    describeLimits(statement, wording),
    element(
      "div",
      {class: "statement", "aria-live": "off"},
      button("Print", () => print()),
      ...statement.tables.flatMap((table) => showTable(table, statement)),
      element("h2", {}, "Contracts and authors"),
      ...[listContractChanges, listAuthors, listWalletChanges].map((list) =>
        showGrid(list(statement)),
      ),
    ),
  ];
}
