// SPDX-License-Identifier: Apache-2.0
// To add a language, translate en.ts and the files en_*.ts, and add a row to `LANGUAGES`.
import {signal} from "@preact/signals";
import english from "./en";
import type {MemberTexts} from "./en_members";
import type {OrganisationTexts} from "./en_organisations";
import type {PageTexts} from "./en_pages";

export type Texts = typeof english & MemberTexts & OrganisationTexts & PageTexts;
const en = english as Texts;

export const LANGUAGES = [
  {code: "en", name: "English", load: async () => en},
  {code: "de", name: "Deutsch", load: async () => (await import("./de")).default},
];

/** The texts of the chosen language.  Do not keep them in constants of a module. */
export let t = en;
export const language = signal("en");

/** Without a code, it takes the language that was chosen last, or that of the browser. */
export async function chooseLanguage(code?: string) {
  if (code) localStorage.setItem("language", code);
  const wanted = localStorage.getItem("language") ?? navigator.language.slice(0, 2);
  const chosen = LANGUAGES.find((one) => one.code === wanted) ?? LANGUAGES[0];
  t = await chosen.load();
  language.value = document.documentElement.lang = chosen.code;
}
