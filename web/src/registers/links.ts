// SPDX-License-Identifier: Apache-2.0
// The rows that refer to a record.
import type {Collection} from "jotchain/types";
import {listCollections} from "../state/collections";
import {withDerived} from "./derived";
import {type Member, listMembers, withInnerReferences} from "./members";

/** `member` is the reference, and `members` are all of its table. */
export type Link = {members: Member[]; member: Member};

export const listLinksTo = (collection: string, listed?: Collection[]): Link[] =>
  listCollections()
    .filter(({to}) => to[0] === "records")
    .flatMap(({name}) => {
      const members = withDerived(name, listMembers(name, listed));
      return withInnerReferences(members)
        .filter(({target}) => target === collection)
        .map((member) => ({members, member}));
    });
