// SPDX-License-Identifier: Apache-2.0
// Lets an admin record an incident.  The first one registers the template `incidents`.
import type {VNode} from "preact";
import {useEffect, useState} from "preact/hooks";
import {describeError} from "../state/errors";
import {findFunction, hasRole, isContractProposed} from "../state/network";
import {t} from "../texts";
import "../texts/en/incidents";
import {Button, Note} from "../ui/basics";
import {showDialog} from "../widgets/dialog";

const CONTRACT = "ledger_incidents";
const ACTION = "create_ledger_incident";

/** The admin cannot change the members in `given`. */
type Props = {label: string; given: Record<string, string>};

const addContract = async (): Promise<void> =>
  (await import("../designer/templates")).registerTemplate("incidents", t.incidents);

async function openForm({label, given}: Props): Promise<void> {
  const {CallSheet} = await import("../forms/call");
  showDialog(
    <CallSheet name={ACTION} title={label} values={{record: given}} fixed={Object.keys(given)} />,
  );
}

export function IncidentButton(props: Props): VNode {
  const [isWanted, setWanted] = useState(false);
  const [problem, setProblem] = useState("");
  const isRegistered = !!findFunction(ACTION);
  const isProposed = isContractProposed(CONTRACT);
  function fail(error: unknown): void {
    setWanted(false);
    setProblem(describeError(error));
  }
  function begin(): void {
    setProblem("");
    setWanted(true);
    if (!isRegistered) addContract().catch(fail);
  }
  useEffect(() => {
    if (!isWanted || !(isRegistered || isProposed)) return;
    setWanted(false);
    if (isRegistered) openForm(props).catch(fail);
  }, [isWanted, isRegistered, isProposed]);
  if (isProposed && !isRegistered) return <Note kind="lock" title={t.incidents.needsApproval} />;
  return (
    <>
      {problem && <Note kind="bad" title={problem} />}
      <Button disabled={isWanted} onClick={begin}>
        {props.label}
      </Button>
    </>
  );
}

export const Incidents = (): VNode | null =>
  hasRole("admin") ? (
    <section>
      <h2>{t.incidents.title}</h2>
      <p class="under">{t.incidents.about}</p>
      <IncidentButton label={t.incidents.addFailure} given={{kind: "failure"}} />
    </section>
  ) : null;
