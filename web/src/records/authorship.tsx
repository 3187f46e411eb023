// SPDX-License-Identifier: Apache-2.0
// With which actions a record was written, why, and who has approved it.
import type {Author, Version} from "jotchain/types";
import type {VNode} from "preact";
import {t} from "../texts";
import "../texts/en/audit";
import {formatList, labelOf, showDirections} from "../texts/format";
import {markSigner} from "../widgets/held_keys";
import {Value} from "../widgets/untyped_value";
import {isSame} from "./differences";

type Authorship = Pick<Version<unknown>, "actions" | "proposer" | "approvals">;

export const nameActions = ({actions = []}: Authorship): string =>
  formatList([...new Set(actions.map(({name}) => labelOf(name)))]);

const listReasons = ({actions = []}: Authorship): unknown[] =>
  actions
    .map(({reason}) => reason)
    .filter(
      (reason, index, all) => !!reason && all.findIndex((other) => isSame(other, reason)) === index,
    );

const nameAuthor = ({name, held}: Author): string => markSigner(name, held);

const describeApprovals = ({proposer, approvals = []}: Authorship): string =>
  !proposer
    ? ""
    : showDirections(t.audit.approved(nameAuthor(proposer), formatList(approvals.map(nameAuthor))));

export const Reasons = ({version}: {version: Authorship}): VNode => (
  <>
    {listReasons(version).map((reason) => (
      <p class="reason">
        <span class="under">{t.audit.reason}:</span> <Value value={reason} />
      </p>
    ))}
    {version.proposer && <p class="under">{describeApprovals(version)}</p>}
  </>
);
