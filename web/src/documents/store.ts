// SPDX-License-Identifier: Apache-2.0
// The records of contracts/documents/documents.jot.
import type {Row} from "jotchain/types";
import {isLogo} from "../certificates/logo";
import {revisionOf} from "../forms/revisions";
import {save} from "../state/changes";
import {memberOf, textOf} from "../state/descriptions";
import {LOGOS, WORDINGS} from "../state/documents";
import {findFunction, mayCall, me} from "../state/network";
import {type Query, useQuery} from "../state/query";
import {listAllRecords, readRecord} from "../state/records";
import {linkTo} from "../state/router";
import {t} from "../texts";
import {compareTexts} from "../texts/unicode";
import type {StoredWording} from "./wording";

export const EDITOR_ROLE = "document_editor";
const CREATE = "create_document_wording";

export type SavedWording = StoredWording & {id: string; office: string; revision: number};

export const isSetUp = (): boolean => !!findFunction(CREATE);
export const mayEdit = (): boolean => mayCall(CREATE);
export const ownOffice = (): string => me.value?.organisation ?? "";

function readSaved({key, value}: Row<unknown>): SavedWording {
  const text = (name: string): string => textOf(memberOf(value, name));
  return {
    id: key,
    revision: revisionOf(value),
    office: text("office"),
    name: text("name"),
    locale: text("locale"),
    letterhead: text("letterhead"),
    addressee: text("addressee"),
    wording: text("wording"),
  };
}

/**
 * An office that becomes an organisation keeps the use of its wordings.  So the staff also get each
 * wording without an organisation, until they have their own with that name.
 */
async function readWordings(subject: string, signal: AbortSignal): Promise<SavedWording[]> {
  const all = (await listAllRecords(WORDINGS, {where: {subject}, signal})).map(readSaved);
  const own = all.filter(({office}) => office === ownOffice());
  const common = all.filter(({office, name}) => !office && !own.some((one) => one.name === name));
  return [...own, ...common].toSorted((a, b) => compareTexts(a.name, b.name));
}

export const useWordings = (table: string): Query<SavedWording[]> =>
  useQuery([WORDINGS], (signal) => readWordings(table, signal), [table, ownOffice()]);

/** Adds a wording, or replaces exactly that revision.  Returns when a block has the change. */
export async function saveWording(
  subject: string,
  {name, locale, letterhead, addressee, wording}: StoredWording,
  replaced?: SavedWording,
): Promise<void> {
  const id = replaced?.id ?? crypto.randomUUID();
  const record = {id, subject, name, locale, letterhead, addressee, wording};
  const change = await save(
    replaced
      ? {action: "update_document_wording", record, revision: replaced.revision}
      : {action: CREATE, record},
    {title: `${t.documents.wording}: ${name}`, link: linkTo("documents", subject)},
  );
  if (!(await change.waitUntilSaved())) throw new Error(change.note.value);
}

export async function readLogo(office: string, signal: AbortSignal): Promise<string> {
  const logo = memberOf((await readRecord(LOGOS, `office.${office}`, {signal}))?.value, "logo");
  return isLogo(logo) ? logo : "";
}

export const saveLogo = (logo: string): Promise<unknown> =>
  save({action: "set_document_logo", logo}, {title: t.documents.logo});
