// SPDX-License-Identifier: Apache-2.0
// To add a language, translate en.ts, the files in en/ and de/sentences.ts.  Then add
// a row to `LANGUAGES`.
import {signal} from "@preact/signals";
import english from "./en";
import type {AccountTexts} from "./en/account";
import type {AllowedTexts} from "./en/allowed";
import type {AttentionTexts} from "./en/attention";
import type {AuditTexts} from "./en/audit";
import type {BackupTexts} from "./en/backups";
import type {ChangeWarningTexts} from "./en/change_warnings";
import type {ColumnTexts} from "./en/columns";
import type {DesignerTexts} from "./en/designer";
import type {FileTexts} from "./en/files";
import type {FormTexts} from "./en/forms";
import type {GridTexts} from "./en/grid";
import type {GuideTexts} from "./en/guide";
import type {ImportTexts} from "./en/import";
import type {InboxTexts} from "./en/inbox";
import type {IncidentTexts} from "./en/incidents";
import type {InvitationTexts} from "./en/invitation";
import type {LostTexts} from "./en/lost";
import type {MailTexts} from "./en/mail";
import type {MemberTexts} from "./en/members";
import type {NetworkTexts} from "./en/network";
import type {OrganisationTexts} from "./en/organisations";
import type {OwnRecordTexts} from "./en/own_record";
import type {RegisterTexts} from "./en/register";
import type {RetiringTexts} from "./en/retiring";
import type {RightTexts} from "./en/rights";
import type {SetupTexts} from "./en/setup";
import type {SharingTexts} from "./en/sharing";
import type {SignOnTexts} from "./en/sign_on";
import type {StatementTexts} from "./en/statement";
import type {TransferTexts} from "./en/transfer";
import type {NodeSentences} from "./coded_text";

type CommonTexts = typeof english & AccountTexts & FileTexts & FormTexts & InvitationTexts &
  RegisterTexts & SignOnTexts & TransferTexts & AllowedTexts & OwnRecordTexts;
export type Texts = BackupTexts & ColumnTexts & IncidentTexts & RetiringTexts & SharingTexts &
  InboxTexts & AttentionTexts &
  CommonTexts & DesignerTexts & MemberTexts & OrganisationTexts & RightTexts &
  ImportTexts & SetupTexts & ChangeWarningTexts & GuideTexts & LostTexts & NetworkTexts &
  AuditTexts & GridTexts & MailTexts & StatementTexts & {nodeSentences?: NodeSentences};
/** A folder that loads its own texts declares them as members of this. */
export interface TemplateTexts {}
const en = english as Texts;

export const LANGUAGES = [
  {code: "en", name: "English", load: async () => en},
  {code: "de", name: "Deutsch", load: async () => (await import("./de")).default},
];

/** The texts of the chosen language.  Do not keep them in constants of a module. */
export let t = en as Texts & TemplateTexts;
export const language = signal("en");

const additions = new Set<(language: string) => Promise<object>>();

export function findLanguage() {
  const wanted = localStorage.getItem("language") ?? navigator.language.slice(0, 2);
  return LANGUAGES.find((one) => one.code === wanted) ?? LANGUAGES[0];
}

/** Without a code, it takes the language that was chosen last, or that of the browser. */
export async function chooseLanguage(code?: string) {
  if (code) localStorage.setItem("language", code);
  const chosen = findLanguage();
  const [texts, ...added] =
    await Promise.all([chosen.load(), ...[...additions].map((load) => load(chosen.code))]);
  t = Object.assign(texts, ...added);
  language.value = document.documentElement.lang = chosen.code;
}

/** Adds the texts of a folder, also to each language that the user chooses later. */
export async function addTexts(load: (language: string) => Promise<object>) {
  additions.add(load);
  for (const chosen of LANGUAGES)
    if (chosen === findLanguage() || chosen.code === language.value)
      Object.assign(await chosen.load(), await load(chosen.code));
}
