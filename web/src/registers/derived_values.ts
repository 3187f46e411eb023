// SPDX-License-Identifier: Apache-2.0
// The results of derived columns in the rows of a list.
import {isObject} from "jotchain/encoding";
import type {Row} from "jotchain/types";
import type {Column} from "./columns";

/** Returns why the node has no result, or undefined if this is a result or a blank. */
export const findMark = (result: unknown): string | undefined =>
  isObject(result) ? String(result.missing) : undefined;

/** Returns the part of a row that has the value of this column. */
export const findHolder = ({isDerived}: Column, row?: Row<unknown>): unknown =>
  isDerived ? row?.derived : row?.value;
