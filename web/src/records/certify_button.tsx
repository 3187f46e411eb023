// SPDX-License-Identifier: Apache-2.0
import type {VNode} from "preact";
import {findCertificateKind, titleOfKind} from "../state/certificates";
import {hasTranscripts, mayCall} from "../state/network";
import {linkTo} from "../state/router";
import {labelOf} from "../texts/format";
import {Button} from "../ui/basics";

/** Leads from a record to its certificate.  The code of certificates is loaded only there. */
export function CertifyButton({collection, id}: {collection: string; id: string}): VNode | null {
  if (collection === "students" && hasTranscripts() && mayCall("issue_certificate"))
    return (
      <Button icon="paper" href={linkTo("issue", id)}>
        {labelOf("certificate")}
      </Button>
    );
  const kind = findCertificateKind(collection);
  return !kind || !mayCall(kind.actions.issue) ? null : (
    <Button icon="paper" href={linkTo("certified", collection, "new", id)}>
      {titleOfKind(kind)}
    </Button>
  );
}
