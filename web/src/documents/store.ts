// SPDX-License-Identifier: Apache-2.0
// The records of contracts/documents/documents.jot.
import {isLogo} from "../certificates/logo";
import {save} from "../state/changes";
import {memberOf} from "../state/descriptions";
import {LOGOS} from "../state/documents";
import {readRecord} from "../state/records";
import {t} from "../texts";
import {
  type OfficeRecord,
  type OfficeTemplate,
  keepUsable,
  readOfAllOffices,
} from "./office_records";
import {PARTS, type Part, type StoredWording} from "./wording";

export const WORDINGS: OfficeTemplate<Part | "locale"> = {
  name: "documents",
  collection: "document_wordings",
  singular: "document_wording",
  role: "document_editor",
  members: ["locale", ...PARTS],
  words: () => t.documents.template,
};

export type SavedWording = StoredWording & OfficeRecord;

/** Returns the wording with this id, or the copy that has taken its place in the user's office. */
export async function findWording(
  table: string,
  id: string,
  signal: AbortSignal,
): Promise<SavedWording | undefined> {
  const all = await readOfAllOffices(WORDINGS, table, signal);
  const usable = keepUsable(all);
  const original = all.find((one) => one.id === id);
  return usable.find((one) => one === original) ?? usable.find(({name}) => name === original?.name);
}

export async function readLogo(office: string, signal: AbortSignal): Promise<string> {
  const logo = memberOf((await readRecord(LOGOS, `office.${office}`, {signal}))?.value, "logo");
  return isLogo(logo) ? logo : "";
}

export const saveLogo = (logo: string): Promise<unknown> =>
  save({action: "set_document_logo", logo}, {title: t.documents.logo});
