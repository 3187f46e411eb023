// SPDX-License-Identifier: Apache-2.0
// The form with which an organisation or its further server asks to join, and the wait for the
// answer.  The server keeps the request, so a page that is opened later shows its code too.
import {signal} from "@preact/signals";
import type {JSX} from "preact";
import {useEffect, useState} from "preact/hooks";
import {Card, CardForm, Input} from "../account/card";
import {watchIdleTime} from "../account/idle";
import {addOwnNode, findNodeRequest} from "../members/nodes";
import {waitUntil} from "../state/wait_until";
import {isLoaded} from "../state/network";
import {client} from "../state/session";
import {t} from "../texts";
import "../texts/en/setup";
import {NodeText} from "../texts/node_text";
import {Loading, Note} from "../ui/basics";
import {
  type ConfirmProps,
  FormOrConfirm,
  type Organisation,
  OrganisationFields,
  type Person,
  PersonFields,
  makePerson,
  readLabel,
  readOrganisation,
} from "./fields";
import {
  type Joining,
  callSetup,
  enterOffice,
  explainRefusal,
  finishSetup,
  linkToOffice,
  pause,
} from "./steps";

/** The wait can take days, so the page forgets the key as a session does. */
const manager = signal<Person | undefined>(undefined);

/** If this fails or the tab is closed, Home offers the same. */
async function finishAsManager(node: string): Promise<void> {
  await enterOffice(manager.value);
  manager.value = undefined;
  await waitUntil(() => isLoaded.value && findNodeRequest());
  await addOwnNode(findNodeRequest()!, node).catch(console.warn);
}

const hasNodeStarted = (): Promise<boolean> =>
  client.request("/v1/welcome", {retrySeconds: 0}).then(
    () => true,
    () => false,
  );

type Props = {first: Joining; isPublic: boolean};

/** Returns the last state, and whether the server has stopped answering. */
function useJoining({first, isPublic}: Props): [Joining, boolean, (join: Joining) => void] {
  const [join, setJoin] = useState(first);
  const [isCutOff, setCutOff] = useState(false);
  useEffect(() => {
    let isStopped = false;
    async function poll(): Promise<void> {
      const now: Joining | undefined = (await callSetup().catch(() => undefined))?.join;
      if (isStopped) return;
      setCutOff(!now);
      if (now) setJoin(now);
      // The server answers an empty request when the node is ready.
      const addresses =
        now?.state === "admitted" && (await finishSetup({}, manager.value).catch(() => undefined));
      const isReady = isPublic && (addresses || (!now && (await hasNodeStarted())));
      if (isReady) await (first.organisation ? enterOffice() : finishAsManager(first.node));
      else if (addresses) linkToOffice(addresses, t.invitation.ready);
      else void pause().then(poll);
    }
    watchIdleTime(() => (manager.value = undefined));
    void poll();
    return () => (isStopped = true);
  }, []);
  return [join, isCutOff, setJoin];
}

const Problem = ({text}: {text: string}): JSX.Element | null =>
  text ? (
    <Note kind="warn" title={t.invitation.problem}>
      <NodeText text={text} />
    </Note>
  ) : null;

const Declined = ({join}: {join: Joining}): JSX.Element | null =>
  join.state === "declined" ? (
    <div role="alert">
      <Note kind="warn" title={`${t.account.declined}.`}>
        {join.organisation ? t.invitation.serverDeclined : t.invitation.declined}
      </Note>
    </div>
  ) : null;

type ApplyProps = {join: Joining; onSent: (join: Joining) => void};

function ApplyAsServer({join, onSent}: ApplyProps): JSX.Element {
  async function send(data: FormData): Promise<void> {
    onSent(await callSetup({name: readLabel(data, "server")}).catch(explainRefusal));
  }
  return (
    <Card title={t.invitation.join(join.name || join.url)}>
      <Declined join={join} />
      <Problem text={join.problem} />
      <p>{t.invitation.serverOf(join.organisation)}</p>
      <CardForm action={t.closed.askToJoin} onSubmit={send}>
        {(error) => <Input name="server" label={t.invitation.serverName} error={error} />}
      </CardForm>
    </Card>
  );
}

function Apply({join, onSent}: ApplyProps): JSX.Element {
  const [plan, setPlan] = useState<{organisation: Organisation; person: Person}>();
  async function prepare(data: FormData): Promise<void> {
    const organisation = readOrganisation(data);
    setPlan({organisation, person: (manager.value ??= await makePerson(data, join.key_bits_max))});
  }
  async function send(): Promise<void> {
    const {
      organisation: {id, name},
      person,
    } = plan!;
    const token = await person.wallet.registrationRequest({
      name: person.name,
      network: join.network,
      organisation: id,
      post: "first_manager",
    });
    manager.value = person;
    onSent(await callSetup({name, token}).catch(explainRefusal));
  }
  const confirm: ConfirmProps | undefined = plan && {
    person: plan.person,
    warning: t.invitation.onlyManager,
    action: t.closed.askToJoin,
    rows: [
      [t.navigation.network, join.name],
      [t.organisations.one, `${plan.organisation.name} (${plan.organisation.id})`],
    ],
    onSubmit: send,
    onBack: () => setPlan(undefined),
  };
  return (
    <FormOrConfirm confirm={confirm}>
      <Card title={t.invitation.join(join.name || join.url)}>
        <Declined join={join} />
        <Problem text={join.problem} />
        <CardForm action={manager.value ? t.setup.next : t.account.makeAndSave} onSubmit={prepare}>
          {(error) => (
            <>
              <OrganisationFields error={error} />
              {!manager.value && <PersonFields error={error} />}
            </>
          )}
        </CardForm>
      </Card>
    </FormOrConfirm>
  );
}

export function JoinNetwork(props: Props): JSX.Element {
  const [join, isCutOff, setJoin] = useJoining(props);
  const Form = join.organisation ? ApplyAsServer : Apply;
  if (join.state === "new" || join.state === "declined")
    return <Form join={join} onSent={setJoin} />;
  if (join.state === "admitted")
    return (
      <Card title={t.account.admitted}>
        <p role="alert">{isCutOff && !props.isPublic ? t.setup.ended : t.invitation.starting}</p>
        <Loading />
      </Card>
    );
  const advice = join.organisation
    ? t.invitation.tellManager(join.organisation, join.url)
    : t.account.tellCode(t.organisations.inviter);
  const continues = join.organisation ? t.invitation.serverContinues : t.account.continues;
  return (
    <Card title={t.account.almost}>
      <p role="alert">{advice}</p>
      <p class="big">
        <code>{join.code}</code>
      </p>
      <Problem text={join.problem} />
      <p class="under">{isCutOff ? t.invitation.noNews : continues}</p>
    </Card>
  );
}
