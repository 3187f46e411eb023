// SPDX-License-Identifier: Apache-2.0
import type {RegisterForm} from "jotchain/api";
import {currentContracts, findTable} from "../state/descriptions";

/** A contract can declare a form only for one of its own tables. */
export const listDeclaredForms = (): RegisterForm[] =>
  currentContracts.value.flatMap((contract) =>
    contract.forms.filter(({table}) => findTable(contract, table)),
  );
