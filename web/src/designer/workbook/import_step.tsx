// SPDX-License-Identifier: Apache-2.0
// Imports the sheets one after another.  It stops to ask only if a row needs attention.
import type {JSX} from "preact";
import {useEffect, useState} from "preact/hooks";
import {CheckStep} from "../../import/check_step";
import {downloadResult} from "../../import/downloads";
import {type ChosenFile, FileDrop} from "../../import/file_drop";
import {Job} from "../../import/job";
import {FileError} from "../../import/preview";
import {describeFailure} from "../../import/remarks";
import {type Row, isChange} from "../../import/row";
import {SaveStep} from "../../import/save_step";
import {Source} from "../../import/source";
import {labelRole} from "../../members/roles";
import {findFunction, mayCall} from "../../state/network";
import {linkTo} from "../../state/router";
import {t} from "../../texts";
import "../../texts/en/import";
import {formatNumber} from "../../texts/format";
import {Button, Loading, Note} from "../../ui/basics";
import {askManager} from "../../widgets/hidden_note";
import {type Plan, type PlannedSheet, hashHeaders} from "./plan";
import {findTableChange, followRenames} from "./plan_state";

type SheetProps = {
  sheet: PlannedSheet;
  file: ChosenFile;
  /** The proposal was made of this very file. */
  isProposed: boolean;
  onBack: () => void;
  onDone: (job: Job) => void;
};

async function startJob(source: Source, sheet: PlannedSheet): Promise<Job> {
  await source.read();
  const error = source.error.value;
  // The planned options name a column or a row that this file lacks.
  if (error instanceof FileError && error.remark.code === "bad_choice")
    throw new Error(t.designer.otherColumns);
  if (error) throw error;
  const headers = source.layout.value!.columns.map(({name}) => name);
  if ((await hashHeaders(headers)) !== sheet.headersHash) throw new Error(t.designer.otherColumns);
  return new Job(source);
}

/** The proposal has shown these cells and rows, so the import does not ask again. */
const ACCEPTED_WARNINGS = ["rounded", "emptied", "unusual_row"];
const hasOnlyAcceptedWarnings = (row: Row): boolean =>
  isChange(row) && !!row.finding.warnings?.every(({code}) => ACCEPTED_WARNINGS.includes(code));

function RunningJob({job, isProposed, onBack, onDone}: SheetProps & {job: Job}): JSX.Element {
  const phase = job.phase.value;
  const rows = job.rows.value;
  const isPlain =
    job.canSend &&
    !rows.some(
      (row) =>
        row.isEdited ||
        row.status === "corrected" ||
        (row.remark && row.status !== "unchanged" && !(isProposed && hasOnlyAcceptedWarnings(row))),
    );
  const hasChanges = rows.some(isChange);
  useEffect(() => {
    job.check();
    return () => job.stop();
  }, [job]);
  useEffect(() => {
    if (phase === "saved" || phase === "final" || (isPlain && !hasChanges)) onDone(job);
    else if (isPlain) job.send();
  }, [phase, isPlain]);
  if (phase !== "checking" && phase !== "waiting" && phase !== "checked")
    return <SaveStep job={job} onRestart={onBack} />;
  return (
    <>
      <CheckStep job={job} onBack={onBack} />
      {job.canSend && !hasChanges && (
        <p class="after">
          <Button class="main" onClick={() => onDone(job)}>
            {t.designer.goOn}
          </Button>
        </p>
      )}
    </>
  );
}

function SheetImport(props: SheetProps): JSX.Element {
  const {sheet, file, onBack} = props;
  const [job, setJob] = useState<Job>();
  const [error, setError] = useState<unknown>();
  useEffect(() => {
    const source = new Source(
      findFunction(sheet.action)!,
      file.name,
      file.bytes,
      followRenames(sheet),
    );
    startJob(source, sheet).then(setJob, setError);
    return () => source.stop();
  }, []);
  if (job) return <RunningJob {...props} job={job} />;
  return error ? (
    <Note
      kind="bad"
      title={describeFailure(error)}
      buttons={<Button onClick={onBack}>{t.import.another}</Button>}
    />
  ) : (
    <Loading />
  );
}

function Result({sheet, job}: {sheet: PlannedSheet; job?: Job}): JSX.Element {
  const {saved, faulty} = sheet.result!;
  const buttons = (
    <>
      {job && (
        <Button icon="export" onClick={() => downloadResult(job)}>
          {t.import.receipt}
        </Button>
      )}
      <Button href={linkTo("records", sheet.collection)}>{t.import.showRecords}</Button>
    </>
  );
  return (
    <Note kind={faulty > 0 ? "warn" : "good"} title={<bdi>{sheet.label}:</bdi>} buttons={buttons}>
      {t.import.saved(formatNumber(saved))}{" "}
      {faulty > 0 && t.import.wereLeftOut(formatNumber(faulty))}
    </Note>
  );
}

type Props = {
  plan: Plan;
  file?: ChosenFile;
  onFile: (file?: ChosenFile) => void;
  onChange: (plan?: Plan) => void;
};

export function ImportStep({plan, file, onFile, onChange}: Props): JSX.Element {
  const [jobs] = useState(() => new Map<string, Job>());
  const [proposedFile] = useState(file);
  const next = plan.sheets.find(({result}) => !result);
  function finish(job: Job): void {
    const faulty = job.rows.value.filter(({status}) => status === "faulty").length;
    const result = {saved: job.rows.value.length - faulty, faulty};
    jobs.set(next!.action, job);
    onChange({...plan, sheets: plan.sheets.with(plan.sheets.indexOf(next!), {...next!, result})});
  }
  function skip(): void {
    const sheets = plan.sheets.filter((sheet) => sheet !== next);
    onChange(sheets.length > 0 ? {...plan, sheets} : undefined);
  }
  function showNext(sheet: PlannedSheet): JSX.Element {
    const change = findTableChange(sheet);
    if (change)
      return (
        <Note
          kind="warn"
          title={t.designer.tableIs[change](sheet.label)}
          buttons={
            <>
              {change === "changed" && (
                <Button href={linkTo("import", sheet.action)}>{t.navigation.import}</Button>
              )}
              <Button onClick={skip}>{t.designer.goOn}</Button>
            </>
          }
        />
      );
    if (!mayCall(sheet.action))
      return (
        <Note
          kind="lock"
          title={t.designer.needsRole(labelRole(findFunction(sheet.action)!.roles[0]))}
        >
          {askManager()}
        </Note>
      );
    if (!file)
      return (
        <FileDrop
          title={t.designer.fileAgain}
          advice={t.designer.fileAgainAdvice}
          onChoose={onFile}
        />
      );
    return (
      <>
        <h2 class="after">
          <bdi>{sheet.label}</bdi>
        </h2>
        <SheetImport
          key={sheet.action}
          sheet={sheet}
          file={file}
          isProposed={file === proposedFile}
          onBack={() => onFile()}
          onDone={finish}
        />
      </>
    );
  }
  return (
    <>
      {next && showNext(next)}
      <div role="status" class={next && "after"}>
        {!next && <Note kind="good" title={t.designer.ready} />}
        {plan.sheets.map(
          (sheet) => sheet.result && <Result sheet={sheet} job={jobs.get(sheet.action)} />,
        )}
      </div>
    </>
  );
}
