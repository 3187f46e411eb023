// SPDX-License-Identifier: Apache-2.0
// Each contract of a register needs a transaction of its own.  The ledger shows which ones are
// missing, so the work can go on after any interruption.
import type {OpenChange} from "jotchain/types";
import type {JSX} from "preact";
import {useEffect, useState} from "preact/hooks";
import {describeFailure} from "../import/remarks";
import {contracts} from "../state/descriptions";
import {attention, requestContracts} from "../state/network";
import {client} from "../state/session";
import {language, t} from "../texts";
import {joinTexts} from "../texts/coded_text";
import {Button, Meter, Note} from "../ui/basics";
import {Approval} from "./approval";
import type {Part} from "./workbook/plan";
import {register} from "./registration";
import {compile} from "./requests";
import {listObstacles} from "./submit";

/** The name is not enough: another source with it could publish other columns. */
export const isRegistered = (sourceId?: string, all = contracts.value): boolean =>
  all.some((one) => one.source_id === sourceId && !one.retired);

const findProposal = (sourceId: string, open = attention.value.changes): OpenChange | undefined =>
  open.find((change) => change.contracts?.some((one) => one.source_id === sourceId));

export const titleRegistration = (title: string): string => `${t.designer.title}: ${title}`;

async function registerMissing(parts: Part[], title: string): Promise<void> {
  // The signals may not have the last block yet.
  const {changes} = await client.attention();
  const registered = await requestContracts(language.value);
  for (const {source, sourceId, grants} of parts) {
    if (findProposal(sourceId, changes) || isRegistered(sourceId, registered)) continue;
    const compiled = await compile(source, [], new AbortController().signal);
    const obstacles = listObstacles(compiled);
    if (obstacles.length > 0) throw new Error(joinTexts(obstacles).text);
    await register(compiled, grants, titleRegistration(title));
  }
}

type Props = {parts: Part[]; title: string; startsAtOnce: boolean};

export function PartsStep({parts, title, startsAtOnce}: Props): JSX.Element {
  const [isBusy, setBusy] = useState(startsAtOnce);
  const [error, setError] = useState<unknown>();
  useEffect(() => {
    if (!isBusy) return;
    setError(undefined);
    registerMissing(parts, title)
      .catch(setError)
      .finally(() => setBusy(false));
  }, [isBusy]);
  const [open] = parts.flatMap(({sourceId}) => findProposal(sourceId) ?? []);
  const sent = parts.filter(
    ({sourceId}) => isRegistered(sourceId) || findProposal(sourceId),
  ).length;
  if (isBusy)
    return (
      <div role="status">
        <Meter count={sent} max={parts.length}>
          {t.designer.signing}
        </Meter>
      </div>
    );
  const finish = (
    <Button class="main" onClick={() => setBusy(true)}>
      {t.designer.finish}
    </Button>
  );
  return (
    <>
      {open && <Approval id={open.id} advice={t.designer.comeBack} />}
      {sent < parts.length && (
        <Note kind="warn" title={t.designer.unfinished} buttons={finish}>
          {!!error && describeFailure(error)}
        </Note>
      )}
    </>
  );
}
