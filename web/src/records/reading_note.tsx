// SPDX-License-Identifier: Apache-2.0
// Says why the user sees no private values of a table, and who can change that.
import type {VNode} from "preact";
import {describeCollection} from "../state/descriptions";
import {rights} from "../state/rights";
import {t} from "../texts";
import "../texts/en/allowed";
import {labelOf} from "../texts/format";
import {Note} from "../ui/basics";
import {HiddenNote, askManager} from "../widgets/hidden_note";

function explainClosedValues(why?: string): string | undefined {
  switch (why) {
    case "not_accepted":
      return `${t.allowed.notAccepted} ${askManager() ?? ""}`;
    case "other_organisation":
      return t.staff.otherNode;
    case "unconfirmed":
      return t.staff.needsConfirmation;
    case "node_lacks_role":
      return t.allowed.nodeLacks;
    default:
      return undefined;
  }
}

export function ReadingNote({collection}: {collection: string}): VNode | null {
  const {access, why} = rights.value.get(collection)?.read ?? {};
  const {privacy, rights: declared} = describeCollection(collection);
  const obstacle = declared ? explainClosedValues(why) : undefined;
  if (obstacle)
    return (
      <Note kind="lock" title={t.allowed.hiddenTitle(labelOf(collection))}>
        {obstacle}
      </Note>
    );
  return access === "part" ? null : (
    <HiddenNote collection={collection} isForOwners={privacy === "owner"} />
  );
}
