// SPDX-License-Identifier: Apache-2.0
// Collects the words of the screen, with which the node writes the export of the change log.
import {type Column, findOrMakeColumn, listColumns} from "../registers/columns";
import {scopeOfCollection} from "../registers/scope";
import {findOwnZone} from "../registers/time_zone";
import {PRESUMED_DATE_TYPE} from "../registers/types/date";
import {describeCollection} from "../state/descriptions";
import {collections} from "../state/network";
import {language, t} from "../texts";
import "../texts/en/audit";
import {givenLabels} from "../texts/format";
import {markSigner} from "../widgets/held_keys";
import {CONTRACTS, RIGHTS} from "./logged_changes";

type Entry = [name: string, word: string | undefined];

/** The node takes only names in ASCII and words of 1,000 bytes.  It knows the labels of choices. */
const toGlossary = (entries: Entry[]): object =>
  Object.fromEntries(
    entries.filter(([name, word]) => /^[\w.]+$/.test(name) && word && word.length <= 333),
  );

const withTopic = (topic: string, words: Record<string, string>): Entry[] =>
  Object.entries(words).map(([name, word]) => [`${topic}.${name}`, word]);

function listWords(): Entry[] {
  const {audit} = t;
  return [
    ...withTopic("column", {
      time: audit.time,
      collection: audit.collection,
      record: audit.record,
      key: t.labels.id,
      change: audit.change,
      member: audit.member,
      old: audit.old,
      new: audit.new,
      person: audit.person,
      organisation: audit.organisation,
      action: audit.action,
      reason: audit.reason,
      approvals: audit.approvals,
      block: audit.block,
      transaction: audit.transaction,
    }),
    ...withTopic("change", audit.kinds),
    ...withTopic("subject", audit.subjects),
    ...withTopic("person", {held: markSigner("{}", true), approved: audit.approved("{}", "{}")}),
    ...withTopic("value", {
      true: t.common.yes,
      false: t.common.no,
      private: t.private.hidden,
      deleted: t.private.deleted,
      not_delivered: t.private.notDelivered("{}"),
      not_for_you: t.staff.notForYou("{}"),
    }),
  ];
}

/** Returns what the application concludes from the name of a column, and its type does not say. */
function presumeFormat({isOwner, scope, target, type}: Column): string | undefined {
  if (isOwner) return "organisation";
  if (target && !scope.isDescribed) return `ref:${target}`;
  return type === PRESUMED_DATE_TYPE ? "date" : undefined;
}

/** /v1/openapi.json describes the result as LogWording. */
export function collectLogWording(): object {
  const columns = collections.value.flatMap((name) =>
    listColumns(name).concat(
      describeCollection(name).removed.map((one) =>
        findOrMakeColumn([], scopeOfCollection(name), [one]),
      ),
    ),
  );
  const byColumn = (read: (column: Column) => string | undefined): Entry[] =>
    columns.map((column) => [`${column.scope.name}.${column.name}`, read(column)]);
  return {
    language: language.value,
    time_zone: findOwnZone(),
    words: toGlossary(listWords()),
    labels: toGlossary([
      ...Object.entries(t.labels),
      ...givenLabels.value,
      ...byColumn(({label}) => label),
      ...[...RIGHTS, ...CONTRACTS].flatMap((name) => withTopic(name, t.audit.parts)),
    ]),
    formats: toGlossary(byColumn(presumeFormat)),
  };
}
