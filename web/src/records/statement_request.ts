// SPDX-License-Identifier: Apache-2.0
// Lets the node make a statement, with the rights of the user.
import {requestFile} from "../state/upload";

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
  erased: number;
  expired: number;
  files: number;
  missing_files: number;
};

export const requestStatement = (
  order: Order,
  signal: AbortSignal,
): Promise<{file: Blob; summary: Summary}> => requestFile("/v1/statements", order, signal);
