// SPDX-License-Identifier: Apache-2.0
// Lets the node make a statement, with the rights of the user.
import type {StatementRequest, StatementSummary} from "jotchain/api";
import {requestFile} from "../state/upload";

export type Order = StatementRequest;
export type Summary = StatementSummary;

export const requestStatement = (
  order: Order,
  signal: AbortSignal,
): Promise<{file: Blob; summary: Summary}> => requestFile("/v1/statements", order, signal);
