// SPDX-License-Identifier: Apache-2.0
// The columns that a formula can use, in the notation of src/tasks/design/formula.hpp.
import type {Column} from "../registers/columns";
import {findGivenLabel} from "../registers/scope";
import {isReplaced} from "../registers/served_columns";
import {isSimple} from "../registers/served_types";
import {describeCollection, listDescriptions} from "../state/descriptions";
import {t} from "../texts";
import {givenLabels, labelOf} from "../texts/format";
import {isNumeric, listDeclaredColumns} from "./columns";

export type TermGroup = {title: string; terms: {label: string; text: string}[]};

/** The node knows the labels of the contract and the names, but no words of the page. */
function writeName(hasLabel: boolean, name: string, shown: string): string {
  const isKnown = hasLabel || shown.toLowerCase() === name.replaceAll("_", " ");
  return `[${isKnown ? shown.replaceAll("]", "]]") : name}]`;
}

const writeColumn = ({scope, name, label}: Column): string =>
  writeName(!!findGivenLabel(scope, [name]), name, label);

const listInputs = (collection: string): Column[] =>
  listDeclaredColumns(collection).filter(
    (one) => isSimple(one) && !isReplaced(collection, one.name),
  );

const groupColumns = (title: string, columns: Column[], prefix = ""): TermGroup => ({
  title,
  terms: columns.map((one) => ({label: one.label, text: prefix + writeColumn(one)})),
});

function groupReferring(table: string, target: string): TermGroup[] {
  const columns = listInputs(table);
  const references = columns.filter((one) => one.target === target);
  const {key} = describeCollection(table);
  const name = writeName(givenLabels.value.has(table), table, labelOf(table));
  return references.map((reference) => {
    const by = references.length > 1 ? ` BY ${writeColumn(reference)}` : "";
    const sums = columns
      .filter((one) => isNumeric(one) && !key.includes(one.name))
      .map((one) => ({
        label: t.formula.sum(one.label),
        text: `SUM(${name}.${writeColumn(one)}${by})`,
      }));
    return {
      title: labelOf(table) + (by && ` (${reference.label})`),
      terms: [...sums, {label: t.formula.count, text: `COUNT(${name}${by})`}],
    };
  });
}

/** The first group has the columns of the table itself, apart from that of the formula. */
export function listTerms(collection: string, own?: string): TermGroup[] {
  const {contract} = describeCollection(collection);
  const tables = listDescriptions()
    .filter((one) => one.singular && one.contract === contract)
    .map(({name}) => name);
  const columns = listInputs(collection).filter(({name}) => name !== own);
  return [
    groupColumns(labelOf(collection), columns),
    ...columns
      .filter(({target = ""}) => tables.includes(target))
      .map((one) => groupColumns(one.label, listInputs(one.target!), `${writeColumn(one)}.`)),
    ...tables.flatMap((table) => groupReferring(table, collection)),
  ];
}
