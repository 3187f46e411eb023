// SPDX-License-Identifier: Apache-2.0
// Lets the node make a statement, with the rights of the user.
import {fromBase64url} from "jotchain/encoding";
import {ApiError} from "jotchain/errors";
import type {Problem} from "jotchain/types";
import {readLines, rethrow, upload} from "../state/upload";

/** /v1/openapi.json describes these two as StatementRequest and StatementSummary. */
export type Order = {
  collections: string[];
  at?: string;
  from?: string;
  utc_offset?: number;
  owner?: string;
  all_owners: boolean;
  private: boolean;
  files: boolean;
  language: string;
};
export type Summary = {
  at: number;
  complete: number;
  utc_offset: number;
  rows: number;
  changes: number;
  disclosed: number;
  withheld: number;
  files: number;
  missing_files: number;
};

type Line = Partial<Problem> & {bytes?: string; done?: Summary};

export async function requestStatement(
  order: Order,
  signal: AbortSignal,
): Promise<{file: Blob; summary: Summary}> {
  const body = new Blob([JSON.stringify(order)], {type: "application/json"});
  const pieces: BlobPart[] = [];
  let last: Line = {};
  for await (last of readLines<Line>(await upload("/v1/statements", body, signal), signal))
    if (last.bytes) pieces.push(fromBase64url(last.bytes));
  if (last.status) throw new ApiError(last as Problem, 0);
  const summary = last.done ?? rethrow("The answer is incomplete.", signal);
  return {file: new Blob(pieces), summary};
}
