// SPDX-License-Identifier: Apache-2.0
// Whether the network would survive the loss of the founder's node, and the next step.  The node
// decides both (src/core/api/status/steps/survival.hpp).
import {setRoles} from "jotchain/actions";
import type {Action} from "jotchain/types";
import type {ComponentChildren as Children, JSX} from "preact";
import {useState} from "preact/hooks";
import {
  mayAdminister,
  mayManage,
  nameMember,
  nameWithOrganisation,
  showOrganisation,
} from "../members/common";
import {addOwnNode, findNodeRequest, linkToNewOrganisation} from "../members/nodes";
import {linkToProposal} from "../members/requests";
import {describeRoles, labelRole} from "../members/roles";
import {SecondAdminNote} from "../members/second_admin";
import {DecisionSheet, saveForWallet} from "../members/sheets";
import {labelIn, scopeOfCollection} from "../registers/scope";
import {findChange} from "../state/change_list";
import {isDeclared} from "../state/descriptions";
import {describeError} from "../state/errors";
import {type NextStep, hasRole, isManager, network, status} from "../state/network";
import {linkTo} from "../state/router";
import {nodeAddress} from "../state/session";
import {t} from "../texts";
import "../texts/en/invitation";
import {formatList} from "../texts/format";
import {showInvisible} from "../texts/names";
import {Button, Copyable, Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";

const isSaving = (wallet: string): boolean =>
  findChange("wallets", wallet)?.state.value === "waiting";

function SaveButton({save, children}: {save: () => Promise<unknown>; children: Children}) {
  const [refusal, setRefusal] = useState("");
  const run = () =>
    save().then(
      () => setRefusal(""),
      (error) => setRefusal(describeError(error)),
    );
  return (
    <>
      {refusal && <Note kind="bad" title={refusal} />}
      <p class="after">
        <Button class="main" onClick={run}>
          {children}
        </Button>
      </p>
    </>
  );
}

function listActions({step, wallets, roles: give, organisation}: NextStep): Action[] {
  if (step === "grant") return [{action: "organisation.grant", organisation, give, take: []}];
  return wallets.map((wallet) =>
    organisation ? {action: "staff.set_roles", wallet, give, take: []} : setRoles(wallet, {give}),
  );
}

/** Says what the roles of the step open, and to whom. */
function Opened({
  next: {step, wallets, organisation, opens},
}: {
  next: NextStep;
}): JSX.Element | null {
  if (!opens) return null;
  const title =
    step === "grant"
      ? t.survival.opensToOrganisation(showOrganisation(organisation!))
      : t.survival.opensToNode(nameWithOrganisation(wallets[0]));
  const labelColumns = (table: string): string[] =>
    isDeclared(table) ? opens[table].map((one) => labelIn(scopeOfCollection(table), [one])) : [];
  return (
    <div class="after">
      <Note kind="warn" title={title}>
        {Object.keys(opens)
          .map((table) => [labelRole(`reads_${table}`), labelColumns(table).join(", ")])
          .map(([table, columns]) => (columns ? `${table} (${columns})` : table))
          .join("; ")}
      </Note>
    </div>
  );
}

/** One admin can take the roles of a node again, so only the other steps ask for a confirmation. */
function StepButton({next, text}: {next: NextStep; text: string}): JSX.Element | null {
  const {
    step,
    wallets: [first],
    roles,
    organisation,
  } = next;
  const isForManager = step === "read" && !!organisation;
  if (roles.length === 0 || isSaving(first)) return null;
  const proposal = !isForManager && linkToProposal(organisation ?? first);
  if (proposal) return <p class="after">{proposal}</p>;
  if (!(isForManager ? mayManage(organisation) : mayAdminister()))
    return (
      <p class="under">
        {isForManager ? t.survival.byManager(showOrganisation(organisation)) : t.survival.byAdmin}
      </p>
    );
  const title = t.survival.give(describeRoles(roles));
  const save = () => saveForWallet(first, listActions(next), title);
  if (step === "promote") return <SaveButton save={save}>{title}</SaveButton>;
  const confirm = () =>
    showDialog(
      <DecisionSheet
        title={title}
        text={text}
        label={t.common.save}
        needsApproval={!isForManager}
        onSubmit={save}
      >
        <Opened next={next} />
        {roles.includes("admin") && <SecondAdminNote added={next.wallets.length} />}
      </DecisionSheet>,
    );
  return (
    <p class="after">
      <Button onClick={confirm}>{title}…</Button>
    </p>
  );
}

function Step({next}: {next: NextStep}): JSX.Element {
  const {step, wallets} = next;
  const names = formatList(wallets.map((id) => nameWithOrganisation(id)));
  const text = t.survival.steps[step](names);
  const mayInvite = step === "invite" && hasRole("admin") && network.value.protocol_version > 1;
  return (
    <>
      <p>
        <strong>{t.survival.next}</strong> {text}
      </p>
      {mayInvite && <Copyable text={`${nodeAddress}/${linkToNewOrganisation()}`} />}
      {step === "admins" && !names && <a href="#members">{t.navigation.members}</a>}
      {step === "manager" && (
        <a href={linkTo("organisations", next.organisation!)}>{t.organisations.staff}</a>
      )}
      <Opened next={next} />
      <StepButton next={next} text={text} />
    </>
  );
}

const OwnSteps = ({kind}: {kind: NextStep["step"]}): JSX.Element => (
  <>
    {status.value.survival?.own_steps
      ?.filter(({step, organisation}) => step === kind && isManager(organisation))
      .map((step) => (
        <div class="problems" key={step.step}>
          <Step next={step} />
        </div>
      ))}
  </>
);

/** Without these steps, the users of this node cannot see private values. */
export function NodeSteps(): JSX.Element {
  const {wallet} = status.value;
  const request = findNodeRequest();
  if (!request) return <OwnSteps kind="read" />;
  return (
    <div class="problems">
      <p>
        <strong>{t.survival.next}</strong>{" "}
        {t.survival.ownNode(nameMember(wallet), showOrganisation(request.organisation!))}
      </p>
      {!isSaving(wallet) && (
        <SaveButton save={() => addOwnNode(request, wallet)}>{t.survival.addNode}</SaveButton>
      )}
    </div>
  );
}

export function Survival(): JSX.Element | null {
  const {survival} = status.value;
  if (!survival) return null;
  const {gaps, next, witnesses} = survival;
  const founder = showInvisible(survival.founder);
  const kind = witnesses === 2 ? "warn" : gaps.length > 0 ? "lock" : "good";
  return (
    <section class="survival">
      <h2>{t.survival.title}</h2>
      {survival.backed_up ? (
        <Note kind="good" title={t.survival.backedUp}>
          {t.survival.backedUpDetails}
        </Note>
      ) : (
        <Note kind={kind} title={t.survival[gaps.length > 0 ? "no" : "yes"](founder)}>
          {gaps.map((gap) => t.survival.gaps[gap]).join(" ")}{" "}
          {witnesses === 2 && t.survival.twoWitnesses}
        </Note>
      )}
      {next && !findNodeRequest() && <Step next={next} />}
      <OwnSteps kind="manager" />
    </section>
  );
}
