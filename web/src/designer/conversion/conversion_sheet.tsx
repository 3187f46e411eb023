// SPDX-License-Identifier: Apache-2.0
// The dialog that changes the type of a column.  An admin begins and ends the change.  In between,
// each writer can convert the records that are theirs.
import type {Register} from "jotchain/api";
import type {JSX} from "preact";
import {useEffect, useState} from "preact/hooks";
import {WaitNote} from "../../bulk/progress";
import {Steps} from "../../import/progress";
import {describeFailure} from "../../import/remarks";
import {isChange, isUnsaved} from "../../import/row";
import {mayAdminister, showOrganisation} from "../../members/common";
import type {Column} from "../../registers/columns";
import {
  findColumn,
  isReplaced,
  isRequiredByCheck,
  listReplaced,
} from "../../registers/served_columns";
import {describeCollection, findContract} from "../../state/descriptions";
import {useQuery} from "../../state/query";
import {useLeaveWarning} from "../../state/router";
import {t} from "../../texts";
import "../../texts/en/import";
import {formatList, formatNumber} from "../../texts/format";
import {Loading, Note} from "../../ui/basics";
import {Progress} from "../../ui/progress";
import {Loaded} from "../../widgets/loaded";
import {Sheet} from "../../widgets/sheet";
import type {Roles} from "../access";
import {Approval, OwnGrants, useOpenChange} from "../approval";
import {listDeclaredColumns} from "../columns";
import {Misfits, useCheck} from "../misfits";
import {findObstacle, submitEdit} from "../submit";
import {SwitchedOffBy} from "../switched_off";
import {Conversion} from "./conversion";
import {ConversionNote} from "./conversion_note";
import {ConversionStart, type Preset} from "./conversion_start";
import {type Survey, excludesAuthors, isFinished} from "./conversion_survey";

function Running({conversion}: {conversion: Conversion}): JSX.Element {
  const job = conversion.job.value;
  const rows = job?.rows.value.filter(isChange) ?? [];
  const keepOpen = (
    <>
      <WaitNote />
      <p class="under after">{t.designer.conversion.keepOpen}</p>
    </>
  );
  return job?.phase.value !== "sending" ? (
    <>
      {keepOpen}
      <Loading />
    </>
  ) : (
    <Progress
      done={rows.length - rows.filter(isUnsaved).length}
      all={rows.length}
      describe={t.import.saving}
    >
      {keepOpen}
    </Progress>
  );
}

function OthersNote({survey: {others}}: {survey: Survey}): JSX.Element {
  const words = t.designer.conversion;
  const owners = [...new Set(others)].filter(Boolean).map(showOrganisation);
  return (
    <Note kind="lock" title={words.othersLeft(formatNumber(others.length))}>
      {owners.length > 0 && words.owners(formatList(owners))} {words.othersAdvice}
    </Note>
  );
}

type WorkProps = {
  conversion: Conversion;
  survey: Survey;
  mayFinish: boolean;
  onRun: (task: () => Promise<Survey>) => void;
};

function Work({conversion, survey, mayFinish, onRun}: WorkProps): JSX.Element {
  const successor = findColumn(conversion.collection, conversion.column.name)?.successor ?? "";
  const check = useCheck(conversion, survey, {
    next: findColumn(conversion.collection, successor)!,
    isRequired: isRequiredByCheck(conversion.collection, successor),
  });
  function start(): void {
    if (check.isReady) onRun(() => conversion.run(survey, check.data!));
  }
  useEffect(() => {
    const {accepted} = conversion;
    if (!check.data) return;
    conversion.accepted = undefined;
    if (accepted && [...check.data.remarks.keys()].every((text) => accepted.has(text))) start();
  }, [check.data]);
  const words = t.designer.conversion;
  const own = survey.cells.length;
  return (
    <section>
      <Misfits conversion={conversion} cells={survey.cells} check={check} />
      {own > 0 && survey.signed > 0 && (
        <Note kind="warn" title={words.effects.losesSignOffs(formatNumber(survey.signed))} />
      )}
      {own > 0 && excludesAuthors(describeCollection(conversion.collection)) && (
        <p class="under after">{words.effects.becomesAuthor}</p>
      )}
      {survey.others.length > 0 && <OthersNote survey={survey} />}
      {isFinished(survey) && (
        <Note kind="good" title={words.allConverted}>
          {!mayAdminister() && words.adminEnds}
        </Note>
      )}
      {(own > 0 || (isFinished(survey) && mayFinish)) && (
        <p class="after">
          <button type="button" class="main" aria-disabled={!check.isReady} onClick={start}>
            {own > 0 ? words.convert(formatNumber(own)) : words.finish}
          </button>
        </p>
      )}
    </section>
  );
}

type ChangeProps = {contract: Register; conversion: Conversion; preset?: Preset};

function Change({contract, conversion, preset}: ChangeProps): JSX.Element {
  const {collection: name, column} = conversion;
  const hasBegun = isReplaced(name, column.name);
  const [waiting, setSent] = useOpenChange(contract);
  const [roles, setRoles] = useState<Roles>();
  const [isRunning, setRunning] = useState(false);
  const [error, setError] = useState<unknown>();
  useLeaveWarning(hasBegun && isRunning && t.import.leaveRunning);
  const query = useQuery(
    isRunning ? [] : [name],
    async (signal) => !isRunning && {hasBegun, survey: await conversion.survey(signal)},
    [hasBegun, isRunning],
  );
  const mayFinish = mayAdminister() && !waiting;
  const last = {verb: "remove" as const, collection: name, member: column.name};
  async function run(task: () => Promise<Survey>): Promise<void> {
    if (isFinished(await task()) && mayFinish) setSent(await submitEdit(contract.name, last));
  }
  function start(task: () => Promise<Survey>): void {
    setRunning(true);
    setError(undefined);
    run(task)
      .catch(setError)
      .finally(() => setRunning(false));
  }
  function begin(change: string, given: Roles): void {
    setSent(change);
    setRoles(given);
  }
  const {steps, comeBack} = t.designer.conversion;
  const survey = query.data && query.data.hasBegun === hasBegun ? query.data.survey : undefined;
  return (
    <>
      <Steps names={steps} current={!hasBegun ? 0 : survey && isFinished(survey) ? 2 : 1} />
      <div role="status">
        {waiting && <Approval id={waiting} advice={comeBack} />}
        {hasBegun && roles && <OwnGrants roles={roles} />}
      </div>
      {!!error && <Note kind="bad" title={describeFailure(error)} />}
      {isRunning ? (
        <Running conversion={conversion} />
      ) : (
        <Loaded query={query}>
          {() => {
            if (!survey) return <Loading />;
            if (hasBegun)
              return (
                <>
                  {mayFinish && <SwitchedOffBy contract={contract} edits={[last]} />}
                  <Work
                    conversion={conversion}
                    survey={survey}
                    mayFinish={mayFinish}
                    onRun={start}
                  />
                </>
              );
            return (
              !waiting && (
                <ConversionStart
                  contract={contract}
                  conversion={conversion}
                  survey={survey}
                  preset={preset}
                  onSent={begin}
                />
              )
            );
          }}
        </Loaded>
      )}
    </>
  );
}

type Props = {column: Column; preset?: Preset; onDone?: () => unknown};

export function ConversionSheet({column, preset, onDone}: Props): JSX.Element {
  const {name, contract, removed} = describeCollection(column.scope.name);
  const [conversion] = useState(() => {
    const next = listDeclaredColumns(name).find(
      (one) => one.name === findColumn(name, column.name)?.successor,
    );
    return new Conversion(name, {...column, label: (next ?? column).label});
  });
  useEffect(() => () => conversion.stop(), []);
  const words = t.designer.conversion;
  const isDone = removed.includes(column.name);
  useEffect(() => void (isDone && onDone?.()), [isDone]);
  function showBody(): JSX.Element {
    const change = <Change contract={findContract(contract)!} {...{conversion, preset}} />;
    if (isReplaced(name, column.name)) return change;
    if (listReplaced(name).length > 0) return <ConversionNote collection={name} />;
    return findObstacle() ?? change;
  }
  const task = t.column.tasks[preset?.characters ? "length" : "type"];
  // With a new key, the sheet no longer warns of unsaved entries.
  return (
    <Sheet key={String(isDone)} title={`${task}: ${conversion.column.label}`} isBlocked={!isDone}>
      <div class="import designer small">
        <div role="status">{isDone && <Note kind="good" title={words.done} />}</div>
        {!isDone && showBody()}
      </div>
    </Sheet>
  );
}
