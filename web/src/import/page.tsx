// SPDX-License-Identifier: Apache-2.0
// The page #import[/FUNCTION].  Only its components have the file, so a sign-out forgets it.
import type {LedgerFunction} from "jotchain/types";
import {useLayoutEffect, useState} from "preact/hooks";
import {mayImport} from "../registers/arguments";
import {describeAction} from "../state/descriptions";
import {lastTable} from "../state/last_table";
import {findFunction, functions, mayCall, me} from "../state/network";
import type {PageProps} from "../state/router";
import {isInTerminal} from "../state/session";
import {t} from "../texts";
import "../texts/en/import";
import {formatNumber, labelOf} from "../texts/format";
import {Button, Copyable, Empty, Heading, Note, NotFound} from "../ui/basics";
import {OwnKeyNote, lacksOwnKey} from "../widgets/held_keys";
import {askManager} from "../widgets/hidden_note";
import {listAdmins} from "../widgets/values";
import {CheckStep} from "./check_step";
import {ColumnsStep} from "./columns_step";
import {FileStep} from "./file_step";
import {Job} from "./job";
import {Steps} from "./progress";
import {PurposeQuestion} from "./purpose";
import {SaveStep} from "./save_step";
import type {Source} from "./source";
import {findImport, listActions, listTables} from "./targets";

const STEP_OF_PHASE = {checking: 2, waiting: 2, checked: 2, sending: 3, saved: 4, final: 4};

const labelTarget = ({name}: LedgerFunction) =>
  listTables().find(({called}) => called.name === name)?.label ?? labelOf(name);

function Import({first}: {first?: LedgerFunction}) {
  const [target, setTarget] = useState(first);
  const [file, setFile] = useState<Source>();
  const [job, setJob] = useState<Job>();
  useLayoutEffect(() => {
    job?.check();
    return () => job?.stop();
  }, [job]);
  useLayoutEffect(() => () => file?.stop(), [file]);
  const step = job ? STEP_OF_PHASE[job.phase.value] : file ? 1 : 0;
  function restart() {
    setJob(undefined);
    setFile(undefined);
  }
  function leaveCheck() {
    setJob(undefined);
    file!.read();  // The edits of the job no longer count.
  }
  const rows = file?.layout.value!.rows ?? 0;
  const summary = file && [labelTarget(file.target), file.name,
    ...rows > 0 ? [t.import.rows(formatNumber(rows))] : []].join(" · ");
  return <div class="import">
    <Heading title={t.navigation.import} under={summary}/>
    <Steps names={t.import.steps} current={step}/>
    {!file && <FileStep target={target} onTarget={setTarget} onRead={setFile}/>}
    {file && !job &&
      <ColumnsStep source={file} onBack={restart}
        onCheck={() => setJob(new Job(file))}>
        <PurposeQuestion source={file} onChange={setFile}/>
      </ColumnsStep>}
    {job && step === 2 && <CheckStep job={job} onBack={leaveCheck}/>}
    {job && step > 2 && <SaveStep job={job} onRestart={restart}/>}
  </div>;
}

/** Says why the user cannot import with this function. */
function Obstacle({target, action}: {target?: LedgerFunction; action: string}) {
  const signIn = <Button class="main" href="#sign-in">{t.common.signIn}</Button>;
  if (!target) return <Empty icon="import" title={t.import.noFunctions}/>;
  if (!me.value) return <Empty icon="lock" title={t.import.signIn} buttons={signIn}/>;
  if (!mayCall(target.name)) return <Note kind="lock" title={t.import.notAllowed}>
    {askManager() ?? t.import.needsRole(target.roles.map(labelOf).join(", "), listAdmins())}
  </Note>;
  if (lacksOwnKey(target.name)) return <OwnKeyNote action={target.name}/>;
  return <section>
    <Note kind="lock" title={t.import.inTerminal}>{t.import.inTerminalAdvice}</Note>
    <Copyable text={`jotchain import FILE.csv --action ${action}`}/>
  </section>;
}

export function ImportPage({args: [name]}: PageProps) {
  const names = functions.value.map((one) => one.name)
    .filter((one) => describeAction(one)?.verb !== "sign");
  if (name && !names.includes(name)) return <NotFound/>;
  const first = name ? findFunction(name) : findImport(lastTable.name) && listActions(lastTable.name)[0];
  const possible = first ? [first] : functions.value.filter(mayImport);
  if (possible.some((one) => mayCall(one.name) && !lacksOwnKey(one.name)) && !isInTerminal())
    return <Import first={first}/>;
  return <>
    <Heading title={t.navigation.import}/>
    <Obstacle target={possible.at(0) ?? findFunction(names[0])} action={first?.name ?? "TABLE"}/>
  </>;
}
