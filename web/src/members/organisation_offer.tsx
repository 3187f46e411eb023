// SPDX-License-Identifier: Apache-2.0
// Offers an admin the organisation that service accounts need.  The node plans it, and
// src/core/api/access/own_organisation.hpp gives the reasons.
import {Wallet} from "jotchain";
import type {OrganisationPlan} from "jotchain/api";
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {findChange} from "../state/change_list";
import {describeError} from "../state/errors";
import {attention, hasRole, isManager, me, network, status} from "../state/network";
import {useQuery} from "../state/query";
import {linkTo} from "../state/router";
import {client} from "../state/session";
import {type Texts, t} from "../texts";
import {showInvisible} from "../texts/names";
import {Button, Copyable, Note} from "../ui/basics";
import {Loaded} from "../widgets/loaded";
import {TerminalNote, neededApprovals} from "./common";
import {listRoleGuards, recordKey, saveForOrganisation} from "./organisations";

type Plan = Required<Omit<OrganisationPlan, "obstacle">>;
type Obstacle = {code: keyof Texts["offer"]["obstacles"]};

/** Returns the organisation whose service accounts the user manages on this node. */
export function findManagedHere(): string | undefined {
  const id = status.value.organisation ?? (hasRole("admin") ? me.value?.organisation : undefined);
  return isManager(id) ? id : undefined;
}

async function createOrganisation({id, name, roles, grants}: Plan, wallet: Wallet): Promise<void> {
  const token = await wallet.registrationRequest({
    name: me.value!.name,
    network: network.value.id,
    organisation: id,
    post: "first_manager",
  });
  const actions = [
    {action: "organisation.create", id, name, roles, token},
    ...listRoleGuards(id, roles),
    ...grants.map((give) => ({action: "organisation.grant", organisation: id, give, take: []})),
  ];
  await saveForOrganisation(id, actions, t.offer.accept);
}

function AcceptButton({plan, wallet}: {plan: Plan; wallet: Wallet}): JSX.Element {
  const [isSending, setSending] = useState(false);
  const [refusal, setRefusal] = useState("");
  const isWaiting = findChange("roles", recordKey(plan.id))?.state.value === "waiting";
  async function accept(): Promise<void> {
    setSending(true);
    setRefusal("");
    await createOrganisation(plan, wallet).catch((error) => setRefusal(describeError(error)));
    setSending(false);
  }
  return (
    <>
      {refusal && <Note kind="bad" title={refusal} />}
      <Button class="main" disabled={isSending || isWaiting} onClick={accept}>
        {t.offer.accept}
      </Button>
    </>
  );
}

function Offer({plan}: {plan: Plan}): JSX.Element {
  const proposal = attention.value.changes.find(({actions}) =>
    actions.some(({action, id}) => action === "organisation.create" && id === plan.id),
  );
  if (proposal) {
    const link = <Button href={linkTo("approvals", proposal.id)}>{t.navigation.approvals}</Button>;
    return (
      <Note kind="lock" title={t.offer.title} buttons={link}>
        {t.members.missing(proposal.missing)}
      </Note>
    );
  }
  const others = neededApprovals.value - 1;
  const {signer} = client;
  return (
    <section>
      <h2>{t.offer.title}</h2>
      <p>{t.offer.about(showInvisible(plan.name))}</p>
      {others > 0 && (
        <p>
          {t.members.othersApprove(others)} {t.offer.withOthers}
        </p>
      )}
      <p class="under field">{t.offer.permanent}</p>
      {signer instanceof Wallet ? <AcceptButton plan={plan} wallet={signer} /> : <TerminalNote />}
    </section>
  );
}

const ObstacleNote = ({code}: Obstacle): JSX.Element => (
  <section>
    <Note kind="lock" title={t.offer.obstacles[code]} />
    {code === "old_protocol" && <Copyable text="jotchain network params --protocol-version 3" />}
  </section>
);

export function OrganisationOffer(): JSX.Element {
  const wallet = me.value?.id;
  const query = useQuery<Plan | {obstacle: Obstacle}>(
    ["wallets", "roles", "functions"],
    async () =>
      wallet
        ? client.request(`/v1/wallets/${wallet}/organisation-plan`)
        : {obstacle: {code: "not_admin"}},
    [wallet, network.value.protocol_version],
  );
  return (
    <Loaded query={query}>
      {(plan) => ("obstacle" in plan ? <ObstacleNote {...plan.obstacle} /> : <Offer plan={plan} />)}
    </Loaded>
  );
}
