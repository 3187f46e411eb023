// SPDX-License-Identifier: Apache-2.0
import {findColumn} from "../../registers/served_columns";

/** A published view shows a column with one file as a picture. */
export const isPictureColumn = (table: string, name: string): boolean =>
  findColumn(table, name)?.type?.kind === "file";
