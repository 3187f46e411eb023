// SPDX-License-Identifier: Apache-2.0
import type {JSX} from "preact";
import {useState} from "preact/hooks";
import type {ChosenFile} from "../import/file_drop";
import {describeFailure} from "../import/remarks";
import {contracts} from "../state/descriptions";
import {useLeaveWarning} from "../state/router";
import {t} from "../texts";
import {Button, Loading, Note} from "../ui/basics";
import {Access, type Roles, type Ticks, listGivenRole, planGrants} from "./access";
import {hasProtocol3} from "./columns";
import {TextField} from "./controls";
import {isRegistered, titleRegistration} from "./parts";
import {type Plan, planSheets} from "./plan";
import {register} from "./registration";
import {
  type Answer,
  type Choices,
  type Compiled,
  type Proposal,
  type SheetChoices,
  compileEach,
  propose,
  useAnswer,
} from "./requests";
import {FormulaNote, SheetForm, nameColumn} from "./sheet_form";
import {Submit} from "./submit";
import {TrailForm} from "./trail_form";

type Design = {proposal: Proposal; compiled: Compiled[]};
type Props = {file: ChosenFile; onBack: () => void; onProposed: (plan: Plan) => void};
type FormProps = Props & {
  answer: Answer<Design>;
  choices: Choices;
  onChange: (choices: Choices) => void;
};

function listPublicColumns({order, sheets}: Proposal): string[] {
  return order
    .map((index) => sheets[index])
    .map(
      ({label, columns, number}) =>
        `${label}: ` +
        [
          ...(number ? [t.designer.numberLabel] : []),
          ...columns.flatMap((one, at) => (one.public && !one.left_out ? nameColumn(one, at) : [])),
        ].join(", "),
    );
}

const listChoices = ({sheets}: Proposal): string[] =>
  sheets.flatMap(({label, columns}) =>
    columns.flatMap((one, at) =>
      one.choices && !one.left_out
        ? `${nameColumn(one, at)} (${label}): ${one.choices.join(" · ")}`
        : [],
    ),
  );

const Lines = ({lines}: {lines: string[]}): JSX.Element => (
  <ul class="sentences after">
    {lines.map((line) => (
      <li dir="auto">{line}</li>
    ))}
  </ul>
);

const listReadingRoles = ({sheets}: Proposal): string[] =>
  sheets
    .filter(({columns}) =>
      columns.some((one) => !one.public && !one.left_out && one.type !== "computed"),
    )
    .map(({collection}) => `reads_${collection}`);

function listRoles(proposal: Proposal, {role, sheets, history, erase_role, sign}: Choices): Roles {
  const write = proposal.order.map(
    (index) => sheets.find(({name}) => name === proposal.sheets[index].name)?.role || role,
  );
  const read = listReadingRoles(proposal);
  const listFurther = (other = ""): string[] => (write.includes(other) ? [] : listGivenRole(other));
  return {
    write: [...new Set(write)],
    read,
    sign: listFurther(sign?.role),
    erase: history && read.length > 0 ? listFurther(erase_role) : [],
  };
}

function SizeNote({proposal}: {proposal: Proposal}): JSX.Element | null {
  const {designer} = t;
  if (proposal.obstacle) {
    const {code, params} = proposal.obstacle;
    const describe = code === "group_too_large" ? designer.groupTooLarge : designer.sheetTooLarge;
    return <Note kind="bad" title={describe(params)} />;
  }
  const count = proposal.contracts.length;
  if (count === 0) return <Note kind="warn" title={designer.incomplete} />;
  return count > 1 ? <p class="under after">{designer.hasParts(count)}</p> : null;
}

function LostFormulas({proposal}: {proposal: Proposal}): JSX.Element | null {
  const lost = proposal.sheets.flatMap(({label, columns}) =>
    columns.flatMap((one, at) =>
      one.formula && one.type !== "computed" ? (
        <span>
          <br />
          <bdi>
            {nameColumn(one, at)} ({label})
          </bdi>
          : <FormulaNote column={one} />
        </span>
      ) : (
        []
      ),
    ),
  );
  return lost.length > 0 ? (
    <Note kind="warn" title={t.designer.lostFormulas}>
      {lost}
    </Note>
  ) : null;
}

function Form({answer, choices, onChange, onBack, onProposed}: FormProps): JSX.Element {
  const {proposal, compiled} = answer.last!;
  const [ticks, setTicks] = useState<Ticks>({});
  const [confirmed, setConfirmed] = useState("");
  useLeaveWarning(choices.sheets.length > 0 && t.designer.leave);
  const published = listPublicColumns(proposal);
  const lists = listChoices(proposal);
  const shown = JSON.stringify([published, lists]);
  const isConfirmed = confirmed === shown;
  const roles = listRoles(proposal, choices);
  // The same design finishes a registration that was interrupted in another browser.
  const [next, ...further] = compiled.filter(({draft}) => !isRegistered(draft?.contract.source));
  const isBegun = !!next && next !== compiled[0];
  const isTaken = !isBegun && contracts.value.some(({name}) => name === proposal.contract);
  const findChoices = (name: string): SheetChoices =>
    choices.sheets.find((one) => one.name === name) ?? {name, columns: []};
  const changeSheet = (chosen: SheetChoices): void =>
    onChange({
      ...choices,
      sheets: [...choices.sheets.filter(({name}) => name !== chosen.name), chosen],
    });
  async function submit(version: Compiled): Promise<void> {
    const {title} = choices;
    const sheets = await planSheets(proposal);
    const grants = await planGrants(version, roles, ticks);
    const sourceId = version.draft!.contract.source;
    const parts = [version, ...further].map(({source, draft}, index) => ({
      source,
      sourceId: draft!.contract.source,
      grants: index === 0 ? grants : [],
    }));
    const plan = {title, roles, sheets, contract: proposal.contract, sourceId};
    if (compiled.length > 1) onProposed({...plan, parts});
    else onProposed({...plan, change: await register(version, grants, titleRegistration(title))});
  }
  return (
    <>
      <label class="field">
        {t.designer.registerName}
        <input
          dir="auto"
          value={choices.title}
          onInput={({currentTarget}) => onChange({...choices, title: currentTarget.value})}
        />
      </label>
      <Note kind="lock" title={t.designer.privateByDefault}>
        {t.designer.privateAdvice}
      </Note>
      {proposal.sheets.map((sheet) => (
        <SheetForm
          key={sheet.name}
          sheet={sheet}
          sheets={proposal.sheets}
          chosen={findChoices(sheet.name)}
          onChange={changeSheet}
          onEncoding={(encoding) => onChange({...choices, encoding})}
        />
      ))}
      {hasProtocol3() ? (
        <TrailForm choices={choices} hasPrivate={roles.read.length > 0} onChange={onChange} />
      ) : (
        <p class="under after">{t.designer.needsVersion3}</p>
      )}
      <Access roles={roles} ticks={ticks} onChange={setTicks}>
        <TextField
          label={t.designer.role}
          value={choices.role}
          onChange={(role) => onChange({...choices, role})}
        />
        {proposal.order.length > 1 && (
          <details class="field">
            <summary>{t.designer.ownRoles}</summary>
            <p class="under">{t.designer.ownRolesAdvice}</p>
            <div class="row">
              {proposal.sheets
                .filter((sheet) => !sheet.left_out)
                .map(({name, label}) => (
                  <TextField
                    key={name}
                    label={t.designer.roleIn(label)}
                    placeholder={choices.role}
                    value={findChoices(name).role}
                    onChange={(role) => changeSheet({...findChoices(name), role})}
                  />
                ))}
            </div>
          </details>
        )}
      </Access>
      <section>
        <h2>{t.designer.whatIsPublic}</h2>
        <p class="under">
          {t.import.publicAdvice} {t.designer.keysArePublic}
        </p>
        <Lines lines={published} />
        {lists.length > 0 && (
          <>
            <p class="under after">{t.designer.listsArePublic}</p>
            <Lines lines={lists} />
          </>
        )}
        <label class="tickbox after">
          <input
            type="checkbox"
            checked={isConfirmed}
            onChange={() => setConfirmed(isConfirmed ? "" : shown)}
          />
          {t.designer.confirmPublic}
          {lists.length > 0 && t.designer.confirmLists}
        </label>
        <LostFormulas proposal={proposal} />
        <SizeNote proposal={proposal} />
        {isTaken && <Note kind="bad" title={t.designer.nameTaken} />}
      </section>
      <Submit
        name={proposal.contract}
        compiled={isTaken ? undefined : next}
        further={further}
        files={proposal.contracts}
        error={answer.error}
        isReady={!answer.isLoading && !answer.error && isConfirmed}
        onSubmit={submit}
        labels={[t.designer.create, t.designer.propose]}
        advice={t.designer.cannotCreate}
      >
        <Button onClick={onBack}>{t.common.back}</Button>
      </Submit>
    </>
  );
}

export function DesignStep(props: Props): JSX.Element {
  const {name, bytes} = props.file;
  const [choices, setChoices] = useState<Choices>({
    title: name.replace(/\.[^.]*$/, ""),
    role: "clerk",
    sheets: [],
    drop_downs: true,
    utc_offset: -new Date().getTimezoneOffset(),
    number_label: t.designer.numberLabel,
    ...(hasProtocol3() && {history: true, history_years: 0, erase_role: "admin"}),
  });
  const answer = useAnswer(choices, async (signal): Promise<Design> => {
    const proposal = await propose(bytes, choices, signal);
    return {proposal, compiled: await compileEach(proposal.contracts, signal)};
  });
  if (answer.last)
    return <Form {...props} answer={answer} choices={choices} onChange={setChoices} />;
  if (!answer.error) return <Loading />;
  return (
    <Note
      kind="bad"
      title={describeFailure(answer.error)}
      buttons={<Button onClick={props.onBack}>{t.common.back}</Button>}
    />
  );
}
