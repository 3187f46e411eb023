// SPDX-License-Identifier: Apache-2.0
// The node proposes, edits and compiles sources, and keeps nothing.  /v1/openapi.json describes
// these types, under names that begin with `Design`.
import {sleep} from "jotchain/time";
import {apiPath} from "jotchain/transport";
import type {Action, CodedText, Schema} from "jotchain/types";
import {useRef} from "preact/hooks";
import {
  type LastLine,
  type NodeRemark,
  type Options,
  type Question,
  throwIfRefused,
  withOptions,
} from "../import/preview";
import {type Query, useQuery} from "../state/query";
import {client} from "../state/session";
import {readLines, rethrow, upload} from "../state/upload";

const TYPING_PAUSE_SECONDS = 0.4;

export type ColumnChoices = {
  index: number;
  label?: string;
  type?: string;
  decimals?: number;
  key?: boolean;
  optional?: boolean;
  public?: boolean;
  left_out?: boolean;
};
export type SheetChoices = {
  name: string;
  columns: ColumnChoices[];
  label?: string;
  left_out?: boolean;
  header_row?: number;
  no_header?: boolean;
  range?: string;
  omit_rows?: number[];
  keep_rows?: number[];
  date_order?: string;
  decimal_mark?: string;
  number?: boolean;
  role?: string;
};
export type SignChoices = {meaning: string; role: string; not_author: boolean; locks: boolean};
export type Choices = {
  title: string;
  add_to?: string;
  role?: string;
  encoding?: string;
  sheets: SheetChoices[];
  utc_offset: number;
  time_zone: string;
  /** These need protocol version 3.  Without years, the history stays until it is erased. */
  history?: boolean;
  history_years?: number;
  erase_role?: string;
  reasons?: boolean;
  sign?: SignChoices;
  number_label?: string;
  drop_downs: boolean;
};

export type RowNote = {row: number; remark: NodeRemark};
export type Column = Required<Omit<ColumnChoices, "index">> & {
  header: string;
  examples: string[];
  blanks: number;
  blank_row: number;
  decimals_min: number;
  decimals_max: number;
  types: {type: string; misfits: number; row: number}[];
  missed_type: string;
  choices?: string[];
  doubt?: RowNote;
  notes: RowNote[];
  formula?: NodeRemark;
};
export type Sheet = {
  name: string;
  label: string;
  left_out: boolean;
  collection: string;
  action: string;
  import: Options;
  rows: number;
  key_faults: number;
  columns: Column[];
  questions: Question[];
  notes: RowNote[];
  range: string;
  sample: string[][];
  odd_rows: (RowNote & {cells: string[]})[];
  /** The header of a column, if this table is made of its drop-down. */
  list_of?: string;
  why_left_out?: NodeRemark;
  number: boolean;
  key_fault?: {row: number; same_as: number; column?: number};
};
export type Proposal = {
  contract: string;
  sheets: Sheet[];
  order: number[];
  contracts: {name: string; source: string}[];
  obstacle?: NodeRemark;
  /** With `add_to`: the rules that the new tables get. */
  register?: {
    roles: string[];
    history: boolean;
    history_years: number;
    erase_roles: string[];
    reasons: boolean;
  };
};
export type Grant = {wallet: string; give: string[]};

export type Condition = {
  member: string;
  op: "eq" | "ne" | "lt" | "le" | "gt" | "ge" | "in" | "empty" | "not_empty";
  values?: string[];
  variable?: string;
  days?: number;
  other?: string;
};
export type Edit = {
  verb:
    | "rename"
    | "add"
    | "remove"
    | "add_choice"
    | "rename_choice"
    | "retire_choice"
    | "set_length"
    | "compute"
    | "convert"
    | "add_check"
    | "remove_check"
    | "add_sign_off"
    | "set_certificate"
    | "add_view"
    | "remove_view"
    | "publish_view"
    | "add_form"
    | "change_form"
    | "remove_form"
    | "add_collection"
    | "require"
    | "make_optional"
    | "colour_choice"
    | "close_collection"
    | "close_contract"
    | "remove_collection"
    | "give_right"
    | "take_right"
    | "set_step"
    | "remove_step"
    | "set_first_state"
    | "set_time_zone";
  collection: string;
  member?: string;
  label?: string;
  language?: string;
  type?: string;
  decimals?: number;
  choices?: string[];
  target?: string;
  public?: boolean;
  value?: string;
  where?: Condition[];
  sign?: SignChoices;
  number_label?: string;
  attention?: boolean;
  sort?: string;
  group?: string;
  columns?: string[];
  published?: string[];
  introduction?: string;
  formula?: string;
  characters?: number;
  right?: "create" | "create_any" | "update" | "delete" | "erase" | "read" | "limit";
  roles?: string[];
  from?: string;
  to?: string;
  reason?: boolean;
};
export type Draft = {
  contract: {
    name: string;
    version: number;
    source: string;
    collections: Record<string, {private?: unknown}>;
  };
  functions: object[];
  guards: Action[];
  coded_sentences: CodedText[];
  coded_takeovers: CodedText[];
  coded_new_readers: CodedText[];
  coded_obstacles: CodedText[];
};
export type Compiled = {
  source: string;
  draft?: Draft;
  /** By `COLLECTION.COLUMN`, as a user writes them. */
  formulas?: Record<string, {text: string; decimals?: number} | undefined>;
  coded_warnings?: CodedText[];
  coded_corrections?: CodedText[];
  errors?: {line: number; text: string; message: string; hint: string}[];
};

export type Spellings = {date_order?: string; decimal_mark?: string};
type CheckedCells = {
  questions: Question[];
  remarks: {index: number; fault: boolean; remark: NodeRemark}[];
};

type Line = LastLine & {proposal?: Proposal; compiled?: Compiled; cells?: CheckedCells};

const toBlob = (body: object): Blob => new Blob([JSON.stringify(body)], {type: "application/json"});

async function ask(name: string, body: Blob, signal: AbortSignal): Promise<Line> {
  let last: Line = {};
  const response = await upload(`/v1/design/${name}`, body, signal);
  for await (const line of readLines<Line>(response, signal)) last = line;
  throwIfRefused(last);
  return last.proposal || last.compiled || last.cells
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

export async function compile(
  source: string,
  edits: (Edit | {verb: "correct"})[],
  signal: AbortSignal,
): Promise<Compiled> {
  return (await ask("compile", toBlob({source, edits}), signal)).compiled!;
}

export async function requestFormulas(
  source: string,
  language: string,
  signal: AbortSignal,
): Promise<Compiled["formulas"]> {
  return (await ask("compile", toBlob({source, language}), signal)).compiled!.formulas;
}

/** A wallet has one request at a time. */
export async function compileEach(
  parts: {source: string}[],
  signal: AbortSignal,
): Promise<Compiled[]> {
  const all: Compiled[] = [];
  for (const {source} of parts) all.push(await compile(source, [], signal));
  return all;
}

/** Throws if a wallet would have too many roles. */
export async function checkGrants(source: string, grants: Grant[]): Promise<void> {
  await ask("compile", toBlob({source, grants}), new AbortController().signal);
}

export async function compileTemplate(template: string): Promise<Compiled> {
  return (await ask("compile", toBlob({template}), new AbortController().signal)).compiled!;
}

export async function checkCells(
  request: Spellings & {member: string; schema: Schema; cells: string[]},
  signal: AbortSignal,
): Promise<CheckedCells> {
  return (await ask("cells", toBlob(request), signal)).cells!;
}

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
