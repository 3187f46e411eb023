// SPDX-License-Identifier: Apache-2.0
import {fileLimits} from "jotchain/file_values";
import {findColumn} from "../../registers/columns";

/** A published view shows a column with one file as a picture. */
export const isPictureColumn = (table: string, name: string): boolean =>
  !!fileLimits(Object(findColumn(table, name)?.schema));
