// SPDX-License-Identifier: Apache-2.0
// The registers whose version has known faults, which an admin corrects under "Change the register".
import {t} from "../texts";
import "../texts/en_inbox";
import {labelOf} from "../texts/format";
import {contracts, isDeclared} from "./descriptions";
import {hasRole, network} from "./network";
import {linkTo} from "./router";
import type {Task} from "./template";

export const listFaultNotices = (name: string): string[] =>
  network.value.contract_faults.flatMap(({contract, notice}) => (contract === name ? notice : []));

export const listCorrectionTasks = (): Task[] =>
  contracts.value
    .filter(({name}) => hasRole("admin") && listFaultNotices(name).length > 0)
    .filter(({tables}) => tables.some(({name}) => isDeclared(name)))
    .map(({name}) => ({
      icon: "warn",
      link: linkTo("design", name),
      title: t.knownFaults.title(labelOf(name)),
      text: t.knownFaults.advice,
      action: t.knownFaults.change,
    }));
