// SPDX-License-Identifier: Apache-2.0
import type {VNode} from "preact";
import {admins} from "../state/network";
import {t} from "../texts";
import {Note} from "../ui/basics";
import {countApprovals, neededApprovals} from "./common";

/** Warns if `added` further admins end the time in which one admin decides alone. */
export function SecondAdminNote({added}: {added: number}): VNode | null {
  const all = admins.value.length + added;
  if (neededApprovals.value > 1 || countApprovals(all) === 1) return null;
  return (
    <Note kind="warn" title={t.members.nobodyAlone(all)}>
      {t.members.nobodyAloneAdvice}
    </Note>
  );
}
