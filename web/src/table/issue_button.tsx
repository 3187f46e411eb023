// SPDX-License-Identifier: Apache-2.0
import type {VNode} from "preact";
import {reportFailure} from "../records/failure";
import {findCertificateKind} from "../state/descriptions";
import {mayCall} from "../state/network";
import {t} from "../texts";
import "../texts/en_grid";
import {Button} from "../ui/basics";

/** Loads the code of certificates only when it is pressed. */
export function IssueTickedButton({table, keys}: {table: string; keys: string[]}): VNode | null {
  const kind = findCertificateKind(table);
  if (!kind || !mayCall(kind.actions.issue)) return null;
  const open = (): Promise<void> =>
    import("../certificates/issue_ticked")
      .then(({showIssueSheet}) => showIssueSheet(kind, keys))
      .catch(reportFailure(t.grid.issueCertificates));
  return (
    <Button icon="paper" onClick={open}>
      {t.grid.issueCertificates}
    </Button>
  );
}
