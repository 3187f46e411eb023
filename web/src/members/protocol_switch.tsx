// SPDX-License-Identifier: Apache-2.0
// Leads an admin to version 4 of the protocol, which the designer and the templates need.
import {setParams} from "jotchain/actions";
import type {ChangeWarning} from "jotchain/types";
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import {save} from "../state/changes";
import {memberOf} from "../state/descriptions";
import {attention, network} from "../state/network";
import {useQuery} from "../state/query";
import {linkTo} from "../state/router";
import {client} from "../state/session";
import {t} from "../texts";
import {formatNumber, formatTime} from "../texts/format";
import {Button, Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";
import {Loaded} from "../widgets/loaded";
import {Sheet} from "../widgets/sheet";
import {WarningNote} from "./change_warnings";
import {mayAdminister, neededApprovals} from "./common";
import {NEWEST_PROTOCOL, describeNotice} from "./describe_actions";

const SWITCH = setParams({protocol_version: NEWEST_PROTOCOL});

/** The record `params/next`. */
type Plan = {protocol_version: number; from: number; not_before?: number};

export const needsSwitch = (): boolean => network.value.protocol_version < NEWEST_PROTOCOL;

/** A network can switch only to the next version, and this page prepares only the last step. */
const canPrepare = (): boolean =>
  network.value.protocol_version === NEWEST_PROTOCOL - 1 && mayAdminister();

const describeNextStep = (): string =>
  t.protocolSwitch.nextStep(
    `jotchain network params --protocol-version ${network.value.protocol_version + 1}`,
  );

export const describeNeededSwitch = (): string =>
  `${t.protocolSwitch.offer} ${t.protocolSwitch.offerAdvice} ${describeNextStep()}`;

export const isSwitch = ({action, changes}: Record<string, unknown>): boolean =>
  action === SWITCH.action && memberOf(changes, "protocol_version") === NEWEST_PROTOCOL;

/** Returns null if the switch is neither planned nor proposed, and undefined until that is known. */
function useSwitchNote(): JSX.Element | null | undefined {
  const {data: plan} = useQuery(
    ["params"],
    async () => (await client.record<Plan>("params", "next")) ?? null,
  );
  const words = t.protocolSwitch;
  if (plan?.protocol_version === NEWEST_PROTOCOL)
    return (
      <Note kind="good" title={words.isPlanned}>
        {plan.not_before
          ? words.appliesAt(formatTime(plan.not_before), formatNumber(plan.from))
          : words.appliesWith(formatNumber(plan.from))}
      </Note>
    );
  const open = attention.value.changes.find(({actions}) => actions.some(isSwitch));
  if (!open) return plan === undefined ? undefined : null;
  const link = <Button href={linkTo("approvals", open.id)}>{words.show}</Button>;
  return (
    <Note kind="lock" title={words.isProposed} buttons={link}>
      {t.members.missing(open.missing)}
    </Note>
  );
}

/** Says when the switch applies, or who must still approve it. */
export const SwitchState = (): JSX.Element => <>{useSwitchNote()}</>;

function SwitchSheet(): JSX.Element {
  const words = t.protocolSwitch;
  const query = useQuery([":block"], (signal): Promise<{warnings: ChangeWarning[]}> =>
    client.request("/v1/protocol-check", {body: {actions: [SWITCH]}, signal}),
  );
  const others = neededApprovals.value - 1;
  const [isSent, setSent] = useState(false);
  async function submit(): Promise<boolean> {
    const change = await save(SWITCH, {title: words.title});
    if (!(await change.waitUntilSaved())) throw new Error(change.note.value);
    setSent(true);
    return false;
  }
  if (isSent)
    return (
      <Sheet key="sent" title={words.title}>
        <div role="status">
          <SwitchState />
        </div>
      </Sheet>
    );
  return (
    <Sheet
      title={words.title}
      action={others > 0 ? t.members.propose : words.confirm}
      isBlocked={!query.data}
      onSubmit={submit}
    >
      <p>{words.gains}</p>
      <Note kind="warn" title={words.isPermanent}>
        {words.needsRelease}
      </Note>
      <Loaded query={query}>
        {({warnings}) =>
          warnings.length > 0 ? (
            warnings.map((one) => <WarningNote key={one.code} warning={one} />)
          ) : (
            <Note kind="good" title={words.allReady}>
              {words.askOthers}
            </Note>
          )
        }
      </Loaded>
      <p class="after">
        {others > 0 && t.members.othersApprove(others)} {describeNotice(SWITCH.after)}
      </p>
    </Sheet>
  );
}

function Offer(): JSX.Element | null {
  const note = useSwitchNote();
  if (note !== null) return note ?? null;
  const words = t.protocolSwitch;
  const button = <Button onClick={() => showDialog(<SwitchSheet />)}>{words.prepare}</Button>;
  return (
    <Note kind="lock" title={words.offer} buttons={canPrepare() && button}>
      {words.offerAdvice} {!canPrepare() && describeNextStep()}
    </Note>
  );
}

/** Shows nothing in a network that needs no switch. */
export const SwitchOffer = (): JSX.Element | null => (needsSwitch() ? <Offer /> : null);
