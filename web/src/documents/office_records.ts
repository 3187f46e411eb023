// SPDX-License-Identifier: Apache-2.0
// Wordings and buttons are records of built-in templates.  Each has a name, and belongs to one table
// and one office.
import type {Row} from "jotchain/types";
import {revisionOf} from "../forms/revisions";
import {save} from "../state/changes";
import {memberOf, textOf} from "../state/descriptions";
import {findFunction, mayCall, me} from "../state/network";
import {type Query, useQuery} from "../state/query";
import {listAllRecords} from "../state/records";
import {linkTo} from "../state/router";
import {compareTexts} from "../texts/unicode";
import type {DocumentTexts} from "./texts_en";

/** The texts that differ between the templates. */
export type TemplateWords = DocumentTexts["documents"]["template"];

export type OfficeTemplate<Member extends string = string> = {
  /** Its page has this name too. */
  name: "documents" | "buttons";
  /** Its contract has this name too. */
  collection: string;
  singular: string;
  role: string;
  /** The columns that the editor writes, besides the name. */
  members: Member[];
  words: () => TemplateWords;
};
export type OfficeRecord = {id: string; office: string; name: string; revision: number};

export const isSetUp = ({singular}: OfficeTemplate): boolean =>
  !!findFunction(`create_${singular}`);
export const mayEdit = ({singular}: OfficeTemplate): boolean => mayCall(`create_${singular}`);
export const ownOffice = (): string => me.value?.organisation ?? "";

/** Returns the records of all offices for this table. */
export async function readOfAllOffices<Member extends string>(
  {collection, members}: OfficeTemplate<Member>,
  subject: string,
  signal: AbortSignal,
): Promise<(OfficeRecord & Record<Member, string>)[]> {
  const readRow = ({key, value}: Row<unknown>): OfficeRecord & Record<Member, string> => ({
    ...(Object.fromEntries(
      ["office", "name", ...members].map((name) => [name, textOf(memberOf(value, name))]),
    ) as Record<Member | "office" | "name", string>),
    id: key,
    revision: revisionOf(value),
  });
  return (await listAllRecords(collection, {where: {subject}, signal})).map(readRow);
}

/**
 * An office that becomes an organisation keeps the use of its records.  So the staff also get each
 * one without an organisation, until they have their own with that name.
 */
export function keepUsable<Saved extends OfficeRecord>(all: Saved[]): Saved[] {
  const own = all.filter(({office}) => office === ownOffice());
  const common = all.filter(({office, name}) => !office && !own.some((one) => one.name === name));
  return [...own, ...common].toSorted((a, b) => compareTexts(a.name, b.name));
}

/** It has no records, and sends no request, unless they are wanted and the template is set up. */
export function useUsable<Member extends string>(
  template: OfficeTemplate<Member>,
  table: string,
  isWanted = true,
): Query<(OfficeRecord & Record<Member, string>)[]> {
  const isRead = isWanted && isSetUp(template);
  return useQuery(
    isRead ? [template.collection] : [],
    async (signal) => (isRead ? keepUsable(await readOfAllOffices(template, table, signal)) : []),
    [table, ownOffice()],
  );
}

/** Adds a record, or replaces exactly that revision.  Returns when a block has the change. */
export async function saveForOffice<Member extends string>(
  template: OfficeTemplate<Member>,
  subject: string,
  draft: Record<Member | "name", string>,
  replaced?: OfficeRecord,
): Promise<void> {
  const {singular, members} = template;
  const record = {
    ...Object.fromEntries(members.map((name) => [name, draft[name]])),
    id: replaced?.id ?? crypto.randomUUID(),
    subject,
    name: draft.name,
  };
  const change = await save(
    replaced
      ? {action: `update_${singular}`, record, revision: replaced.revision}
      : {action: `create_${singular}`, record},
    {title: `${template.words().one}: ${draft.name}`, link: linkTo(template.name, subject)},
  );
  if (!(await change.waitUntilSaved())) throw new Error(change.note.value);
}
