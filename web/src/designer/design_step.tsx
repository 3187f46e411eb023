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
import {SheetForm, nameColumn} from "./sheet_form";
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

const listReadingRoles = ({sheets}: Proposal): string[] =>
  sheets
    .filter(({columns}) => columns.some((one) => !one.public && !one.left_out))
    .map(({collection}) => `reads_${collection}`);

function listRoles(proposal: Proposal, {role, history, erase_role, sign}: Choices): Roles {
  const read = listReadingRoles(proposal);
  const listFurther = (other?: string): string[] => (other === role ? [] : listGivenRole(other));
  return {
    write: [role],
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

function Form({answer, choices, onChange, onBack, onProposed}: FormProps): JSX.Element {
  const {proposal, compiled} = answer.last!;
  const [ticks, setTicks] = useState<Ticks>({});
  const [confirmed, setConfirmed] = useState("");
  useLeaveWarning(choices.sheets.length > 0 && t.designer.leave);
  const published = listPublicColumns(proposal);
  const isConfirmed = confirmed === JSON.stringify(published);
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
      </Access>
      <section>
        <h2>{t.designer.whatIsPublic}</h2>
        <p class="under">
          {t.import.publicAdvice} {t.designer.keysArePublic}
        </p>
        <ul class="sentences after">
          {published.map((line) => (
            <li dir="auto">{line}</li>
          ))}
        </ul>
        <label class="tickbox after">
          <input
            type="checkbox"
            checked={isConfirmed}
            onChange={() => setConfirmed(isConfirmed ? "" : JSON.stringify(published))}
          />
          {t.designer.confirmPublic}
        </label>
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
