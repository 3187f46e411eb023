// SPDX-License-Identifier: Apache-2.0
import {contracts, itemsOf, memberOf, textOf, textsOf} from "../state/descriptions";

type DeclaredForm = {name: string; collection: string; columns: string[]; introduction: string};

/** A contract can declare a form only for one of its own tables. */
export const listDeclaredForms = (): DeclaredForm[] =>
  contracts.value
    .filter(({retired}) => !retired)
    .flatMap((contract) =>
      itemsOf(memberOf(memberOf(contract, "description"), "forms"))
        .map((form) => ({
          name: textOf(memberOf(form, "name")),
          collection: textOf(memberOf(form, "collection")),
          columns: textsOf(memberOf(form, "columns")),
          introduction: textOf(memberOf(form, "introduction")),
        }))
        .filter(({collection}) => Object.hasOwn(contract.collections, collection)),
    );
