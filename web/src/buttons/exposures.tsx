// SPDX-License-Identifier: Apache-2.0
// A formula can copy a private value into a column that more people read.
import type {DesignCheckedFormula, DesignExposure} from "jotchain/api";
import type {VNode} from "preact";
import {describeRoles} from "../members/roles";
import {labelIn, scopeOfCollection} from "../registers/scope";
import {members} from "../state/network";
import {t} from "../texts";
import {formatList, labelOf, labelOfView} from "../texts/format";
import {Note} from "../ui/basics";
import {type Steps, listAssignments} from "./steps";

const labelFully = (table: string, column: string): string =>
  `${labelOf(table)}: ${labelIn(scopeOfCollection(table), [column])}`;

/** Leaves out a role while all who have it read the whole table of the input anyway. */
function listReaders({
  collection,
  roles,
  views,
  certificates,
  organisations,
}: DesignExposure): string[] {
  const words = t.buttons.readers;
  const others = [...members.value.values()].filter(
    (one) => !one.revoked && !one.roles.includes(`reads_${collection}`),
  );
  return [
    ...views.map((view) => words.view(labelOfView(view))),
    ...(organisations ? [words.organisations] : []),
    ...certificates.map((table) => words.certificate(labelOf(table))),
    ...roles
      .filter((role) => others.some((one) => one.roles.includes(role)))
      .map((role) => words.role(describeRoles([role]))),
  ];
}

/** Returns a sentence for each value that would get further readers. */
export const describeExposures = (
  table: string,
  steps: Steps,
  formulas: DesignCheckedFormula[],
): string[] =>
  listAssignments(table, steps).flatMap((filled, at) =>
    (formulas.at(at)?.exposures ?? []).flatMap((exposure) => {
      const readers = listReaders(exposure);
      return readers.length === 0
        ? []
        : t.buttons.exposes(
            labelFully(exposure.collection, exposure.column),
            labelFully(filled.table, filled.column),
            formatList(readers),
          );
    }),
  );

export const Exposures = ({sentences}: {sentences: string[]}): VNode => (
  <div role="status">
    {sentences.map((sentence) => (
      <Note key={sentence} kind="warn" title={sentence} />
    ))}
  </div>
);
