// SPDX-License-Identifier: Apache-2.0
// The registers that an admin should give a new version: for known faults, for a newer template,
// or for a decision about their history.
import {language, t} from "../texts";
import "../texts/en/inbox";
import {formatList, labelOf} from "../texts/format";
import {contracts, isDeclared} from "./descriptions";
import {hasRole, network} from "./network";
import {linkTo} from "./router";
import type {Task} from "./tasks";

export const listFaultNotices = (name: string): string[] =>
  network.value.contract_faults.flatMap(({contract, notice}) => (contract === name ? notice : []));

export const findUpgradeNotice = (name: string): string | undefined =>
  network.value.contract_upgrades?.find(({contract}) => contract === name)?.notice;

export const listUpgradeTasks = (): Task[] =>
  ((hasRole("admin") && network.value.contract_upgrades) || []).map(({contract, notice}) => ({
    icon: "import",
    link: linkTo("design", contract, "upgrade"),
    title: t.upgrade.title(labelOf(contract)),
    text: language.value === "en" ? notice : t.upgrade.advice,
    action: t.upgrade.start,
  }));

/** The faults of single functions belong to no register, so only a command corrects them. */
export const listFunctionTasks = (): Task[] =>
  (hasRole("admin") ? network.value.contract_notices : [])
    .filter((notice) => notice.includes("`jotchain contract upgrade`"))
    .map((notice) => ({
      icon: "warn",
      link: "#network",
      title: t.knownFaults.ofFunction,
      text: language.value === "en" ? notice.replaceAll("`", "") : t.knownFaults.runUpgrade,
    }));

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

export const listUndecidedTables = (name: string): string[] =>
  network.value.undecided_histories.find(({contract}) => contract === name)?.tables ?? [];

export const listHistoryTasks = (): Task[] =>
  (hasRole("admin") ? network.value.undecided_histories : []).map(({contract, tables}) => ({
    icon: "warn",
    link: linkTo("design", contract),
    title: t.missingHistory.title(formatList(tables.map((table) => labelOf(table)))),
    text: t.missingHistory.loss,
    action: t.missingHistory.decide,
  }));
