// SPDX-License-Identifier: Apache-2.0
// Asks the node how it reads a file, and what the rows would change.  The node uses the importer of
// `jotchain import` and keeps nothing, so each request has the file and all choices.
import type {
  ImportChange,
  ImportLayout,
  ImportLine,
  ImportOptions,
  ImportPublicText,
  ImportQuestion,
  ImportRemark,
  ImportRow,
} from "jotchain/api";
import {ApiError} from "jotchain/errors";
import {apiPath} from "jotchain/transport";
import type {Problem} from "jotchain/types";
import {readLines, rethrow, upload} from "../state/upload";

export const FILE_MIB_MAX = 32;

export type Status = ImportRow["status"];
export type NodeRemark = ImportRemark;
export type Question = ImportQuestion;
/** `position` is the place of the column among those that are joined into its field. */
export type Layout = ImportLayout;
export type PublicText = ImportPublicText;
export type Difference = ImportChange;
export type CheckedRow = ImportRow;
export type Options = ImportOptions;
export type LastLine = Partial<Problem> & {refusal?: NodeRemark};
type Line = LastLine & ImportLine & {file?: Layout};
type Request = {
  action: string;
  file: Blob;
  options: Options;
  signal: AbortSignal;
  onProgress?: (done: number) => void;
};

/** `questions` has those that only the check finds. */
export type Preview = {
  layout: Layout;
  rows: CheckedRow[];
  publicTexts: PublicText[];
  questions: Question[];
};

/** The node cannot read the file. */
export class FileError extends Error {
  constructor(readonly remark: NodeRemark) {
    super(remark.message);
  }
}

/** Returns the values for the text of a remark.  No text uses one that is a list. */
export const valuesOf = ({params}: Pick<NodeRemark, "params">): Record<string, string | number> =>
  params as Record<string, string | number>;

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
}: Request): Promise<Preview> {
  const response = await upload(apiPath("import", action), withOptions(options, file), signal);
  const rows: CheckedRow[] = [];
  const publicTexts: PublicText[] = [];
  const questions: Question[] = [];
  let layout: Layout | undefined;
  let last: Line = {};
  for await (last of readLines<Line>(response, signal)) {
    layout ??= last.file;
    publicTexts.push(...(last.public ?? []));
    rows.push(...(last.rows ?? []));
    if (last.question) questions.push(last.question);
    if (last.checked !== undefined) onProgress?.(last.checked);
  }
  throwIfRefused(last);
  return layout && last.done
    ? {layout, rows, publicTexts, questions}
    : rethrow("The answer is incomplete.", signal);
}
