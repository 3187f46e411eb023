// SPDX-License-Identifier: Apache-2.0
// The registers whose version has known faults, which an admin corrects under "Change the register".
import type {Contract} from "jotchain/types";
import {t} from "../texts";
import "../texts/en_inbox";
import {labelOf} from "../texts/format";
import {contracts, isDeclared} from "./descriptions";
import {hasRole, network} from "./network";
import {linkTo} from "./router";
import type {Task} from "./template";

/** The notices are plain texts, and only their first sentence names the contract. */
export const listFaultNotices = ({name, version}: Contract): string[] =>
  network.value.contract_notices.filter((text) =>
    text.startsWith(`Version ${version} of the contract ${name} has known faults.`),
  );

export const listCorrectionTasks = (): Task[] =>
  contracts.value
    .filter((one) => hasRole("admin") && listFaultNotices(one).length > 0)
    .filter(({collections}) => Object.keys(collections).some(isDeclared))
    .map(({name}) => ({
      icon: "warn",
      link: linkTo("design", name),
      title: t.knownFaults.title(labelOf(name)),
      text: t.knownFaults.advice,
      action: t.knownFaults.change,
    }));
