// SPDX-License-Identifier: Apache-2.0
// The node proposes, edits and compiles sources, and keeps nothing.
import type {
  DesignCells,
  DesignCheckedCells,
  DesignChoices,
  DesignColumn,
  DesignColumnChoices,
  DesignCompiled,
  DesignCondition,
  DesignDraft,
  DesignEdit,
  DesignGrant,
  DesignProposal,
  DesignSheet,
  DesignSheetChoices,
  DesignSignOff,
  DesignValues,
  DesignValuesRequest,
  ImportNote,
  Register,
} from "jotchain/api";
import {sleep} from "jotchain/time";
import {apiPath} from "jotchain/transport";
import type {Schema, With} from "jotchain/types";
import {useRef} from "preact/hooks";
import {type LastLine, throwIfRefused, withOptions} from "../import/preview";
import {type Query, useQuery} from "../state/query";
import {client, walletId} from "../state/session";
import {readLines, rethrow, upload} from "../state/upload";
import {language as pageLanguage} from "../texts";

const TYPING_PAUSE_SECONDS = 0.4;

export type ColumnChoices = With<DesignColumnChoices, "index">;
export type SheetChoices = Omit<With<DesignSheetChoices, "name">, "columns"> & {
  columns: ColumnChoices[];
};
export type SignChoices = Required<DesignSignOff>;
export type Choices = Omit<
  With<DesignChoices, "title" | "utc_offset" | "time_zone" | "drop_downs">,
  "sheets" | "sign"
> & {sheets: SheetChoices[]; sign?: SignChoices};

export type RowNote = ImportNote;
export type ProposedColumn = With<DesignColumn, "notes">;
export type Sheet = Omit<With<DesignSheet, "range" | "sample" | "number">, "columns"> & {
  columns: ProposedColumn[];
};
export type Proposal = Omit<DesignProposal, "sheets"> & {sheets: Sheet[]};
export type Grant = DesignGrant;

export type Condition = With<DesignCondition, "member" | "op">;
/** It is about no single table. */
export type WholeEdit = {verb: "correct" | "upgrade_template"};
export type Edit = Omit<DesignEdit, "verb" | "type" | "where" | "sign"> & {
  verb: Exclude<DesignEdit["verb"], WholeEdit["verb"]>;
  type?: string;
  where?: Condition[];
  sign?: SignChoices;
};
export type Draft = Required<DesignDraft>;
export type Compiled = Omit<DesignCompiled, "draft"> & {
  draft?: Draft;
  /** The contract of the draft. */
  parsed?: Register;
};

export type Spellings = Pick<DesignCells, "date_order" | "decimal_mark">;

type Line = LastLine & {
  proposal?: Proposal;
  compiled?: Compiled;
  cells?: DesignCheckedCells;
  values?: DesignValues;
};

const toBlob = (body: object): Blob => new Blob([JSON.stringify(body)], {type: "application/json"});

async function ask(name: string, body: Blob, signal: AbortSignal): Promise<Line> {
  let last: Line = {};
  const response = await upload(`/v1/design/${name}`, body, signal);
  for await (const line of readLines<Line>(response, signal)) last = line;
  throwIfRefused(last);
  return last.proposal || last.compiled || last.cells || last.values
    ? last
    : rethrow("The answer is incomplete.", signal);
}

export async function propose(
  file: Blob,
  choices: Choices,
  signal: AbortSignal,
): Promise<Proposal> {
  return (await ask("proposal", withOptions(choices, file), signal)).proposal!;
}

/** Returns a draft that the user can register. */
async function requestDraft(input: object, signal: AbortSignal): Promise<Compiled> {
  const body = {...input, signer: walletId.value, labels: pageLanguage.value};
  const compiled = (await ask("compile", toBlob(body), signal)).compiled!;
  return {...compiled, parsed: compiled.draft?.register};
}

export const compile = (
  source: string,
  edits: (Edit | WholeEdit)[],
  signal: AbortSignal,
): Promise<Compiled> => requestDraft({source, edits}, signal);

export async function requestFormulas(
  source: string,
  language: string,
  signal: AbortSignal,
): Promise<Compiled["formulas"]> {
  return (await ask("compile", toBlob({source, language}), signal)).compiled!.formulas;
}

/** Throws if a wallet would have too many roles. */
export async function checkGrants(source: string, grants: Grant[]): Promise<void> {
  await ask("compile", toBlob({source, grants}), new AbortController().signal);
}

export const compileTemplate = (template: string): Promise<Compiled> =>
  requestDraft({template}, new AbortController().signal);

export async function checkCells(
  request: Spellings & {member: string; schema: Schema; cells: string[]; series?: boolean},
  signal: AbortSignal,
): Promise<DesignCheckedCells> {
  return (await ask("cells", toBlob(request), signal)).cells!;
}

export const requestValues = async (
  request: DesignValuesRequest,
  signal: AbortSignal,
): Promise<DesignValues> => (await ask("values", toBlob(request), signal)).values!;

export const requestSource = async (contract: string, signal: AbortSignal): Promise<string> =>
  (await client.request(apiPath("contracts", contract), {signal})).source;

/** `last` outlasts a refusal, so that the user can correct the form that it shows. */
export type Answer<T> = Query<T> & {last?: T};

/** Asks again whenever the user has changed the input and pauses. */
export function useAnswer<T>(input: unknown, load: (signal: AbortSignal) => Promise<T>): Answer<T> {
  const last = useRef<T | undefined>(undefined);
  const query = useQuery(
    [],
    async (signal) => {
      if (last.current) await sleep(TYPING_PAUSE_SECONDS, signal);
      return load(signal);
    },
    [input],
  );
  last.current = query.data ?? last.current;
  return {...query, last: last.current};
}
