// SPDX-License-Identifier: Apache-2.0
// Asks the node how it reads a file, and what the rows would change.  The node uses the importer of
// `jotchain import` and keeps nothing, so each request has the file and all choices.
import {ApiError} from "jotchain/errors";
import {apiPath} from "jotchain/transport";
import type {Action, Problem} from "jotchain/types";
import {readLines, rethrow, upload} from "../state/upload";

export const FILE_MIB_MAX = 32;

export type Status = "new" | "corrected" | "unchanged" | "faulty";
export type NodeRemark = {
  code: string;
  message: string;
  params: Record<string, string | number>;
  column?: number;
};
export type Question = {
  remark: NodeRemark;
  option: string;
  choices: {value: string; examples: string[]}[];
  /** Without one, nothing can be saved until the user has chosen. */
  proposal?: string;
};
/** `position` is the place of the column among those that are joined into its field. */
export type Column = {name: string; example: string; field?: string; position?: number};
export type Layout = {
  format: string;
  encoding: string;
  separator: string;
  sheet: string;
  sheets: string[];
  header_row: number;
  columns: Column[];
  /** No required field lacks a column, and the table knows each heading. */
  fits: boolean;
  rows: number;
  questions: Question[];
  notes: {row: number; remark: NodeRemark}[];
};
export type PublicText = {field: string; samples: string[]};
export type Difference = {member: string; before?: unknown; after?: unknown};
export type CheckedRow = {
  number: number;
  cells: string[];
  status: Status;
  fault?: NodeRemark;
  warnings?: NodeRemark[];
  /** It has private values in plain.  `given` is the action of the cells alone, if that differs. */
  action?: Action;
  given?: Action;
  record?: string;
  changes?: Difference[];
  gas?: number;
  /** The row only writes its values to a record that has others.  Repeating it is safe. */
  only_assigns?: boolean;
  /** How many earlier rows have the same values.  Only rows without a running number can. */
  occurrence?: number;
  /** Rows with a lower one must be sent first. */
  level?: number;
};
export type Options = {
  sheet?: string;
  encoding?: string;
  date_order?: string;
  decimal_mark?: string;
  header_row?: number;
  no_header?: boolean;
  /** The cells of the table, as in `A1:D40`, and the rows that are no records, as in `2,8-10`. */
  range?: string;
  omit_rows?: string;
  /** In these fields, a cell that does not fit is rounded or emptied. */
  round?: string[];
  empty_misfits?: string[];
  maps?: string[];
  joins?: string[];
  check?: boolean;
  edits?: {row: number; column: number; text: string}[];
  left_out?: number[];
  allow_revert?: boolean;
  restore_erased?: boolean;
  add_unnumbered?: boolean;
  known_new?: boolean;
  /** The node proposes the user's own zone for times without one. */
  time_zone?: string;
  own_time_zone?: string;
};
export type LastLine = Partial<Problem> & {refusal?: NodeRemark};
type Line = LastLine & {
  file?: Layout;
  checked?: number;
  public?: PublicText[];
  rows?: CheckedRow[];
  done?: boolean;
};
type Request = {
  action: string;
  file: Blob;
  options: Options;
  signal: AbortSignal;
  onProgress?: (done: number) => void;
};

/** The node cannot read the file. */
export class FileError extends Error {
  constructor(readonly remark: NodeRemark) {
    super(remark.message);
  }
}

export const isOpen = (question: Question): boolean => question.proposal === undefined;

export const withOptions = (options: object, file: Blob): Blob =>
  new Blob([JSON.stringify(options), "\n", file], {type: "application/octet-stream"});

export function throwIfRefused(last: LastLine): void {
  if (last.refusal) throw new FileError(last.refusal);
  if (last.status) throw new ApiError(last as Problem, 0);
}

/** Returns no rows without the option `check`, or while a question is open. */
export async function requestPreview({
  action,
  file,
  options,
  signal,
  onProgress,
}: Request): Promise<{layout: Layout; rows: CheckedRow[]; publicTexts: PublicText[]}> {
  const response = await upload(apiPath("import", action), withOptions(options, file), signal);
  const rows: CheckedRow[] = [];
  const publicTexts: PublicText[] = [];
  let layout: Layout | undefined;
  let last: Line = {};
  for await (last of readLines<Line>(response, signal)) {
    layout ??= last.file;
    publicTexts.push(...(last.public ?? []));
    rows.push(...(last.rows ?? []));
    if (last.checked !== undefined) onProgress?.(last.checked);
  }
  throwIfRefused(last);
  return layout && last.done
    ? {layout, rows, publicTexts}
    : rethrow("The answer is incomplete.", signal);
}
