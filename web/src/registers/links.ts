// SPDX-License-Identifier: Apache-2.0
// The rows that refer to a record.
import type {Collection} from "jotchain/types";
import {listCollections} from "../state/collections";
import {type Column, listColumns, withInnerReferences} from "./columns";
import {withDerived} from "./derived";

/** `column` is the reference, and `columns` are all of its table. */
export type Link = {columns: Column[]; column: Column};

export const listLinksTo = (collection: string, listed?: Collection[]): Link[] =>
  listCollections()
    .filter(({to}) => to[0] === "records")
    .flatMap(({name}) => {
      const columns = withDerived(name, listColumns(name, listed));
      return withInnerReferences(columns)
        .filter(({target}) => target === collection)
        .map((column) => ({columns, column}));
    });
