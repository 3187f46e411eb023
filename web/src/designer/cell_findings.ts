// SPDX-License-Identifier: Apache-2.0
// Finds the texts that a new type does not take.  The node reads them as an import would.
import type {RegisterColumn} from "jotchain/api";
import type {Question} from "../import/preview";
import {MISFIT_CODES, describeRemark} from "../import/remarks";
import {plainSchemaOf} from "../registers/places";
import {findTitles} from "../registers/titles";
import {describeCollection, entriesOf, textsOf} from "../state/descriptions";
import {listAllRecords} from "../state/records";
import {t} from "../texts";
import {labelOf} from "../texts/format";
import {cleanText} from "../texts/unicode";
import {type Spellings, checkCells} from "./requests";

const OFFERED_TITLES_MAX = 1000;

export type Finding = {text: string; isFault: boolean};
export type Findings = {
  questions: Question[];
  /** By the text of a cell. */
  remarks: Map<string, Finding>;
  /** For a reference: the key that each text means. */
  keys?: Map<string, string>;
  /** Texts that the type takes. */
  offers: string[];
};

/** A text means the record with this key, or else the only one with this title or name. */
async function matchRecords(
  target: string,
  texts: string[],
  signal: AbortSignal,
): Promise<Findings> {
  const rows = await listAllRecords(target, {signal});
  const titles = await findTitles(target, rows, signal);
  const pattern = describeCollection(target).title;
  const named = new Map<string, Set<string>>();
  rows.forEach(({key, value}, index) => {
    const parts = entriesOf(value).filter(([name]) => pattern.includes(`{${name}}`));
    for (const name of textsOf([titles[index], ...parts.map(([, part]) => part)]).map(cleanText))
      named.set(name, (named.get(name) ?? new Set<string>()).add(key));
  });
  for (const {key} of rows) named.set(cleanText(key), new Set([key]));
  const words = t.designer.conversion;
  const [keys, remarks] = [new Map<string, string>(), new Map<string, Finding>()];
  for (const text of texts) {
    const [key, other] = named.get(cleanText(text)) ?? [];
    if (key !== undefined && other === undefined) keys.set(text, key);
    else
      remarks.set(text, {
        text: (key ? words.severalRecords : words.noRecord)(labelOf(target)),
        isFault: true,
      });
  }
  return {questions: [], remarks, keys, offers: titles.slice(0, OFFERED_TITLES_MAX)};
}

type Request = {
  member: string;
  label: string;
  /** The column that the texts must fit. */
  next: RegisterColumn;
  texts: string[];
  spellings: Spellings;
  signal: AbortSignal;
};

export async function findMisfits(request: Request): Promise<Findings> {
  const {member, label, next, texts, spellings, signal} = request;
  const {target, choices} = next.type!;
  if (target) return matchRecords(target, texts, signal);
  const schema = Object(plainSchemaOf(next.schema));
  // Under such a label, the import keeps 12.5% as 12.5.
  const titled = label.includes("(%)") ? {...schema, title: "(%)"} : schema;
  const {questions, remarks} = await checkCells(
    {member, schema: titled, cells: texts, ...spellings},
    signal,
  );
  const words = t.designer.conversion;
  for (const {remark} of [...questions, ...remarks]) remark.params.label = label;
  return {
    questions,
    offers: textsOf(choices),
    remarks: new Map(
      remarks.map((one) => {
        const text = !MISFIT_CODES.includes(one.remark.code)
          ? describeRemark(one.remark)
          : choices
            ? words.noChoice
            : words.misfit;
        return [texts[one.index], {text, isFault: one.fault}];
      }),
    ),
  };
}
