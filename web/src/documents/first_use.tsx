// SPDX-License-Identifier: Apache-2.0
// Lets an admin register the template of wordings, or that of buttons.
import type {Action} from "jotchain/types";
import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {registerTemplate} from "../designer/templates";
import {TerminalNote, mayAdminister} from "../members/common";
import {SwitchOffer, needsSwitch} from "../members/protocol_switch";
import {limitRoles} from "../members/role_limit";
import {describeError} from "../state/errors";
import {findOrganisation, hasRole, isContractProposed, me} from "../state/network";
import {Button, Empty, Note} from "../ui/basics";
import type {OfficeTemplate} from "./office_records";

/** The admin gets the role.  If the admin is staff, the organisation does, and a manager gives it. */
function listGrants(role: string): Action[] {
  const {id: wallet, organisation, listedRoles} = me.value!;
  const roles = findOrganisation(organisation)?.roles ?? listedRoles;
  if (roles.includes(role) || roles.length >= limitRoles()) return [];
  const change = {give: [role], take: []};
  return organisation
    ? [{action: "organisation.grant", organisation, ...change}]
    : [{action: "set_roles", wallet, ...change}];
}

export function FirstUse({template}: {template: OfficeTemplate}): VNode {
  const words = template.words();
  const [isBusy, setBusy] = useState(false);
  const [refusal, setRefusal] = useState("");
  function setUp(): void {
    setBusy(true);
    setRefusal("");
    registerTemplate(template.name, words, listGrants(template.role))
      .catch((error) => setRefusal(describeError(error)))
      .finally(() => setBusy(false));
  }
  if (isContractProposed(template.collection))
    return <Note kind="lock" title={words.needsApproval} />;
  if (hasRole("admin") && needsSwitch()) return <SwitchOffer />;
  if (hasRole("admin") && !mayAdminister()) return <TerminalNote />;
  const button = (
    <Button class="main" disabled={isBusy} onClick={setUp}>
      {words.addContract}
    </Button>
  );
  return (
    <>
      {refusal && <Note kind="bad" title={refusal} />}
      <Empty icon="paper" title={words.notSetUp} buttons={hasRole("admin") && button}>
        {words.setUpAdvice}
      </Empty>
    </>
  );
}
